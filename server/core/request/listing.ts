import { hash } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Logger } from "../observability/logger.ts";
import type { Storage } from "../storage/storage.ts";
import { CURSOR_SEPARATOR, decodeCursor, encodeCursor } from "./paging.ts";

/** The services that a `Listing` needs. */
export interface ListingContext {
  readonly storage: Pick<Storage, "query" | "transact">;
  readonly now: () => number;
  readonly logger: Pick<Logger, "warn">;
}

// @reads idempotent_requests: the keys of a page are a short-lived answer, too. They have no user, and `fingerprint` names the page before.
const READ = `WITH RECURSIVE pages AS (
    SELECT key AS name FROM idempotent_requests WHERE user_id = '' AND key = ?
    UNION ALL SELECT (SELECT fingerprint FROM idempotent_requests WHERE user_id = '' AND key = name) FROM pages WHERE name <> '')
  SELECT name, coalesce((SELECT body FROM idempotent_requests WHERE user_id = '' AND key = name), '[]') AS body FROM pages`;
const IS_FRESH = "SELECT 1 FROM idempotent_requests WHERE user_id = '' AND key = ? AND created_at > ?";
// @writes idempotent_requests: stores pages, and lets them expire in a tenant that sends no `Idempotency-Key`.
const EXPIRE = "DELETE FROM idempotent_requests WHERE created_at < ?";
const STORE = `INSERT INTO idempotent_requests (user_id, key, fingerprint, body, created_at) VALUES ('', ?, ?, ?, ?)
  ON CONFLICT (user_id, key) DO UPDATE SET created_at = excluded.created_at`;
/** Time for which a stored page is not written again, in ms. */
const FRESH_MS = 3_600_000;

/**
 * One request of a walk through a list whose order changes. A position does not show which of the items that have moved were returned, so
 * the keys of each page are stored in the tenant's registry, where every gateway finds them. A page is named by a hash of its keys and of
 * the page before. A cursor can therefore be used again, and polling a list writes only when its page has other items.
 */
export class Listing {
  /** The list's own part of the cursor; undefined for the first page. */
  readonly position: string | undefined;
  /** Unix milliseconds after which an item is newer than the listing, as given to `cursorAfter` for the first page. */
  readonly start: number;
  readonly #context: ListingContext;
  readonly #registry: { readonly kind: "registry"; readonly tenantId: string };
  /** Name of the previous page; empty if there is none, or the cursor is of a version that stored none. */
  readonly #previous: string;

  /** @throws GatewayError INVALID_MESSAGE for an invalid cursor */
  constructor(context: ListingContext, tenantId: string, cursor: string | undefined) {
    const [position, trail] = cursor?.split(CURSOR_SEPARATOR) ?? [];
    [this.start, this.#previous] = trail === undefined ? [0, ""] : decodeCursor<[number, string]>(trail, ["number", "string"]);
    this.position = position;
    this.#context = context;
    this.#registry = { kind: "registry", tenantId };
  }

  /** Returns the keys of the items of all earlier pages. Null if some are not stored, or there is no such page: then use the position. */
  async returned(): Promise<string[] | null> {
    if (this.#previous === "") return null;
    const pages = await this.#context.storage.query<{ name: string | null; body: string }>(this.#registry, READ, [this.#previous]);
    // The first page has an empty name before it.
    return pages.some(({ name }) => name === "") ? pages.flatMap(({ body }) => JSON.parse(body) as string[]) : null;
  }

  /** Stores the keys of this page, and returns the cursor of the next. A failure is only logged, so that lists work on a full disk. */
  async cursorAfter(position: readonly (string | number)[], keys: readonly string[], start: number): Promise<string> {
    if (this.position !== undefined && this.#previous === "") return encodeCursor(position);
    const { storage, now, logger } = this.#context;
    const body = JSON.stringify(keys.toSorted());
    const name = hash("sha256", this.#previous + body, "base64url");
    if ((await storage.query(this.#registry, IS_FRESH, [name, now() - FRESH_MS])).length === 0) {
      await storage
        .transact(this.#registry, [
          { sql: EXPIRE, params: [now() - LIMITS.idempotencyTime] },
          { sql: STORE, params: [name, this.#previous, body, now()] },
        ])
        .catch((error: unknown) => logger.warn({ tenantId: this.#registry.tenantId, error }, "storing a page of a list failed"));
    }
    const trail = [this.position === undefined ? Math.max(0, start) : this.start, name];
    return encodeCursor(position) + CURSOR_SEPARATOR + encodeCursor(trail);
  }
}
