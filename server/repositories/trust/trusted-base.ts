import { posix } from "node:path";
import type { SessionSource } from "../../../generated/gateway/types.ts";
import { Git } from "../../sessions/git/git.ts";
import { mirroredRef } from "../../sessions/git/session-base.ts";
import { nullIfGitFails } from "../failures.ts";
import { headOf } from "../remotes/mirror-git.ts";
import { listRecords, pathOf, readEntries, type TreeFile } from "../remotes/remote-paths.ts";
import { filtered } from "../setup/repository-files.ts";
import { isAmong, programsIn, runBy } from "./program-files.ts";
import { SYMLINK_MODE } from "./withheld-files.ts";

/** The settings for agents in the base of a pull request. */
export interface TrustedBase {
  /** Whether a file belongs to the settings: an agent reads it, a symlink among those leads to it, or for a fork, they run it. */
  readonly concerns: (path: string) => boolean;
  readonly files: ReadonlyMap<string, TreeFile>;
}

const MAX_BYTES = 4 * 1024 * 1024;

/** Returns a base without files, for a repository that is not trusted. Pure. */
export function emptyBase(entries: readonly string[]): TrustedBase {
  return { concerns: (path) => isAmong(entries, path), files: new Map() };
}

/**
 * Reads the base of a pull request from the mirror, which no session can write. A base that the gateway has only inferred is replaced with
 * the default branch: the author of the pull request could otherwise choose one without guards.
 *
 * @throws GitError
 */
export async function readBase(mirror: string, source: SessionSource, entries: readonly string[]): Promise<TrustedBase> {
  const git = Git.outside(mirror);
  const list = (branch: string | null) =>
    branch === null
      ? null
      : listRecords(git, ["ls-tree", "-r", "-z", "-l", mirroredRef(source.remote, `refs/heads/${branch}`)]).catch(nullIfGitFails);
  const named = source.isBaseInferred ? null : await list(source.ref);
  const records = named ?? (await list((await headOf(mirror, source.remote)) ?? source.ref)) ?? [];
  const files = new Map<string, TreeFile>();
  const read = async (concerns: TrustedBase["concerns"]) => {
    const found = await filtered(records, (record) => concerns(pathOf(record)) && !files.has(pathOf(record)));
    for (const [path, file] of await readEntries(git, found, MAX_BYTES)) files.set(path, file);
    return found.length;
  };

  const linked = new Set(entries);
  const isSetting = (path: string) => isAmong([...linked], path);
  while ((await read(isSetting)) > 0) {
    for (const [path, { mode, content }] of files) {
      if (mode === SYMLINK_MODE) linked.add(`/${posix.join(posix.dirname(path), String(content)).replace(/\/$/, "")}`);
    }
  }
  if (source.forkCommit === undefined) return { concerns: isSetting, files };
  const programs = new Map<string, string[]>();
  for (const [path, { content }] of files) programs.set(path, (await programsIn(path, content)) ?? []);
  const isRun = runBy(programs);
  await read(isRun);
  return { concerns: (path) => isSetting(path) || isRun(path), files };
}
