import type { Storage } from "../../../core/storage/storage.ts";
import { textAt } from "../../../core/util/objects.ts";
import { reportedPush, webhookSubject } from "../../../repositories/hosts/github/webhook-body.ts";
import { hasEnded, type StoredLanding } from "../../../repositories/landings/stored-landing.ts";
import type { StoredPost } from "./stored-post.ts";
import { parseMarker } from "./stored-post.ts";

/** Time after a request of the gateway in which a label or a push counts as its effect, in ms. */
const POST_ECHO_MS = 10 * 60_000;
/** Actions by which GitHub reports a new text. After others, such as `closed`, a person has acted on a post. */
const NEW_TEXT: readonly string[] = ["created", "submitted", "opened"];

/** Time after a push in which a webhook that names its ref, but no commit, counts as its effect, in ms. */
const PUSH_ECHO_MS = 10 * 60_000;

// @reads session_pushes: they are the work of the runs that had these sessions at the time. The table has only the prefix of a long ref.
const PUSHER = `
  WITH pushes AS (
    SELECT session_id, pushed_at FROM session_pushes WHERE commit_id = ? AND ref = coalesce(substr(?, 1, 600), ref)
    UNION ALL SELECT session_id, pushed_at FROM session_pushes WHERE pushed_at > ? AND ref = substr(?, 1, 600))
  SELECT automation_id AS "automationId", ancestors FROM automation_runs WHERE number = (SELECT max(number) FROM (
    SELECT number FROM pushes CROSS JOIN automation_runs
    WHERE automation_runs.session_id = pushes.session_id AND pushed_at BETWEEN started_at AND coalesce(ended_at, pushed_at)
    UNION ALL SELECT number FROM pushes CROSS JOIN automation_steps JOIN automation_runs ON automation_runs.id = run_id
    WHERE automation_steps.session_id = pushes.session_id
      AND pushed_at BETWEEN automation_runs.started_at AND coalesce(automation_runs.ended_at, pushed_at)) AS runs)`;

// @reads landings, sessions: the pull request and the merge of a run's landing are its work too.
const RECENT_LANDINGS = `
  SELECT automation_id AS "automationId", ancestors, document,
    (SELECT pull_request ->> 'head' FROM sessions WHERE sessions.id = landings.session_id) AS branch
  FROM (SELECT number FROM landings INDEXED BY landings_open WHERE queue IS NOT NULL
    UNION SELECT number FROM landings
      WHERE number BETWEEN (SELECT max(number) - 100 FROM landings) AND (SELECT max(number) FROM landings)) AS recent
  CROSS JOIN landings CROSS JOIN automation_runs WHERE landings.number = recent.number AND automation_runs.session_id = landings.session_id`;

type Posted = Readonly<Record<"automationId" | "ancestors" | "github", string>>;
type PostTest = (post: StoredPost) => boolean;

const POST_OF_RUN = 'SELECT automation_id AS "automationId", ancestors, github FROM automation_runs WHERE id = ? AND github IS NOT NULL';
const RECENT_POSTS = `
  SELECT automation_id AS "automationId", ancestors, github FROM automation_runs WHERE github IS NOT NULL ORDER BY ended_at DESC LIMIT 500`;

/**
 * Returns the run whose comment, review, label, push or pull request a webhook of GitHub reports; null for all other requests. The sender does
 * not distinguish them: the account of a token also belongs to a person.
 *
 * @param body the parsed body of the webhook
 * @param now Unix milliseconds
 */
export async function findPostingRun(
  storage: Pick<Storage, "query">,
  tenantId: string,
  body: unknown,
  now: number,
): Promise<Posted | null> {
  const registry = { kind: "registry", tenantId } as const;
  const find = (runs: readonly Posted[], isOwn: PostTest) => runs.find(({ github }) => isOwn(JSON.parse(github) as StoredPost)) ?? null;
  const action = textAt(body, "action");
  const item = NEW_TEXT.includes(action) ? ["comment", "review", "pull_request"].find((name) => textAt(body, name) !== "") : undefined;
  const poster = item === undefined ? null : parseMarker(textAt(body, `${item}.body`));
  if (poster !== null) {
    // Anybody can copy a marker. But the webhook may be faster than the response with the URL.
    const page = textAt(body, `${item}.html_url`);
    return find(await storage.query<Posted>(registry, POST_OF_RUN, [poster.runId]), ({ url = page }) => url === page);
  }
  const isOwn = echoTest(body, action, ({ sentAt = 0 }) => now - sentAt < POST_ECHO_MS);
  return isOwn === null ? null : find(await storage.query<Posted>(registry, RECENT_POSTS, []), isOwn);
}

/** Returns the test whether a post has added the label, or pushed the commit, of a webhook; null if it reports neither. */
function echoTest(body: unknown, action: string, isRecent: PostTest): PostTest | null {
  const push = reportedPush(body);
  if (push !== null) return (post) => post.commit === push.commit && (push.isCheck || isRecent(post));
  if (action !== "labeled") return null;
  const subject = webhookSubject(body);
  const name = textAt(body, "label.name").toLowerCase();
  return (post) =>
    isRecent(post) &&
    post.repository?.toLowerCase() === subject.repository?.toLowerCase() &&
    post.number === subject.number &&
    (post.labels ?? []).some((label) => label.toLowerCase() === name);
}

type Pusher = Readonly<Record<"automationId" | "ancestors", string>>;
type Lander = Pusher & { readonly document: string; readonly branch: string | null };

/**
 * Returns the run whose agent or landing has made the push or merge that a webhook is about; null for all other requests. What a person lets the agent
 * push after the run, or merges into another branch, is not the run's work.
 *
 * @param now Unix milliseconds
 */
export async function findPushingRun(
  storage: Pick<Storage, "query">,
  tenantId: string,
  body: unknown,
  now: number,
): Promise<Pusher | null> {
  const [push, registry] = [reportedPush(body), { kind: "registry", tenantId } as const];
  if (push === null && !["opened", "closed"].includes(textAt(body, "action"))) return null;
  const params = push && [push.commit, push.ref, now - PUSH_ECHO_MS, push.commit === null ? push.ref : null];
  const [run] = params === null ? [] : await storage.query<Pusher>(registry, PUSHER, params);
  return run ?? (await storage.query<Lander>(registry, RECENT_LANDINGS, [])).find((lander) => isOfLanding(body, lander)) ?? null;
}

function isOfLanding(body: unknown, { document, branch }: Lander): boolean {
  const { phase, work, commit, candidate, isSent } = JSON.parse(document) as StoredLanding;
  const push = reportedPush(body);
  if (push === null) {
    const isOwnAction = textAt(body, "action") === "opened" || isSent || phase === "landed";
    return isOwnAction && textAt(body, "pull_request.head.sha") === work.head;
  }
  // The webhook about the merge may be faster than the response with its commit.
  if (push.commit === commit || (isSent && textAt(body, "head_commit.tree_id") === candidate?.tree)) return true;
  return !hasEnded(phase) && branch !== null && push.ref === `refs/heads/${branch}`;
}
