import { existsSync } from "node:fs";
import { join } from "node:path";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { SessionSource, SourceReference } from "../../../../generated/gateway/types.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { Git, GitError } from "../../../sessions/git/git.ts";
import { folderGit } from "../folders/folder-git.ts";
import type { GitAccess } from "../remotes/git-access.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { textOrNull } from "./git-data.ts";

export interface SourceFinderOptions {
  readonly remotes: Pick<Remotes, "ofRepository">;
  readonly mirrors: Pick<Mirrors, "defaultBranch">;
  readonly gitAccess: Pick<GitAccess, "forGateway">;
}

/** Stands for the default branch of a server that has not answered yet. The clone replaces it. */
export const UNKNOWN_REF = "HEAD";
/** Time for which the creation of a session waits for a server to list its refs, in ms. */
const LIST_MS = 10_000;
const REFERENCE = new RegExp(SCALARS.GitReference.pattern);

/**
 * Checks the `source` of a new session, and finds the branch or tag to begin from. Does not wait for the mirror.
 *
 * @throws GatewayError NOT_FOUND, FORBIDDEN, INVALID_MESSAGE
 */
export async function findSource(
  options: SourceFinderOptions,
  tenantId: string,
  { repositoryId, ref: wanted, includeUncommitted = false }: SourceReference,
  branch: string,
): Promise<SessionSource> {
  const remote = await options.remotes.ofRepository(tenantId, repositoryId).catch((error: unknown) => {
    if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
    throw new GatewayError("NOT_FOUND", error.message, {
      details: [{ path: "/source/repositoryId", message: "must be a registered repository" }],
    });
  });
  const { kind, name } = remote;
  if (includeUncommitted && kind !== "folder") {
    throw invalidField("/source/includeUncommitted", "requires a folder", "Only a folder has uncommitted files.");
  }
  const ref = await (kind === "folder" ? refOfFolder(options, remote, wanted, includeUncommitted) : refOfServer(options, remote, wanted));
  if (ref === null) {
    const details = [{ path: "/source/ref", message: "must be a branch or tag of the repository" }];
    throw new GatewayError("NOT_FOUND", `${name} has no branch or tag ${wanted}.`, { details });
  }
  if (!isGitReference(ref)) {
    throw invalidField("/source/ref", "is required", "The name of the default branch is not supported. Name another branch.");
  }
  return { repositoryId, kind, name, ref, branch, includeUncommitted, state: "cloning" };
}

/** Whether a name is valid as a `GitReference`. */
export function isGitReference(name: string): boolean {
  return name.length <= SCALARS.GitReference.maxLength && REFERENCE.test(name);
}

/** Returns null if the folder has no such ref. */
async function refOfFolder(
  { mirrors }: SourceFinderOptions,
  remote: Remote,
  wanted: string | undefined,
  includeUncommitted: boolean,
): Promise<string | null> {
  const git = folderGit(remote.location);
  const checkedOut = (await textOrNull(git, ["symbolic-ref", "--quiet", "HEAD"]))?.replace("refs/heads/", "");
  if (wanted === undefined || wanted === checkedOut) {
    const ref = checkedOut ?? (await mirrors.defaultBranch(remote));
    if (ref === null) throw invalidField("/source/ref", "is required", "No branch is checked out in the folder. Name a branch or tag.");
    return ref;
  }
  if (!(await hasRef(git, wanted))) return null;
  if (!includeUncommitted) return wanted;
  const summary = `The uncommitted files belong to ${checkedOut ?? "a detached HEAD"}, not to ${wanted}.`;
  throw invalidField("/source/ref", "must be the branch that is checked out", summary);
}

/** Returns null if the server has no such ref. If it does not answer, the clone reports that. */
async function refOfServer({ gitAccess }: SourceFinderOptions, remote: Remote, wanted: string | undefined): Promise<string | null> {
  // The default branch is not taken from the mirror: the server may have another one by now.
  const isMirrored = wanted !== undefined && existsSync(join(remote.mirror, "objects"));
  if (isMirrored && (await hasRef(Git.outside(remote.mirror, { GIT_DIR: "." }), wanted))) return wanted;
  const signal = AbortSignal.timeout(LIST_MS);
  const names = wanted === undefined ? ["HEAD"] : fullNames(wanted);
  const listed = await gitAccess
    .forGateway(remote, ({ url, environment }) =>
      textOrNull(Git.outside("/", environment), ["ls-remote", "--symref", "--", url, ...names], signal),
    )
    .catch((error: unknown) => {
      if (signal.aborted || error instanceof GitError) return null;
      throw error;
    });
  if (wanted === undefined) return /^ref: refs\/heads\/(.+)\tHEAD$/m.exec(listed ?? "")?.[1] ?? UNKNOWN_REF;
  return listed === null || listed.split("\n").some((line) => names.includes(line.split("\t")[1] ?? "")) ? wanted : null;
}

async function hasRef(git: Git, ref: string): Promise<boolean> {
  for (const name of fullNames(ref)) if ((await textOrNull(git, ["show-ref", "--verify", "--quiet", name])) !== null) return true;
  return false;
}

function fullNames(ref: string): string[] {
  return [`refs/heads/${ref}`, `refs/tags/${ref}`];
}
