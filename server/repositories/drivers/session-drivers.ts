import { realpath } from "node:fs/promises";
import { join } from "node:path";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { findProgram } from "../../agents/agent-problems.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { projectFolder } from "../../files/workspace/project-folder.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { type Drivers, KEYS, NO_DRIVERS, USED_FILTERS } from "../../sessions/git/drivers.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { GitSession } from "../../sessions/git/git-sandboxes.ts";
import { wasIsolated } from "../../sessions/homes/prepare-home.ts";
import { isUntrusted } from "../../sessions/session-kinds.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { type Folder, hasConsent } from "../folders/consent.ts";
import { type FolderSettings, HOW_TO_ACCEPT, settingsOf } from "../folders/folder-programs.ts";
import { readRules, usualFile } from "../folders/rule-files.ts";
import { commonGitFolder, globalSettings, type Setting, settingPath } from "../folders/user-git.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { programPaths, withUserHome } from "./driver-programs.ts";
import { plainSettings } from "./plain-settings.ts";

export interface SessionDriversOptions extends Pick<ModuleContext, "storage">, Pick<SessionParts, "catalogues" | "sandboxPolicy"> {
  readonly remotes: Pick<Remotes, "ofSession">;
  /** Whether the gateway's user is the one who creates sessions. */
  readonly devMode: boolean;
}

/** Keys of drivers, with the driver as the first group. The gateway has its own settings for Git LFS. */
const DRIVER_KEY = /^(?!filter\.lfs\.[^.]+$)((?:filter|merge)\..+)\.[^.]+$/s;
const NO_LFS = "Git LFS is not installed on the gateway's machine.";
const GONE = "The session has used it, but your git no longer has it. Set it up again in the folder, for example with git-crypt unlock.";
/** Filters of git-crypt: that of its default key, and those of named keys. The user's git does not define them while a folder is locked. */
const GIT_CRYPT = /^git-crypt(-|$)/;
const LOCKED = "The folder is locked, so the files would not be encrypted. Run git-crypt unlock there.";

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
  /** Path at which `git-lfs` was last found. */
  #lfs: string | null = null;

  constructor(options: SessionDriversOptions) {
    this.#options = options;
  }

  /** Returns the drivers of a session; only Git LFS if its folder cannot be read. Runs git only if the user's settings may have changed. */
  async of(tenantId: string, session: GitSession): Promise<Drivers> {
    const { devMode, sandboxPolicy } = this.#options;
    // The image of another launcher may lack it.
    const hasOwnPrograms = sandboxPolicy.isolationOf(session.agentType)?.launcher.kind === "command";
    const isLfsInstalled = async () => !hasOwnPrograms && (await this.#findLfs()) !== null;
    const others = async () => ({ ...NO_DRIVERS, hasLfs: await isLfsInstalled() });
    if (!devMode) return others();
    return this.#ofUser(tenantId, session, isLfsInstalled).catch((error: unknown) => {
      if (error instanceof GitError || error instanceof GatewayError) return others();
      throw error;
    });
  }

  async #ofUser(tenantId: string, session: GitSession, isLfsInstalled: () => Promise<boolean>): Promise<Drivers> {
    const { layout } = this.#options.storage;
    const folder = await this.#folderOf(tenantId, session);
    const all: FolderSettings = folder === null ? { usable: await globalSettings(), withheld: [] } : await settingsOf(folder);
    const common = folder && (await commonGitFolder(folder.location));
    const isInPlace = session.inPlaceFolder !== null;
    // An agent that works in place can have written the folder's settings and symlinks, and so name any of the user's files.
    const mayNameFiles = ({ isLocal }: Setting) => !(isInPlace && isLocal);
    const root = folder?.location ?? layout.root;
    const attributes = (await settingPath(root, all.usable.filter(mayNameFiles), "core.attributesFile")) ?? usualFile("attributes");
    const local = isInPlace ? readText(root, ".git/info/attributes") : readRules(root, common && join(common, "info/attributes"));
    const [globalAttributes, localAttributes] = [String(await readRules(root, attributes)), String(await local)];

    const [usable, unaccepted] = [all.usable.filter(driverOf), all.withheld.filter(driverOf)];
    const obstacle = usable.length + unaccepted.length === 0 ? null : await this.#obstacle(tenantId, session);
    const reason = obstacle ?? `Nobody has accepted the folder's git settings. ${HOW_TO_ACCEPT}`;
    const withheld = new Map([...unaccepted, ...(obstacle === null ? [] : usable)].map((setting) => [driverOf(setting), reason]));
    const allowed = usable.filter((setting) => !withheld.has(driverOf(setting))).map(withUserHome);
    const used = (await readText(layout.workspace(session.id), USED_FILTERS)).split("\n").filter((name) => name !== "");
    for (const driver of used.map((name) => `filter.${name}`)) {
      if (![...usable, ...unaccepted].some((setting) => driverOf(setting) === driver)) withheld.set(driver, GONE);
    }
    const wantsLfs = folder === null || [...all.usable, ...all.withheld].some(({ key }) => /^filter\.lfs\.(clean|process)$/.test(key));
    const hasLfs = wantsLfs && (await isLfsInstalled());
    if (wantsLfs && !hasLfs) withheld.set("filter.lfs", NO_LFS);

    const keys = folder !== null && common !== null && allowed.length > 0 && (await hasConsent(folder)) ? await keysIn(common) : null;
    const readable = [...(await programPaths(allowed.filter(mayNameFiles), root)), ...(keys === null || isInPlace ? [] : [keys])];
    const settings = [...plainSettings(all.usable, isInPlace), ...allowed].map(({ key, value }) => ({ key, value }));
    return { settings, globalAttributes, localAttributes, keys, readable, hasLfs, withheld, isComplete: folder !== null };
  }

  async #findLfs(): Promise<string | null> {
    this.#lfs = (this.#lfs && (await findProgram(this.#lfs, ""))) ?? (await findProgram("git-lfs", process.env["PATH"] ?? ""));
    return this.#lfs;
  }

  async #folderOf(tenantId: string, session: GitSession): Promise<Folder | null> {
    if (session.source?.kind === "folder") return this.#options.remotes.ofSession(tenantId, session);
    // Opening a folder in an editor counts as consent.
    const location = projectFolder(session);
    return location === null ? null : { location, isTrusted: true };
  }

  /** Returns why a session may run no drivers; null if it may. */
  async #obstacle(tenantId: string, session: GitSession): Promise<string | null> {
    const { sandboxPolicy, catalogues, storage } = this.#options;
    if (isUntrusted(session) || session.source?.forkCommit !== undefined) return "The session has other people's code, and gets no keys.";
    if (sandboxPolicy.isolationOf(session.agentType) !== undefined) return null;
    const mayRun =
      (await catalogues.of(tenantId, session.agentType)).runsCommands(session.agentType) &&
      !(await wasIsolated(storage.layout, session.id));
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

/** Returns the text of a file that an agent can have written; an empty one if it cannot be read. */
export async function readText(root: string, path: string): Promise<string> {
  return String((await readInside(root, path, LIMITS.fileBytes).catch(() => null)) ?? "");
}

/**
 * Returns why files under a filter that the session does not run cannot be committed, as sentences; null if they can. Pure.
 *
 * @param unneeded see `Repository.unneededFilters`
 */
export function missingFilter({ withheld, isComplete }: Drivers, name: string, unneeded: readonly string[]): string | null {
  if (unneeded.includes(name)) return null;
  const remedy = `If the files do not need it, an administrator can run: diminuendo repositories update REPOSITORY --unneeded-filter ${name}`;
  const reason = withheld.get(`filter.${name}`);
  if (reason !== undefined) return reason;
  if (isComplete) return GIT_CRYPT.test(name) ? LOCKED : null;
  return `${name === "lfs" ? NO_LFS : "The gateway does not have it."} ${remedy}`;
}
