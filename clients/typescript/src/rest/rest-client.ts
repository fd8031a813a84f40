import { EVENT_STREAM_ROUTES, RestResources } from "../generated/rest-resources.ts";
import type { UploadedFile } from "../generated/types.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import { type ActivityItem, followActivity, followEvents, type StreamItem } from "./event-stream.ts";
import { type AuditItem, type FollowAuditInput, type FollowJournalInput, followEntries, type JournalItem } from "./journal-stream.ts";
import type { RequestOptions } from "./rest-caller.ts";
import { type RestOptions, RestTransport } from "./rest-transport.ts";
import { type UploadOptions, type UploadSource, uploadFile } from "./upload-file.ts";

/**
 * A client of the gateway's REST API, with a method for each endpoint.
 *
 * If the response to a request is lost, the client repeats a GET, and a change with an `Idempotency-Key`, which the gateway executes
 * only once. A change that takes no key fails with a ConnectionLostError, as whether it took effect is unknown.
 */
export class RestClient extends RestResources {
  readonly #transport: RestTransport;

  /** @throws TypeError if `url` is invalid */
  constructor(options: RestOptions) {
    const transport = new RestTransport(options);
    super(transport);
    this.#transport = transport;
  }

  /**
   * Uploads a file. A large one is sent in parts, and continues after lost connections and restarts of the gateway.
   *
   * @throws RestError FILE_TOO_LARGE, QUOTA_EXCEEDED, FORBIDDEN; the last temporary error after `patienceMs`; the signal's reason
   */
  uploadFile(source: UploadSource, options: UploadOptions = {}): Promise<UploadedFile> {
    return uploadFile(this, this.#transport.delays, source, options);
  }

  /**
   * Follows a session over server-sent events. Yields all events after the cursor; without a cursor, only new events. Each event is
   * yielded exactly once and in order, including across reconnects, which each start with a snapshot. The loop ends when the
   * session is deleted.
   *
   * @throws RestError SESSION_NOT_FOUND, FORBIDDEN; GatewayError if the log cannot be read; the signal's reason
   */
  follow(sessionId: string, cursor: Partial<Cursor> = {}, options: RequestOptions = {}): AsyncGenerator<StreamItem, void, void> {
    return followEvents(this.#transport, EVENT_STREAM_ROUTES.sessionsEvents, sessionId, cursor, options);
  }

  /**
   * Follows the activity of all sessions over server-sent events: first the sessions at work, those that wait for an answer before the
   * others, then the `recent` most recently updated ones and `activity_synced`, then every change. Repeats this after each reconnect.
   *
   * @throws RestError FORBIDDEN; the signal's reason
   */
  followActivity(input: { readonly recent?: number } = {}, options: RequestOptions = {}): AsyncGenerator<ActivityItem, void, void> {
    return followActivity(this.#transport, EVENT_STREAM_ROUTES.activityList, input, options);
  }

  /**
   * Follows the journal of the tenant over server-sent events. Yields each entry after `after` exactly once and in order, including across
   * reconnects, until the loop is left or the signal aborts it.
   *
   * @throws RestError COMPACTED if entries after `after` were removed, or if the journal was restored from a backup; FORBIDDEN; the signal's
   * reason
   */
  followJournal(input: FollowJournalInput = {}, options: RequestOptions = {}): AsyncGenerator<JournalItem, void, void> {
    return followEntries(this.#transport, EVENT_STREAM_ROUTES.journalList, input, options);
  }

  /** Follows the audit, as `followJournal` the journal: changes with the state before and after, and rejected requests. */
  followAudit(input: FollowAuditInput = {}, options: RequestOptions = {}): AsyncGenerator<AuditItem, void, void> {
    return followEntries(this.#transport, EVENT_STREAM_ROUTES.auditList, input, options);
  }
}
