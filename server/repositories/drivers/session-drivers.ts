import { realpath } from "node:fs/promises";
import { join } from "node:path";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { projectFolder } from "../../files/workspace/project-folder.ts";
import { type Drivers, KEYS, NO_DRIVERS } from "../../sessions/git/drivers.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { GitSession } from "../../sessions/git/git-sandboxes.ts";
import { wasIsolated } from "../../sessions/homes/prepare-home.ts";
import { isUntrusted } from "../../sessions/session-kinds.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { readRules, usualFile } from "../clones/folder-rules.ts";
import { mayRunHooks } from "../deliveries/workspace-commit.ts";
import { type Folder, hasConsent } from "../folders/consent.ts";
import { type FolderSettings, HOW_TO_ACCEPT, settingsOf } from "../folders/folder-programs.ts";
import { commonGitFolder, globalSettings, type Setting, settingPath } from "../folders/user-git.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { programPaths, withUserHome } from "./driver-programs.ts";

export interface SessionDriversOptions extends Pick<ModuleContext, "storage">, Pick<SessionParts, "catalogues" | "sandboxPolicy"> {
  readonly remotes: Pick<Remotes, "ofSession">;
  /** Whether the gateway's user is the one who creates sessions. */
  readonly devMode: boolean;
}

/** The drivers of a session, with the facts about those that it lacks. */
export interface FoundDrivers extends Drivers {
  /** Drivers that the user's git has and the session may not run, as `filter.NAME` or `merge.NAME`, each with the reason as sentences. */
  readonly withheld: ReadonlyMap<string, string>;
  /** Whether the user's git has no further drivers for this repository. False unless the session is on a folder of theirs. */
  readonly isComplete: boolean;
}

/** Keys of drivers, with the driver as the first group. The gateway has its own settings for Git LFS. */
const DRIVER_KEY = /^(?!filter\.lfs\.[^.]+$)((?:filter|merge)\..+)\.[^.]+$/s;
const UNKNOWN: FoundDrivers = { ...NO_DRIVERS, withheld: new Map(), isComplete: false };

/**
 * Decides which filters and merge drivers a session may run.
 *
 * - Only the user's own gateway runs any: their global ones, and those of a folder that they trust.
 * - They come from the user's git at each use, never from the clone, whose settings the agent can change.
 * - Like hooks, they run only in the session's sandbox, or without one if its agent may run commands anyway.
 *
 * Every place of `GitSandboxes` has the result as `drivers`. To run git with them, use `openWorkTree(place)`.
 */
export class SessionDrivers {
  readonly #options: SessionDriversOptions;

  constructor(options: SessionDriversOptions) {
    this.#options = options;
  }

  /** Returns the drivers of a session; none if its folder cannot be read. Runs git only if the user's settings may have changed. */
  async of(tenantId: string, session: GitSession): Promise<FoundDrivers> {
    if (!this.#options.devMode) return UNKNOWN;
    return this.#find(tenantId, session).catch((error: unknown) => {
      if (error instanceof GitError || error instanceof GatewayError) return UNKNOWN;
      throw error;
    });
  }

  async #find(tenantId: string, session: GitSession): Promise<FoundDrivers> {
    const folder = await this.#folderOf(tenantId, session);
    if (folder === null && session.source === null) return UNKNOWN;
    const all: FolderSettings = folder === null ? { usable: await globalSettings(), withheld: [] } : await settingsOf(folder);
    const common = folder && (await commonGitFolder(folder.location));
    const isInPlace = session.inPlaceFolder !== null;
    // An agent that works in place can have written the folder's settings, and so name any of the user's files.
    const mayNameFiles = ({ isLocal }: Setting) => !(isInPlace && isLocal);
    const root = folder?.location ?? this.#options.storage.layout.root;
    const attributes = (await settingPath(root, all.usable.filter(mayNameFiles), "core.attributesFile")) ?? usualFile("attributes");
    const local = isInPlace ? null : common && join(common, "info/attributes");
    const [globalAttributes, localAttributes] = [String(await readRules(root, attributes)), String(await readRules(root, local))];
    const found = { ...UNKNOWN, globalAttributes, localAttributes, isComplete: folder !== null };
    const [usable, unaccepted] = [all.usable.filter(driverOf), all.withheld.filter(driverOf)];
    if (usable.length + unaccepted.length === 0) return found;
    const obstacle = await this.#obstacle(tenantId, session);
    const reason = obstacle ?? `Nobody has accepted the folder's git settings. ${HOW_TO_ACCEPT}`;
    const withheld = new Map([...unaccepted, ...(obstacle === null ? [] : usable)].map((setting) => [driverOf(setting), reason]));
    const settings = usable.filter((setting) => !withheld.has(driverOf(setting))).map(withUserHome);
    const hasKeys = common !== null && obstacle === null && folder !== null && (await hasConsent(folder));
    const keys = hasKeys ? await keysIn(common) : null;
    const readable = [...(await programPaths(settings.filter(mayNameFiles), root)), ...(keys === null || isInPlace ? [] : [keys])];
    return { ...found, settings: settings.map(({ key, value }) => ({ key, value })), withheld, keys, readable };
  }

  async #folderOf(tenantId: string, session: GitSession): Promise<Folder | null> {
    if (session.source?.kind === "folder") return this.#options.remotes.ofSession(tenantId, session);
    // Opening a folder in an editor counts as consent.
    const location = projectFolder(session);
    return location === null ? null : { location, isTrusted: true };
  }

  /** Returns why a session may run no drivers; null if it may. */
  async #obstacle(tenantId: string, session: GitSession): Promise<string | null> {
    const { sandboxPolicy, storage } = this.#options;
    if (isUntrusted(session)) return "The session has other people's code, and gets no keys.";
    if (sandboxPolicy.isolationOf(session.agentType) !== undefined) return null;
    const mayRun = (await mayRunHooks(this.#options, tenantId, session.agentType)) && !(await wasIsolated(storage.layout, session.id));
    return mayRun ? null : "It would run files of the agent without a sandbox. Turn the sandbox on.";
  }
}

/** Returns `filter.NAME` or `merge.NAME`; an empty text for other settings. Pure. */
function driverOf({ key }: Pick<Setting, "key">): string {
  return DRIVER_KEY.exec(key)?.[1] ?? "";
}

/** Follows no symlink, which could make any folder of the user readable. */
async function keysIn(gitFolder: string): Promise<string | null> {
  const path = join(gitFolder, KEYS);
  return (await realpath(path).catch(() => null)) === path ? path : null;
}
