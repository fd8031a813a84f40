import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../../core/util/durable-files.ts";
import { readIfExists } from "../../../core/util/files.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import { isSessionBranch } from "../../../sessions/git/session-branch.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import type { GithubIntegration } from "../../integrations/github/github-integration.ts";

/** The fields of a session that decide on its branches. */
export interface BranchHolder extends Pick<SessionRecord, "id" | "repository"> {
  readonly source: { readonly branch: string } | null;
}

export interface BranchSources {
  readonly github: Pick<GithubIntegration, "ask">;
  readonly branches: Pick<SessionBranches, "has" | "add">;
}

const REFERENCE = new RegExp(SCALARS.GitReference.pattern);
/** Names that git or GitHub may take for another ref, and those that the gateway gives to the branches of sessions. */
const RESERVED = /^(?:(?:refs|heads|tags|remotes)\/|(?:HEAD|@|diminuendo\/[0-9a-f]{8})$)/i;

/** Returns the branch that the gateway has named after a session. Pure. */
export function ownBranchOf({ id, source }: BranchHolder): string {
  return source?.branch ?? `diminuendo/${id.slice(0, 8)}`;
}

/**
 * Whether a session may push to a branch, by its programs or through the gateway. It may push to its own branch. With `repository`, it may
 * also create branches, and push to those that it has created.
 *
 * @param isNew whether the server accepts the push only if the branch does not exist
 */
export async function mayPushTo(
  { github, branches }: BranchSources,
  tenantId: string,
  session: BranchHolder,
  { name, isNew }: { readonly name: string; readonly isNew: boolean },
): Promise<boolean> {
  const { id, repository } = session;
  if (name === ownBranchOf(session)) return true;
  if (repository === null) return false;
  const path = { owner: repository.owner, repo: repository.name };
  const isDefault = async () =>
    (await github.ask(tenantId, repository, (octokit) => octokit.request("GET /repos/{owner}/{repo}", path))).default_branch === name;
  // The base can be created only as the first branch of an empty repository. As the default branch, it then belongs to everybody.
  if (name === repository.ref) return isNew && isDefault();
  if (isNew) return REFERENCE.test(name) && !RESERVED.test(name) && !isSessionBranch(name);
  return (await branches.has(id, name)) && !(await isDefault());
}

/**
 * The branches that each session has created at GitHub. The list is beside the workspace, so that a rewind keeps it and a fork does not
 * inherit it.
 */
export class SessionBranches {
  readonly #layout: Pick<Layout, "createdBranches">;
  readonly #queue = new SerialQueue();

  constructor(layout: Pick<Layout, "createdBranches">) {
    this.#layout = layout;
  }

  /** Call it only once the server has created the branches: a push can claim that any branch is new. */
  add(sessionId: string, branches: readonly string[]): Promise<void> {
    return this.#change(sessionId, (names) => [...new Set([...names, ...branches])]);
  }

  /** Removes deleted branches, whose names somebody else may use next. */
  remove(sessionId: string, branches: readonly string[]): Promise<void> {
    return this.#change(sessionId, (names) => names.filter((name) => !branches.includes(name)));
  }

  async has(sessionId: string, branch: string): Promise<boolean> {
    return (await this.#read(sessionId)).includes(branch);
  }

  async #read(sessionId: string): Promise<string[]> {
    return (await readIfExists(this.#layout.createdBranches(sessionId)))?.split("\n").slice(0, -1) ?? [];
  }

  #change(sessionId: string, change: (names: string[]) => string[]): Promise<void> {
    return this.#queue.run(sessionId, async () => {
      const lines = change(await this.#read(sessionId)).map((name) => `${name}\n`);
      await replaceFile(this.#layout.createdBranches(sessionId), lines.join(""));
    });
  }
}
