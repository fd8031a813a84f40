import type {
  ChangedFilePage,
  CommitReceipt,
  Draft,
  NewCommit,
  PullRequestProposal,
  RequestProgress,
  RestClient,
  Session,
  SessionPullRequest,
} from "#sdk";
import { randomId } from "#sdk/shared/random-id";
import { ownPullRequest, updatedSource, type Way } from "./next-step.ts";

/** The commit message, and the title and description of the pull request. */
export type Texts = Partial<Pick<Draft, "message" | "title" | "body">>;

/** Names of the steps while they run. */
export const ACTIVITIES: Readonly<Record<Way, string>> = {
  commit: "Committing",
  pull_request: "Pushing",
  push: "Pushing",
  merge: "Merging",
  branch: "Creating the branch",
  apply: "Applying",
};

/** Whether a step or a remedy is a way to deliver. Pure. */
export function isWay(step: string): step is Way {
  return Object.hasOwn(ACTIVITIES, step);
}

/** The requests that deliver the work of a session. It is JSON, so that a page can continue it after a reload. */
export interface Plan {
  readonly sessionId: string;
  /** Prefix of the idempotency keys. A repetition with the same one starts nothing, and gets the same result. */
  readonly key: string;
  readonly way: Way;
  /** The files to commit first. */
  readonly commit?: Pick<NewCommit, "message" | "tree" | "paths" | "omitPersonal"> | undefined;
  /** The commit to send if none is created; for `apply`, the checkpoint. */
  readonly head: string;
  /** For `pull_request`. Without it, a push updates the open one, and its texts stay as they are at the server. */
  readonly proposal?: Pick<PullRequestProposal, "title" | "body" | "base" | "draft"> | undefined;
  /** The user's agreement that the pull request uses their own login. */
  readonly login?: { readonly repositoryId: string; readonly ownLogin: string } | undefined;
  readonly pushBack?: boolean | undefined;
  readonly replaces?: string | undefined;
  /** Applies only to the first step, so that skipping `pre-commit` does not skip `pre-push`. */
  readonly skipHooks?: boolean | undefined;
  readonly skipSigning?: boolean | undefined;
}

/** The choices of the user for a delivery. By default, a push goes back to the pull request that the session began from. */
interface Choices extends Pick<Plan, "way" | "pushBack" | "replaces" | "skipHooks" | "skipSigning"> {
  /** Without it, nothing is committed. */
  readonly message?: string | undefined;
  /** The files to commit; by default all but the personal ones. */
  readonly files?: string[] | "all" | undefined;
  readonly title?: string | undefined;
  readonly body?: string | undefined;
  readonly base?: string | undefined;
  readonly draft?: boolean | undefined;
  readonly ownLogin?: string | undefined;
}

/** Returns the plan of a new attempt. @param changes those that the user has reviewed */
export function planOf(
  session: Pick<Session, "id" | "source" | "pullRequest">,
  { to: tree, head, checkpoint }: Pick<ChangedFilePage, "to" | "head" | "checkpoint">,
  choices: Choices,
): Plan {
  const { way, message, files, ownLogin, replaces, skipHooks, skipSigning } = choices;
  const selection = Array.isArray(files) ? { paths: files } : { omitPersonal: files !== "all" };
  return {
    sessionId: session.id,
    key: randomId(),
    way,
    commit: message === undefined ? undefined : { message, tree, ...selection },
    head: way === "apply" ? checkpoint : (head ?? ""),
    proposal: way === "pull_request" ? proposalOf(choices, ownPullRequest(session)) : undefined,
    login: ownLogin === undefined ? undefined : { repositoryId: session.source?.repositoryId ?? "", ownLogin },
    pushBack: way === "push" && (choices.pushBack ?? updatedSource(session) !== undefined),
    replaces,
    skipHooks,
    skipSigning,
  };
}

/** Omits unchanged fields, as somebody may have edited them at the server. Returns undefined if that leaves none. Pure. */
function proposalOf(choices: Choices, existing: SessionPullRequest | undefined): Plan["proposal"] {
  const { title = existing?.title ?? "", body, base, draft } = choices;
  const changed = {
    ...(body !== undefined && { body }),
    ...(base !== undefined && base !== existing?.base && { base }),
    ...(draft !== undefined && draft !== existing?.draft && { draft }),
  };
  return title === existing?.title && Object.keys(changed).length === 0 ? undefined : { title, ...changed };
}

/** The results of the steps that have run. With `committed.expectedTree`, a hook has changed the commit, and it was not sent. */
export interface Outcome {
  readonly committed?: CommitReceipt;
  readonly sent?: { readonly branch?: string; readonly unchanged?: boolean; readonly warning?: string };
  readonly pullRequest?: SessionPullRequest;
  readonly failure?: { readonly step: Way; readonly error: Error };
}

/** Commits, and then sends the commit on its way. Never rejects. @param report called when a step begins, and while it takes long */
export async function deliver(rest: RestClient, plan: Plan, report: (step: Way, progress?: RequestProgress) => void): Promise<Outcome> {
  const { sessionId, key, way, commit, proposal, login, replaces } = plan;
  let step = commit === undefined ? way : "commit";
  let outcome: Outcome = {};
  const options = { onProgress: (progress: RequestProgress) => report(step, progress) };
  const skipped = () => ({
    ...(plan.skipHooks && outcome.committed === undefined && { skipHooks: true }),
    ...(plan.skipSigning && { skipSigning: true }),
  });
  try {
    if (commit !== undefined) {
      report(step);
      const request = { sessionId, idempotencyKey: `${key}-commit`, body: { ...commit, ...skipped() } };
      outcome = { committed: (await rest.sessionCommits.create(request, options)).body };
    }
    if (way === "commit" || outcome.committed?.expectedTree !== undefined) return outcome;
    step = way;
    report(step);
    const request = { sessionId, idempotencyKey: `${key}-send` };
    const body = { commit: outcome.committed?.commit ?? plan.head, ...skipped(), ...(replaces !== undefined && { replaces }) };
    if (way !== "push" && way !== "pull_request")
      return { ...outcome, sent: (await rest.sessionCommits.deliver({ ...request, body: { ...body, how: way } }, options)).body };
    if (login !== undefined) await rest.repositories.update({ repositoryId: login.repositoryId, body: { ownLogin: login.ownLogin } });
    if (proposal === undefined) {
      const push = { ...request, body: { ...body, pushBack: plan.pushBack ?? false } };
      return { ...outcome, sent: (await rest.sessionPullRequests.push(push, options)).body };
    }
    const { body: pullRequest } = await rest.sessionPullRequests.propose({ ...request, body: { ...body, ...proposal } }, options);
    return { ...outcome, sent: { branch: pullRequest.head }, pullRequest };
  } catch (error) {
    return { ...outcome, failure: { step, error: error as Error } };
  }
}

/** An action that solves a failure. A way delivers the work differently, and `retry` repeats the steps that are left. */
export type Remedy =
  | Exclude<Way, "commit" | "pull_request">
  | "retry"
  | "askAgent"
  | "skipHooks"
  | "skipSigning"
  | "replace"
  | "rename"
  | "update"
  | "review"
  | "stopTurn"
  | "unarchive"
  | "token"
  | "patch";

/** Remedies by the path of a detail. They take precedence over those of the code. */
const BY_DETAIL: Readonly<Record<string, readonly Remedy[]>> = {
  "/body/skipHooks": ["askAgent", "retry", "skipHooks"],
  "/body/skipSigning": ["retry", "skipSigning"],
  "/body/replaces": ["update", "replace"],
  "/body/freeBranch": ["rename"],
  "/body/ownLogin": ["retry", "push"],
  "/body/connection": ["retry", "merge", "patch"],
  "/body/login": ["token", "retry", "merge"],
  "/body/serverRules": ["askAgent", "retry", "merge"],
  "/body/how": ["retry", "apply", "branch"],
};

const BY_CODE: Readonly<Record<string, readonly Remedy[]>> = {
  TURN_IN_PROGRESS: ["stopTurn", "retry"],
  SESSION_ARCHIVED: ["unarchive"],
  FORBIDDEN: ["patch", "retry"],
  INTEGRATION_NOT_CONNECTED: ["token", "retry", "push"],
  INTEGRATION_REFUSED: ["token", "retry", "push"],
  INTEGRATION_UNAVAILABLE: ["retry", "push", "merge"],
};

/** Returns the actions that solve a failure, the most useful one first. Pure. @param ways those that are possible */
export function remediesFor({ step, error }: NonNullable<Outcome["failure"]>, ways: readonly Way[]): Remedy[] {
  const {
    code = "",
    details = [],
    retryAfterMs,
  } = error as { code?: string; details?: readonly { path: string }[]; retryAfterMs?: number };
  // Another commit is running, which cannot be stopped.
  if (code === "TURN_IN_PROGRESS" && retryAfterMs !== undefined) return ["retry"];
  const paths = details.map(({ path }) => path);
  const remedies = paths.map((path) => BY_DETAIL[path]).find(Boolean) ?? BY_CODE[code] ?? remediesOfStep(step, code, paths);
  return remedies.filter((remedy) => !isWay(remedy) || (remedy !== step && ways.includes(remedy)));
}

function remediesOfStep(step: Way, code: string, paths: readonly string[]): readonly Remedy[] {
  if (code !== "CONFLICT" && code !== "INVALID_STATE" && code !== "NOT_FOUND") return ["retry"];
  if (step === "commit") return code === "CONFLICT" ? ["review", "retry"] : ["askAgent", "retry"];
  if (paths.includes("/body/commit")) return code === "CONFLICT" ? ["update", "branch", "merge"] : ["review", "retry"];
  if (step !== "push" && step !== "pull_request") return ["retry", "branch", "merge", "patch"];
  return code === "NOT_FOUND" ? ["token", "retry", "push"] : ["retry", "askAgent", "token", "merge"];
}
