import type { ChangedFilePage, NewPush, RestClient, Session } from "#sdk";
import { replacedCommit, requestedLogin } from "../../shared/error-details.ts";
import { askToConfirm, isYes } from "../confirmation.ts";
import { CommandError, UsageError } from "../errors.ts";
import { formatPaths } from "../format/changed-files.ts";
import { harmless } from "../style.ts";

/** Values of `--commit` and `--replaces`: `HEAD`, a hash, or its first digits. */
interface CommitOptions {
  readonly commit?: string | undefined;
  readonly replaces?: string | undefined;
}

/** The fields of a request that sends a commit to a branch. */
interface Update {
  readonly commit: string;
  readonly replaces?: string;
}

type Commits = Pick<ChangedFilePage, "head" | "commits">;

const HASH_LENGTH = 40;
const REVISION = /^(HEAD|[0-9a-f]{4,40})$/;

export const REPLACES_OPTION = {
  replaces: { value: "HASH", about: "replace the branch if it is at this commit, although commits are lost" },
} as const;

export const TREE_OPTION = {
  tree: { value: "HASH", about: "fail unless the files are still this tree, which sessions changes has printed" },
} as const;

export const SKIP_OPTIONS = {
  "skip-hooks": { about: "run no hooks of git" },
  "skip-signing": { about: "continue without a signature, although your git signs commits" },
} as const;

/** Returns the fields of a request for `SKIP_OPTIONS`. Pure. */
export function skippedSteps(
  options: { readonly [Name in keyof typeof SKIP_OPTIONS]?: boolean | undefined },
): Pick<NewPush, "skipHooks" | "skipSigning"> {
  return { ...(options["skip-hooks"] && { skipHooks: true }), ...(options["skip-signing"] && { skipSigning: true }) };
}

/** Returns a function that reads the changes of a session, at most once. */
export function changesReader(rest: RestClient, sessionId: string): () => Promise<ChangedFilePage> {
  let changes: ChangedFilePage | undefined;
  return async () => {
    changes ??= (await rest.sessionChanges.list({ sessionId, limit: 1 })).body;
    return changes;
  };
}

/**
 * Returns HEAD of a session, and a warning if it lacks some of the work or has more than that. Pure.
 *
 * @throws CommandError if it has none of the work, or a push would publish files that the user has not chosen
 */
export function committedWork(
  sessionId: string,
  { head, commits, hasUncommitted, onlyPersonalUncommitted, committedPersonal, unpushed }: ChangedFilePage,
  action: "delivered" | "pushed",
): { commit: string; warning?: string } {
  const advice = `Commit them with: diminuendo sessions commit ${sessionId} --message TEXT, with --path for a file that you had changed too`;
  const hasWork = hasUncommitted && !onlyPersonalUncommitted;
  if (head === null || (commits.length === 0 && hasWork)) throw new CommandError(`The changes are not committed. ${advice}`);
  const personal = committedPersonal && `The agent has committed your own uncommitted files: ${formatPaths(committedPersonal)}.`;
  if (personal && action === "pushed")
    throw new CommandError(`${personal} Ask it to rewrite those commits without them, or publish them with --commit HEAD.`);
  const published = action === "pushed" && unpushed && `The push includes unpushed commits of your folder: ${unpushed.count}.`;
  const warning = [hasWork && `Uncommitted changes were not ${action}. ${advice}`, personal, published].filter(Boolean).join("\n");
  return { commit: head, ...(warning === "" ? {} : { warning }) };
}

/** Sends a request with the full hashes that the options stand for. @throws UsageError, CommandError */
export async function sendCommit<Answer>(
  options: CommitOptions & { readonly commit: string },
  readCommits: () => Promise<Commits>,
  send: (update: Update) => PromiseLike<Answer>,
): Promise<Answer> {
  for (const name of ["commit", "replaces"] as const) {
    if (!REVISION.test(options[name] ?? "HEAD")) throw new UsageError(`--${name} must be HEAD, or 4 to 40 digits of a commit's hash.`);
  }
  const commit = options.commit.length === HASH_LENGTH ? options.commit : findCommit(await readCommits(), options.commit);
  const replaces = options.replaces === "HEAD" ? findCommit(await readCommits(), "HEAD") : options.replaces;
  if (replaces?.length === HASH_LENGTH) return send({ commit, replaces });
  try {
    return await send({ commit });
  } catch (error) {
    // The session may no longer have the branch's commit, but the rejection names it.
    const current = replacedCommit(error);
    if (replaces === undefined || !current?.startsWith(replaces)) throw error;
    return send({ commit, replaces: current });
  }
}

/** Asks whether pull requests may use the user's own login, and stores the agreement. @throws UsageError, CommandError */
export async function askForLogin(rest: RestClient, repositoryId: string, ownLogin: string): Promise<void> {
  const agreement = `diminuendo repositories update ${repositoryId} --own-login ${harmless(ownLogin)}`;
  const question = `Use your login of gh, glab or git for pull requests at ${harmless(ownLogin)}? The token is not stored or passed on, but agents without a sandbox can read your login themselves. [y/N]`;
  if (!isYes(await askToConfirm(question, `${agreement}, which lets pull requests use your login of gh, glab or git`))) {
    throw new CommandError(`Nothing was changed. To agree later, or for another web address, run: ${agreement}`);
  }
  await rest.repositories.update({ repositoryId, body: { ownLogin } });
}

/** Sends a request. If it needs the user's own login, asks them, and repeats it once they have agreed. */
export async function withLogin<Answer>(rest: RestClient, sessionId: string, send: () => PromiseLike<Answer>): Promise<Answer> {
  try {
    return await send();
  } catch (error) {
    const ownLogin = requestedLogin(error);
    if (ownLogin === undefined) throw error;
    const repositoryId = (await rest.sessions.read({ sessionId })).body.source?.repositoryId ?? "";
    await askForLogin(rest, repositoryId, ownLogin);
    return send();
  }
}

function findCommit({ head, commits }: Commits, revision: string): string {
  const known = new Set([...(head === null ? [] : [head]), ...commits.map(({ commit }) => commit)]);
  const [found, other] = [...known].filter((commit) => (revision === "HEAD" ? commit === head : commit.startsWith(revision)));
  if (found === undefined) throw new CommandError(`The changes of the session have no commit ${revision}. For others, give all 40 digits.`);
  if (other !== undefined) throw new CommandError(`Several commits begin with ${revision}. Give more digits.`);
  return found;
}

/** Reads a session, and its open pull request at the server. If that fails, it has the last known one, and `problem` has the reason. */
export async function currentSession(rest: RestClient, sessionId: string): Promise<{ session: Session; problem?: string }> {
  const { body: session } = await rest.sessions.read({ sessionId });
  if (session.pullRequest?.state !== "open") return { session };
  try {
    return { session: { ...session, pullRequest: (await rest.sessionPullRequests.read({ sessionId })).body } };
  } catch (error) {
    const advice = requestedLogin(error) === undefined ? "" : `\nTo use your own login, run: diminuendo sessions pull-request ${sessionId}`;
    return {
      session,
      problem: harmless(`Pull request #${session.pullRequest.number} cannot be read. ${(error as Error).message}${advice}`),
    };
  }
}
