import { existsSync } from "node:fs";
import { join } from "node:path";
import type { SignInFiles } from "../../agents/runtime/sign-in-context.ts";
import type { Person } from "../../core/request/membership.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { ON_DISK, type SmallFiles } from "../../core/util/small-files.ts";
import { isMissing } from "../../files/workspace/direct-call.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { listFiles } from "../../sessions/sign-ins/sign-in-home.ts";

/** The stored sign-in of an agent. */
export interface StoredSignIn {
  readonly agentType: string;
  /** Unix milliseconds. */
  readonly signedInAt: number;
  /** Absolute path of its files, which are laid out as in a home folder. */
  readonly folder: string;
}

/** Name of a sign-in's folder: the agent type, the time, and a suffix while it is being written, or for the copies of tenants up to 0.4.0. */
const FOLDER_NAME = /^(.+)@(\d+)(\.new|\.tenants)?$/;

/**
 * The sign-ins of members and of the gateway. They are plain files, because agents rewrite them when they refresh a token. Each sign-in has
 * a new folder, so that an agent that still runs with the former one cannot overwrite it. An owner of null means the gateway.
 */
export class SignInStore {
  readonly #layout: Layout;
  readonly #now: () => number;
  readonly #files: SmallFiles;

  constructor(layout: Layout, now: () => number, files: SmallFiles = ON_DISK) {
    this.#files = files;
    this.#layout = layout;
    this.#now = now;
  }

  /** Lists the newest sign-in of each agent. */
  async list(owner: Person | null): Promise<StoredSignIn[]> {
    if (await isMissing(this.#layout.hasLocalFiles, this.#rootOf(owner))) return [];
    // Agents can use only those on this disk.
    const complete = (await this.#folders(owner, ON_DISK)).filter(({ isComplete }) => isComplete);
    return [...new Map(complete.map((signIn) => [signIn.agentType, signIn])).values()];
  }

  async find(owner: Person | null, agentType: string): Promise<StoredSignIn | null> {
    return (await this.list(owner)).find((signIn) => signIn.agentType === agentType) ?? null;
  }

  /** Returns the folder of the gateway's sign-in. Up to 0.4.0, unknown agents refreshed a copy for their tenant, which has the newer tokens. */
  async folderOfGateway(tenantId: string, agentType: string): Promise<string | undefined> {
    const folder = (await this.find(null, agentType))?.folder;
    return folder && [join(`${folder}.tenants`, tenantId), folder].find(existsSync);
  }

  /** Returns the files of a stored sign-in. */
  async read({ folder }: StoredSignIn): Promise<SignInFiles> {
    const read = async (path: string) => [path, Buffer.from((await this.#files.read(join(folder, path))) ?? "")] as const;
    return new Map(await Promise.all((await listFiles(folder)).map(read)));
  }

  /** Stores a sign-in in place of earlier ones. */
  async write(owner: Person | null, agentType: string, files: SignInFiles): Promise<void> {
    const earlier = (await this.#folders(owner)).filter((signIn) => signIn.agentType === agentType);
    const time = Math.max(this.#now(), ...earlier.map(({ signedInAt }) => signedInAt + 1));
    await this.#files.addFolder(join(this.#rootOf(owner), `${agentType}@${time}`), files);
    for (const signIn of earlier) await this.#files.remove(signIn.folder);
  }

  /** Deletes the sign-in of an agent. Returns false if there is none. */
  async delete(owner: Person | null, agentType: string): Promise<boolean> {
    const found = (await this.#folders(owner)).filter((signIn) => signIn.agentType === agentType);
    for (const { folder } of found) await this.#files.remove(folder);
    return found.some(({ isComplete }) => isComplete);
  }

  /** Deletes the sign-ins that a person has made up to a time in Unix milliseconds. */
  async deleteUntil(person: Person, time: number): Promise<void> {
    for (const { signedInAt, folder } of await this.#folders(person)) if (signedInAt <= time) await this.#files.remove(folder);
  }

  /** Returns all folders, oldest first, including the copies of tenants and those that a crash has left. */
  async #folders(owner: Person | null, files = this.#files): Promise<(StoredSignIn & { readonly isComplete: boolean })[]> {
    const root = this.#rootOf(owner);
    const found = ((await files.list(root).catch(nullIfMissing)) ?? []).flatMap((name) => {
      const [, agentType, time, suffix] = FOLDER_NAME.exec(name) ?? [];
      return agentType === undefined
        ? []
        : { agentType, signedInAt: Number(time), folder: join(root, name), isComplete: suffix === undefined };
    });
    return found.sort((one, other) => one.signedInAt - other.signedInAt);
  }

  #rootOf(owner: Person | null): string {
    return owner === null ? this.#layout.signIns : this.#layout.personalSignIns(owner.tenantId, owner.userId);
  }
}
