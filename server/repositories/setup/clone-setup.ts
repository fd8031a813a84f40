import { hash } from "node:crypto";
import { join, resolve } from "node:path";
import { statWorkspaceEntry, writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { nullIfOutside } from "../../files/workspace/workspace-path.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { readFiles } from "../folders/read-files.ts";
import { withLocalFiles } from "./repository-files.ts";
import { type FileSetup, isUnreviewed, parseSetup, type SavedSetup, SETUP_FILES, setupOf, TOOL_FILES } from "./setup-file.ts";

/**
 * The folder of a clone that stands in for the user's folder where the scripts of Conductor and Paseo cannot reach that. It has the copied
 * files, and exists only if the repository has such scripts.
 */
const STAND_IN = ".git/root-files";
/** The ports of sessions: ranges of ten, below those that systems assign. */
const PORTS = { first: 20_000, ranges: 1200, size: 10 };

type Registered = SavedSetup & { readonly id: string };

/** The consequences of the set-up files for a new clone. */
export interface CloneSetup {
  /** A sentence if the set-up of a file is left out. */
  readonly notes: readonly string[];
  /** Folder of the clone that also gets the copied files. */
  readonly standIn: string | undefined;
}

/**
 * Compares the files of a new clone with the saved settings, and prepares it for the scripts of other tools. Uses nothing of the files.
 *
 * @param folder the user's folder; null for a URL
 * @param saved null if the repository is not registered
 * @param commit the start of the clone, if it is a pull request or a branch of a remote
 */
export async function prepareSetup(clone: string, folder: string | null, saved: Registered | null, commit?: string): Promise<CloneSetup> {
  const committed = await readFiles(clone, SETUP_FILES);
  const files = await withLocalFiles(committed, folder);
  const file = await parseSetup(files);
  const commands = [saved?.setupCommand, saved?.runCommand, saved?.testCommand, saved?.fixCommand].join();
  const hasScripts = TOOL_FILES.some((path) => files.has(path)) || /conductor|paseo/i.test(commands);
  if (hasScripts) await writeWorkspaceFile(clone, `${STAND_IN}/.keep`, "").catch(nullIfOutside);
  // If the commit has none of the files, they are those of the folder.
  const ref = committed.size > 0 ? commit : undefined;
  return { notes: file === null ? [] : leftOutNotes(file, saved, ref), standIn: hasScripts ? STAND_IN : undefined };
}

function leftOutNotes(file: FileSetup, saved: Registered | null, commit: string | undefined): string[] {
  const leftOut = `The set-up in ${file.path} was left out`;
  if (saved === null) return [`${leftOut}, because the repository is not registered.`];
  const instead = Object.keys(setupOf(saved)).length > 0 ? " The saved settings apply." : "";
  if (file.problem !== undefined) return [`${leftOut}. ${file.problem}${instead}`];
  const command = `diminuendo repositories setup ${saved.id}`;
  const place = commit === undefined ? `on the start page, or with: ${command}` : `with: ${command} --ref ${commit.slice(0, 12)}`;
  return isUnreviewed(file, saved)
    ? [`${leftOut}, because nobody has reviewed this version of it.${instead} For new sessions, review it ${place}`]
    : [];
}

/** Whether the commands of a workspace get `scriptVariables`. */
export async function hasToolScripts(workspace: string): Promise<boolean> {
  return (await statWorkspaceEntry(workspace, STAND_IN).catch(() => null)) !== null;
}

/** Gives each session of this gateway its own range of ports. */
export class ScriptPorts {
  /** The ID of a session by the index of its range. */
  readonly #owners = new Map<number, string>();

  /** Returns the first port of a session. It is derived from the ID, so that it outlasts a restart, unless another session has that one. */
  of(sessionId: string): number {
    const preferred = hash("sha256", sessionId, "buffer").readUInt32BE() % PORTS.ranges;
    const ranges = Array.from({ length: PORTS.ranges }, (_, step) => (preferred + step) % PORTS.ranges);
    const find = (owner?: string) => ranges.find((each) => this.#owners.get(each) === owner);
    const range = find(sessionId) ?? find() ?? preferred;
    this.#owners.set(range, sessionId);
    return PORTS.first + range * PORTS.size;
  }

  release(sessionId: string): void {
    for (const [range, owner] of this.#owners) if (owner === sessionId) this.#owners.delete(range);
  }
}

/**
 * Returns the variables that the scripts of Conductor and Paseo expect. Pure.
 *
 * @param folder the user's folder; null if the scripts cannot reach it
 */
export function scriptVariables(
  { id, source }: Pick<SessionRecord, "id" | "source">,
  workspace: string,
  { folder, defaultBranch, port }: { readonly folder: string | null; readonly defaultBranch: string | null; readonly port: string },
): Record<string, string> {
  const [own, root] = [resolve(workspace), folder ?? join(resolve(workspace), STAND_IN)];
  return {
    CONDUCTOR_ROOT_PATH: root,
    CONDUCTOR_WORKSPACE_PATH: own,
    CONDUCTOR_WORKSPACE_NAME: id,
    CONDUCTOR_DEFAULT_BRANCH: defaultBranch ?? source?.ref ?? "",
    CONDUCTOR_PORT: port,
    CONDUCTOR_IS_LOCAL: "1",
    PASEO_SOURCE_CHECKOUT_PATH: root,
    PASEO_ROOT_PATH: root,
    PASEO_WORKTREE_PATH: own,
    PASEO_BRANCH_NAME: source?.branch ?? "",
    PASEO_WORKTREE_PORT: port,
    PASEO_PORT: port,
  };
}
