import type { SqlValue, Statement } from "../../../core/storage/requests.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import type { IncomingMessage } from "./channel.ts";

/** A thread that belongs to a session. */
export interface Conversation {
  readonly thread: string;
  readonly sessionId: string;
  /** The thread shows everything up to this event. */
  readonly shownSeq: number;
}

/**
 * Values of the column `is_direct`, by who can read a thread: everybody, one person, or some people. A `public` thread is checked again
 * whenever it is used. A `private` one stays so, and people decide who sees its session.
 */
const KINDS = { public: 0, direct: 1, private: 2 } as const;
export type ThreadKind = keyof typeof KINDS;

/** State of the delivery of a conversation's work, as of `shownSeq`. */
export interface DeliveryState {
  /** Member who has sent the last prompt. */
  readonly userId?: string;
  /** Last commit that the gateway has delivered. */
  readonly commit?: string;
  /** Last pull request that the thread links to. */
  readonly url?: string;
}

/** Key of the row of `conversation_posts` that has the `DeliveryState` in place of an ID. The keys of posts contain a slash. */
const DELIVERY = "delivery";
const WRITE_POST = `INSERT INTO conversation_posts (session_id, key, post_id)
  SELECT session_id, ?, ? FROM conversations WHERE session_id = ?
  ON CONFLICT (session_id, key) DO UPDATE SET post_id = excluded.post_id`;
/** Time for which messages are remembered after they were handled, in ms. Services deliver them again for some hours. */
const REMEMBERED_MS = 30 * 24 * 60 * 60 * 1000;
const SELECT = 'SELECT thread, session_id AS "sessionId", shown_seq AS "shownSeq" FROM conversations';
/** Condition for a thread of the bot and one person. Earlier versions did not set `is_direct`; the ID of such a Slack channel starts with D. */
const IS_DIRECT = `(is_direct = ${KINDS.direct} OR (integration = 'slack' AND substr(thread, 1, 1) = 'D'))`;
const IS_PUBLIC = `(is_direct = ${KINDS.public} AND NOT ${IS_DIRECT})`;

/** Conversations of a tenant at one service, with the messages that are not handled and the posts that are not complete. */
export class ConversationStore {
  readonly #storage: Pick<Storage, "query" | "transact">;
  readonly #tenantId: string;
  readonly #integration: string;

  constructor(storage: Pick<Storage, "query" | "transact">, tenantId: string, integration: string) {
    this.#storage = storage;
    this.#tenantId = tenantId;
    this.#integration = integration;
  }

  async ofThread(thread: string): Promise<Conversation | null> {
    const [found] = await this.#query<Conversation>(`${SELECT} WHERE integration = ? AND thread = ?`, [this.#integration, thread]);
    return found ?? null;
  }

  /** Returns the member whose direct message has started a session; null if several people can read its thread. */
  async recipientOf(sessionId: string): Promise<string | null> {
    // @reads sessions: the creator is needed also if another gateway owns the session.
    const sql = `SELECT created_by AS id FROM conversations JOIN sessions ON sessions.id = session_id WHERE session_id = ? AND ${IS_DIRECT}`;
    const [recipient] = await this.#query<{ id: string }>(sql, [sessionId]);
    return recipient?.id ?? null;
  }

  /** Whether the thread of a session counts as public. */
  async isPublic(sessionId: string): Promise<boolean> {
    return (await publicThreadOf(this.#storage, this.#tenantId, sessionId)) !== null;
  }

  /** Lists the conversations in public threads whose IDs begin with a prefix. */
  publicWithPrefix(prefix: string): Promise<Conversation[]> {
    const sql = `${SELECT} WHERE integration = ? AND thread >= ? AND thread < ? AND ${IS_PUBLIC}`;
    return this.#query<Conversation>(sql, [this.#integration, prefix, `${prefix}~`]);
  }

  /** Lists the conversations whose sessions have events that the thread may not show yet. */
  behind(): Promise<Conversation[]> {
    // @reads sessions: compares two positions without loading every conversation.
    const sql = `${SELECT} JOIN sessions ON sessions.id = session_id WHERE integration = ? AND last_seq > shown_seq`;
    return this.#query<Conversation>(sql, [this.#integration]);
  }

  /** Returns the number of the newest entry of the tenant's journal. */
  async newestEntry(): Promise<number> {
    const [entry] = await this.#query<{ newest: number | null }>("SELECT max(sequence) AS newest FROM journal", []);
    return entry?.newest ?? 0;
  }

  /** Lists the conversations whose sessions some entries of the journal are about. */
  changed(after: number, until: number): Promise<Conversation[]> {
    // The concatenation keeps SQLite from reading all conversations of the integration.
    const subjects = "SELECT DISTINCT substr(subject, length('sessions/') + 1) FROM journal WHERE sequence > ? AND sequence <= ?";
    return this.#query<Conversation>(`${SELECT} WHERE integration || '' = ? AND session_id IN (${subjects})`, [
      this.#integration,
      after,
      until,
    ]);
  }

  /** Returns the statement that binds a thread to a new session. It fails if the thread has a session. */
  begin(thread: string, sessionId: string, kind: ThreadKind): Statement {
    const sql = "INSERT INTO conversations (integration, thread, session_id, is_direct) VALUES (?, ?, ?, ?)";
    return { sql, params: [this.#integration, thread, sessionId, KINDS[kind]] };
  }

  /** Records that a thread shows everything up to an event. */
  async shown(sessionId: string, seq: number, delivery: DeliveryState): Promise<void> {
    await this.#transact([
      { sql: "UPDATE conversations SET shown_seq = ? WHERE session_id = ?", params: [seq, sessionId] },
      { sql: "DELETE FROM conversation_posts WHERE session_id = ?", params: [sessionId] },
      { sql: WRITE_POST, params: [DELIVERY, JSON.stringify(delivery), sessionId] },
    ]);
  }

  async deliveryState(sessionId: string): Promise<DeliveryState> {
    return JSON.parse((await this.posts(sessionId)).get(DELIVERY) ?? "{}") as DeliveryState;
  }

  /** Returns the IDs of the posts that were sent since `shown`, by key. An ID is null if it is not known whether the post was sent. */
  async posts(sessionId: string): Promise<Map<string, string | null>> {
    const sql = "SELECT key, post_id AS id FROM conversation_posts WHERE session_id = ?";
    return new Map((await this.#query<{ key: string; id: string | null }>(sql, [sessionId])).map(({ key, id }) => [key, id]));
  }

  /** Records a post: without ID before it is sent, with its ID afterwards. Does nothing if the session was deleted. */
  async writePost(sessionId: string, key: string, id: string | null): Promise<void> {
    await this.#transact([{ sql: WRITE_POST, params: [key, id, sessionId] }]);
  }

  /** Stores messages until they are handled. Returns those that have not been received before. */
  async receive(messages: readonly IncomingMessage[], now: number): Promise<IncomingMessage[]> {
    const sql = "INSERT OR IGNORE INTO conversation_messages (integration, id, body, received_at) VALUES (?, ?, ?, ?)";
    const add = (id: string, body: string | null): Statement => ({ sql, params: [this.#integration, id, body, now] });
    const added = await this.#transact([
      ...messages.map((message) => add(message.id, JSON.stringify(message))),
      ...messages.flatMap(({ covers = [] }) => covers.map((id) => add(id, null))),
      { sql: "DELETE FROM conversation_messages WHERE body IS NULL AND received_at < ?", params: [now - REMEMBERED_MS] },
    ]);
    return messages.filter((_message, index) => added[index] === 1);
  }

  /** Records that a message is handled. */
  async handled(id: string): Promise<void> {
    const sql = "UPDATE conversation_messages SET body = NULL WHERE integration = ? AND id = ?";
    await this.#transact([{ sql, params: [this.#integration, id] }]);
  }

  /** Lists the messages that are not handled, in the order in which they were received. */
  async unhandled(): Promise<IncomingMessage[]> {
    const sql = "SELECT body FROM conversation_messages WHERE integration = ? AND body IS NOT NULL ORDER BY received_at, id";
    return (await this.#query<{ body: string }>(sql, [this.#integration])).map(({ body }) => JSON.parse(body) as IncomingMessage);
  }

  /** Returns the time up to which the service was asked for changes, in Unix milliseconds; null if it never was. */
  async askedUntil(): Promise<number | null> {
    const sql = "SELECT asked_until AS time FROM conversation_sources WHERE integration = ?";
    const [source] = await this.#query<{ time: number }>(sql, [this.#integration]);
    return source?.time ?? null;
  }

  async writeAskedUntil(time: number): Promise<void> {
    const sql = `INSERT INTO conversation_sources (integration, asked_until) VALUES (?, ?)
      ON CONFLICT (integration) DO UPDATE SET asked_until = excluded.asked_until`;
    await this.#transact([{ sql, params: [this.#integration, time] }]);
  }

  #query<Row>(sql: string, params: readonly SqlValue[]): Promise<Row[]> {
    return this.#storage.query<Row>({ kind: "registry", tenantId: this.#tenantId }, sql, params);
  }

  #transact(statements: readonly Statement[]): Promise<number[]> {
    return this.#storage.transact({ kind: "registry", tenantId: this.#tenantId }, statements);
  }
}

/** Returns the thread that shows a session, if it counts as public; otherwise null. */
export async function publicThreadOf(
  storage: Pick<Storage, "query">,
  tenantId: string,
  sessionId: string,
): Promise<{ readonly integration: string; readonly thread: string } | null> {
  const sql = `SELECT integration, thread FROM conversations WHERE session_id = ? AND ${IS_PUBLIC}`;
  const [found] = await storage.query<{ integration: string; thread: string }>({ kind: "registry", tenantId }, sql, [sessionId]);
  return found ?? null;
}

/** Returns the statement that records that the public thread of a session has become private. */
export function markPrivate(sessionId: string): Statement {
  return { sql: `UPDATE conversations SET is_direct = ${KINDS.private} WHERE session_id = ?`, params: [sessionId] };
}
