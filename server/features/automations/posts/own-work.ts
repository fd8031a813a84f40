import type { Storage } from "../../../core/storage/storage.ts";
import { textAt } from "../../../core/util/objects.ts";
import { reportedPush, webhookSubject } from "../../../repositories/hosts/github/webhook-body.ts";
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

// @reads landings, sessions: the pull request of a run's landing is its work too.
const LANDER = `
  SELECT automation_id AS "automationId", ancestors FROM landings INDEXED BY landings_open CROSS JOIN automation_runs
  WHERE queue IS NOT NULL AND automation_runs.session_id = landings.session_id
    AND (SELECT 'refs/heads/' || (pull_request ->> 'head') FROM sessions WHERE sessions.id = landings.session_id) = ? LIMIT 1`;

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

/**
 * Returns the run whose agent or landing has made the push that a webhook is about; null for all other requests. What a person lets the agent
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
  const push = reportedPush(body);
  if (push === null) return null;
  const { ref, commit } = push;
  const params = [commit, ref, now - PUSH_ECHO_MS, commit === null ? ref : null];
  const [run] = await storage.query<Pusher>({ kind: "registry", tenantId }, PUSHER, params);
  return run ?? (await storage.query<Pusher>({ kind: "registry", tenantId }, LANDER, [ref]))[0] ?? null;
}
