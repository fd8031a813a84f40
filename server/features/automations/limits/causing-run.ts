import type { NotificationKind } from "../../../../generated/gateway/types.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { isRecord } from "../../../core/util/objects.ts";
import { notificationReason } from "../../notifications/channels/message.ts";
import { findPostingRun, findPushingRun } from "../posts/own-work.ts";

/** Fields in which chats send the text of a message. */
const TEXT_FIELDS = ["text", "content", "body", "message", "msg"] as const;
/** Fields in which chats wrap a message. Those with a quoted or an earlier message are not among them. */
const WRAPPERS = ["event", "message", "data", "post", "payload", "content"] as const;
/** Kinds of the notifications about runs. */
const RUN_NOTIFICATION_KINDS = ["report", "automationFailed", "approval"] as const;
/** Longest text that can be a notification. */
const MAX_ECHO_LENGTH = 50_000;
/** Length from which a text may have been shortened for a chat, and that of the note which then ends it. */
const SHORTENED = { from: 500, note: 100 } as const;

/** The run whose work an entry of the journal or a request reports. */
export interface CausingRun {
  readonly automationId: string;
  /** See `StoredRun`; as JSON. */
  readonly ancestors: string;
}

/** Fields of a journal entry that point to its cause. */
export interface Clues {
  readonly type?: unknown;
  readonly subject: string;
  readonly data: unknown;
  readonly correlationId?: string | null;
}

type Reader = Pick<Storage, "query">;

/** Maximum number of runs that cause each other. */
const MAX_CHAIN_LENGTH = 3;
/** Time within which a notification is recognized when it returns, in ms. Its delivery is tried for about a day. */
const ECHO_MS = 2 * 86_400_000;

/** The latest run that an entry names: itself, or by a session, a notification or a job. */
// @reads inbox_items, jobs: one query follows all references, because it runs for each entry.
const OF_ENTRY = `
  SELECT automation_id AS "automationId", ancestors FROM automation_runs WHERE number = (SELECT max(number) FROM (
    SELECT number FROM automation_runs WHERE id IN (?, ?, ?,
      (SELECT run_id FROM inbox_items WHERE id = (SELECT coalesce(?, (SELECT input ->> 'itemId' FROM jobs WHERE id = ?)))),
      (SELECT input ->> 'runId' FROM jobs WHERE id = ?))
    UNION ALL SELECT max(number) FROM automation_runs WHERE session_id = ?
    UNION ALL SELECT number FROM automation_steps JOIN automation_runs ON automation_runs.id = run_id
    WHERE automation_steps.session_id = ?) AS runs)`;

// @reads inbox_items: they have the texts that were sent about runs.
const NOTIFICATIONS = `
  SELECT kind, title, text, automation_id AS "automationId", ancestors FROM inbox_items JOIN automation_runs ON automation_runs.id = run_id
  WHERE created_at > ? ORDER BY created_at DESC LIMIT 200`;

/** Returns the `ancestors` of a new run of an automation; null if it would be among them, or if the chain is too long. Pure. */
export function chainAfter(cause: CausingRun | null, automationId: string): string[] | null {
  const chain = cause === null ? [] : [...(JSON.parse(cause.ancestors) as string[]), cause.automationId];
  return chain.includes(automationId) || chain.length >= MAX_CHAIN_LENGTH ? null : chain;
}

/** Returns the run that has caused an entry of the journal; null if there is none. */
export async function causeOfEntry(
  storage: Reader,
  tenantId: string,
  { type, subject, data, correlationId }: Clues,
): Promise<CausingRun | null> {
  const [kind, id = ""] = subject.split("/");
  const idOf = (wanted: string) => (kind === wanted ? id : null);
  const field = (name: string) => (isRecord(data) && typeof data[name] === "string" ? data[name] : null);
  // It is a person who reads a notification.
  const itemId = type === "notification.read" ? null : field("itemId");
  const [jobId, sessionId] = [idOf("jobs"), idOf("sessions")];
  const params = [field("runId"), correlationId ?? null, idOf("automation-runs"), itemId, jobId, jobId, sessionId, sessionId];
  const [run] = await storage.query<CausingRun>({ kind: "registry", tenantId }, OF_ENTRY, params);
  return run ?? null;
}

/** Returns the run whose work is reported in the body of a request; null if there is none. @param now Unix milliseconds */
export async function causeOfRequest(storage: Reader, tenantId: string, body: unknown, now: number): Promise<CausingRun | null> {
  if (!isRecord(body)) return null;
  // The gateway's own webhooks send entries of the journal, and notifications.
  const { subject, data } = body;
  if (typeof subject === "string" && ("specversion" in body || "itemId" in body)) {
    const run = await causeOfEntry(storage, tenantId, { type: body["type"], subject, data });
    if (run !== null) return run;
  }
  const poster = (await findPostingRun(storage, tenantId, body, now)) ?? (await findPushingRun(storage, tenantId, body, now));
  if (poster !== null) return poster;
  const texts = chatTexts(body);
  if (texts.length === 0) return null;
  const sent = await storage.query<CausingRun & Parameters<typeof isEcho>[1]>({ kind: "registry", tenantId }, NOTIFICATIONS, [
    now - ECHO_MS,
  ]);
  return sent.find((notification) => isEcho(texts, notification)) ?? null;
}

/** Returns the texts of the chat message in a request that begin like a notification about a run, without markup. Pure. */
function chatTexts(body: Readonly<Record<string, unknown>>): string[] {
  const wrapped = (outer: Readonly<Record<string, unknown>>) => WRAPPERS.map((name) => outer[name]).filter(isRecord);
  return [body, ...wrapped(body), ...wrapped(body).flatMap(wrapped)]
    .flatMap((message) => TEXT_FIELDS.map((name) => message[name]))
    .flatMap((text) => (typeof text === "string" && text.length <= MAX_ECHO_LENGTH ? [lettersAndDigits(text)] : []))
    .filter((text) => RUN_NOTIFICATION_KINDS.some((kind) => text.startsWith(lettersAndDigits(notificationReason(kind)))));
}

/** Whether one of the `chatTexts` is a notification and nothing more. A person who quotes it adds their own words. Pure. */
function isEcho(texts: readonly string[], { kind, title, text }: { kind: NotificationKind; title: string; text: string }): boolean {
  const sent = lettersAndDigits(`${notificationReason(kind)}: ${title}\n${text}`);
  const isShortened = (one: string) =>
    one.length >= SHORTENED.from && one.length < sent.length && sent.startsWith(one.slice(0, -SHORTENED.note));
  return texts.some((one) => one === sent || isShortened(one));
}

/** Returns the letters and digits of a text. Chats rewrite links, entities, emoji and markup. */
function lettersAndDigits(text: string): string {
  return text.replace(/https?:\/\/\S+|&#?\w{1,8};|:[a-z0-9_+-]{1,40}:/g, "").replace(/[^\p{L}\p{N}]/gu, "");
}
