import type { Statement } from "./requests.ts";

/** The response to a request with an `Idempotency-Key`, which is stored with the change that the request makes. */
export interface StoredResponse {
  readonly userId: string;
  readonly key: string;
  /** Time at which the request began, in Unix milliseconds. A failed request may be repeated with its key. */
  readonly begunAt: number;
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Stored header of the response to a change of a session's files: the sequence number of that change. Clients do not get it. */
export const CHANGE_SEQ = "change-seq";

const STORE = "UPDATE idempotent_requests SET status = ?, headers = ?, body = ? WHERE user_id = ? AND key = ? AND created_at = ?";
const STORE_FIRST = `${STORE} AND status IS NULL`;

/** Returns the statement that stores a response in the registry of the tenant, in place of an earlier one. */
export function responseStatement({ userId, key, begunAt, status, headers, body }: StoredResponse): Statement {
  return { sql: STORE, params: [status, JSON.stringify(headers), body, userId, key, begunAt] };
}

/** Like `responseStatement`, for a response from the write-ahead log, which the registry may have already. */
export function loggedResponseStatement(response: StoredResponse): Statement {
  return { ...responseStatement(response), sql: STORE_FIRST };
}

/** Returns the response to store for the result of a request; null if the request has no key. */
export type ResponseFor<Result> = (result: Result) => StoredResponse | null;

/** For requests without a key. */
export const noResponse = (): null => null;

/** Returns the statement that removes the stored responses with a tenant's name and note. That of its purge has neither, and stays. */
export function deleteResponsesAbout(tenantId: string): Statement {
  return { sql: "DELETE FROM idempotent_requests WHERE status IN (200, 201) AND body ->> 'id' = ?", params: [tenantId] };
}
