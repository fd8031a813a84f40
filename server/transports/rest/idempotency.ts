import { hash, randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { GatewayError, type GatewayErrorData, outcomeUnknown } from "../../core/request/gateway-error.ts";
import { type Membership, OperatorAccess } from "../../core/request/membership.ts";
import type { DatabaseName } from "../../core/storage/sqlite/database-pool.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { CHANGE_SEQ, responseStatement, type StoredResponse } from "../../core/storage/stored-response.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import type { Answer } from "./http-reply.ts";

/**
 * Suggested delay before a request is repeated whose key another gateway holds, in ms. That one may have crashed: the two retries that an
 * SDK has left must outlast the default `TAKEOVER_TIME`.
 */
const ELSEWHERE_RETRY_MS = 4000;
/** The same for a key that this gateway holds. */
const RETRY_MS = 500;

/** A request with an `Idempotency-Key`. */
export interface IdempotentRequest {
  readonly membership: Membership;
  readonly key: string;
  /** Unix milliseconds. */
  begunAt: number;
  /** Response that the handler returns after it has stored it with its change, or what may be stored of it. */
  stored: Answer | undefined;
  /** Whether the session of the request still has a change of its files. See `SessionWorkspace.confirmChange`. */
  readonly confirmChange: ((seq: number) => Promise<boolean>) | undefined;
  /** Whether it fails with `OUTCOME_UNKNOWN`, instead of running again, if a kill has interrupted the first request. */
  readonly isAtMostOnce?: boolean;
}

interface StoredRow {
  fingerprint: string;
  status: number | null;
  /** Headers of the response. While there is none, the ID of the gateway that handles the request; null if it is alone. */
  headers: string | null;
  /** Body of the response. While there is none, the ID of the resource that the request creates. */
  body: string | null;
  created_at: number;
}

/** Replays the stored response when a request is repeated with the same `Idempotency-Key`. */
export class Idempotency {
  readonly #storage: Storage;
  readonly #gateways: Pick<Gateways, "id" | "isGone">;
  readonly #now: () => number;
  readonly #logger: Logger;
  /** Keys of the requests that are being handled here. Other unfinished ones are being handled by another gateway, or were interrupted by a kill. */
  readonly #running = new Set<string>();
  readonly #claims = new SerialQueue();

  /** @param logger for keys that could not be stored or released */
  constructor(storage: Storage, gateways: Pick<Gateways, "id" | "isGone">, now: () => number, logger: Logger) {
    this.#storage = storage;
    this.#gateways = gateways;
    this.#now = now;
    this.#logger = logger;
  }

  /** Returns the request of a user with a key. */
  request(membership: Membership, key: string, confirmChange?: IdempotentRequest["confirmChange"]): IdempotentRequest {
    return { membership, key, begunAt: this.#now(), stored: undefined, confirmChange };
  }

  /**
   * Returns the response of a request as it is stored. In the transaction of the change, it prevents that the change is made again if the
   * gateway is killed before it responds.
   *
   * @param sent the response that the client gets, if it has secrets that must not be stored
   */
  responseFor(request: IdempotentRequest, answer: Answer, sent = answer): StoredResponse {
    request.stored = sent;
    const { membership, key, begunAt } = request;
    return { ...answer, userId: membership.userId, key, begunAt };
  }

  /** Stores the ID of the resource that a request creates. Returns the one from before if the gateway was killed meanwhile. */
  async resourceId({ membership, key }: IdempotentRequest): Promise<string> {
    const { userId } = membership;
    const id = randomUUID();
    const sql = "UPDATE idempotent_requests SET body = ? WHERE user_id = ? AND key = ? AND status IS NULL AND body IS NULL";
    const [isNew] = await this.#storage.transact(databaseOf(membership), [{ sql, params: [id, userId, key] }]);
    return isNew === 1 ? id : ((await this.#read(membership, key))?.body ?? id);
  }

  /**
   * Runs a request once for each key of a user. Stores its answer, unless `run` has done so with `responseFor`.
   *
   * @param content method, path and body, which must be the same for each use of the key
   * @throws GatewayError CONFLICT if the key was used for another request, or while the first request is being handled
   */
  async once(request: IdempotentRequest, content: string, run: () => Promise<Answer>): Promise<{ answer: Answer; replayed: boolean }> {
    const name = JSON.stringify([databaseOf(request.membership), request.membership.userId, request.key]);
    const fingerprint = hash("sha256", content);
    const stored = await this.#claims.run(name, async () => {
      const answer = await this.#claim(request, fingerprint, this.#running.has(name));
      if (answer === null) this.#running.add(name);
      return answer;
    });
    if (stored !== null) return { answer: stored, replayed: true };
    try {
      return { answer: await this.#run(request, run), replayed: false };
    } finally {
      this.#running.delete(name);
    }
  }

  async #run(request: IdempotentRequest, run: () => Promise<Answer>): Promise<Answer> {
    const { membership, key } = request;
    let answer: Answer;
    try {
      answer = await run();
    } catch (error) {
      // A rejected request changed nothing and may be repeated.
      await this.#release(membership, key).catch((failure: unknown) => this.#failed(membership, failure));
      throw error;
    }
    if (!isDeepStrictEqual(answer, request.stored)) {
      // The request was carried out, so respond with success even if the response cannot be stored: an error would cause a retry.
      await this.#storage
        .transact(databaseOf(membership), [responseStatement(this.responseFor(request, answer))])
        .catch((failure: unknown) => this.#failed(membership, failure));
    }
    return answer;
  }

  #failed({ tenantId }: Membership, error: unknown): void {
    this.#logger.warn({ tenantId, error }, "failed to store or release an Idempotency-Key");
  }

  /** Claims a key, or returns its stored response. @param isRunning whether a request with this key is being handled */
  async #claim(request: IdempotentRequest, fingerprint: string, isRunning: boolean): Promise<Answer | null> {
    const { membership, key, begunAt } = request;
    const { tenantId, userId } = membership;
    const database = databaseOf(membership);
    const own = this.#gateways.id || null;
    const [, claimed] = await this.#storage.transact(database, [
      { sql: "DELETE FROM idempotent_requests WHERE created_at < ?", params: [begunAt - LIMITS.idempotencyTime] },
      {
        sql: "INSERT OR IGNORE INTO idempotent_requests (user_id, key, fingerprint, headers, created_at) VALUES (?, ?, ?, ?, ?)",
        params: [userId, key, fingerprint, own, begunAt],
      },
    ]);
    if (claimed === 1) return null;
    if (isRunning) throw new StillRunningError();
    let row = await this.#read(membership, key);
    if (row?.status === null) {
      // The response may still be in the journal.
      await this.#storage.applyWal({ tenantId });
      row = await this.#read(membership, key);
    }
    // Another gateway has released the key meanwhile.
    if (row === undefined) return this.#claim(request, fingerprint, false);
    if (row.status === null) {
      const handler = row.headers;
      if (handler !== null && handler !== own && !(await this.#gateways.isGone(handler)))
        throw new StillRunningError({ retryAfterMs: ELSEWHERE_RETRY_MS });
      if (request.isAtMostOnce) throw outcomeUnknown();
      // Only the same request creates the same resource.
      const sql = `UPDATE idempotent_requests SET body = CASE fingerprint WHEN ? THEN body END, fingerprint = ?, headers = ?, created_at = ?
                   WHERE user_id = ? AND key = ? AND status IS NULL AND headers IS NOT DISTINCT FROM ?`;
      const params = [fingerprint, fingerprint, own, begunAt, userId, key, handler];
      const [taken] = await this.#storage.transact(database, [{ sql, params }]);
      return taken === 1 ? null : this.#claim(request, fingerprint, false);
    }
    if (row.fingerprint !== fingerprint) throw keyReused();
    const { [CHANGE_SEQ]: seq, ...headers } = JSON.parse(row.headers ?? "{}") as Record<string, string>;
    if (seq === undefined || (await request.confirmChange?.(Number(seq))) !== false)
      return { status: row.status, headers, body: row.body ?? "" };
    // The effect of the first request is lost, so this one has to take effect.
    const sql = "DELETE FROM idempotent_requests WHERE user_id = ? AND key = ? AND created_at = ?";
    await this.#storage.transact(database, [{ sql, params: [userId, key, row.created_at] }]);
    return this.#claim(request, fingerprint, false);
  }

  async #read(membership: Membership, key: string): Promise<StoredRow | undefined> {
    const sql = "SELECT * FROM idempotent_requests WHERE user_id = ? AND key = ?";
    const [row] = await this.#storage.query<StoredRow & Record<string, never>>(databaseOf(membership), sql, [membership.userId, key]);
    return row;
  }

  async #release(membership: Membership, key: string): Promise<void> {
    await this.#storage.transact(databaseOf(membership), [
      { sql: "DELETE FROM idempotent_requests WHERE user_id = ? AND key = ? AND status IS NULL", params: [membership.userId, key] },
    ]);
  }
}

/** The first request with a key has not ended. */
export class StillRunningError extends GatewayError {
  constructor(data: GatewayErrorData = { retryAfterMs: RETRY_MS }) {
    super("CONFLICT", "The first request with this Idempotency-Key is still being handled.", data);
  }
}

/** Returns the error for a request whose key belongs to another one. */
export function keyReused(): GatewayError {
  return new GatewayError("CONFLICT", "This Idempotency-Key was used for another request.");
}

/** Returns the database with the keys of a caller. Requests of operators belong to no tenant. */
function databaseOf(membership: Membership): DatabaseName {
  return membership instanceof OperatorAccess ? { kind: "platform" } : { kind: "registry", tenantId: membership.tenantId };
}
