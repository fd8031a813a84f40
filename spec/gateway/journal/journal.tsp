using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

@OpenAPI.tagMetadata("Journal", #{ description: "The record of everything that happened in the tenant, and its audit." })
namespace Diminuendo;

/** Position of an entry in its tenant's journal. Starts at 1, increases by exactly 1 and is never reused. */
@minValue(1)
scalar EntrySequence extends safeint;

/**
 * Position in a journal: the `sequence` of an entry, and after a colon its `id`. The `id` can be omitted. With it, the gateway notices that
 * another entry has this number, because the journal was restored from a backup. 0 is the position before the oldest entry.
 */
@pattern("^[0-9]{1,16}(:[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12})?$")
scalar JournalPosition extends string;

/** Prefix of entry types, for example `turn.failed`, or `session.` for everything that happens to sessions. */
@pattern("^[a-z][a-z0-9_.]{0,99}$")
scalar EntryTypePrefix extends string;

/** An entry of the tenant's journal. It is an event in the structured JSON format of CloudEvents 1.0. */
model JournalEntry {
  /** Version of the CloudEvents specification. */
  specversion: "1.0";

  /** Unique ID of the entry. */
  id: Uuid;

  /** Path of the tenant, `/tenants/{tenantId}`. */
  source: string;

  /** Kind of the entry, for example `session.created`. New versions of the gateway add types. `JournalData` lists them. */
  type: string;

  /** Path of the resource, for example `sessions/{sessionId}`. */
  subject: string;

  /** Time of the event. */
  time: Instant;

  /** Data, defined by the type in `JournalData`. */
  data: Record<unknown>;

  sequence: EntrySequence;

  /** Originator: `user:{userId}`, `key:{keyId}`, `operator:{name}`, `agent:{agentType}`, `directory:{provider}`, or `system` for the gateway. */
  actor: string;

  /** ID by which the gateway's log identifies the request: its `X-Request-Id`, or the `clientId` of a connection. */
  correlationid?: string;

  /** IP address of the client. Only for callers with `audit:read`. */
  address?: string;
}

/** A page of the tenant's journal. */
model JournalPage is Page<JournalEntry>;

/** An event of the journal's stream. */
union JournalStreamEvent {
  JournalEntry,
  ServerShutdown,
}

/** Filters of the journal and the audit. */
model JournalFilter {
  /** Prefixes of entry types, separated by commas, for example `session.,turn.failed`. */
  @query
  @maxLength(1000)
  type?: string;

  /** Path of a resource, for example `sessions/{sessionId}`. */
  @query
  @minLength(1)
  @maxLength(512)
  subject?: string;

  /** Originator of the entries, for example `user:{userId}`. */
  @query
  @minLength(1)
  @maxLength(512)
  actor?: string;

  /** Earliest time. */
  @query from?: Rfc3339Time;

  /** Time before which the entries were written. */
  @query to?: Rfc3339Time;
}

/** Order of entries. */
enum EntryOrder {
  newest,
  oldest,
}

@route("/api/v1/journal")
@tag("Journal")
interface Journal {
  /**
   * Returns the entries of the tenant's journal, or streams them. Callers without `audit:read` receive only entries about sessions. A page
   * can be empty although more follow: `nextCursor` is null at the end. Of a private session that they cannot see, callers with
   * `audit:read` receive only the entries without names or texts, here and in the audit.
   *
   * With `Accept: text/event-stream`, the response is a stream of server-sent events: one for each new entry, with its `type` as name and
   * its position as `id`. Events without data have only an `id`, by which the position moves past entries that the filter omits. After a
   * disconnect, `Last-Event-ID` continues the stream without a gap; 0 starts with the oldest entry. Fails with `COMPACTED` if entries in
   * between were removed, or if the journal was restored from a backup and has other entries from this position on.
   *
   * An entry is written in the same transaction as its change, so a failed change has none. The names of branches, credentials and MCP
   * servers stay in entries.
   *
   * - Entries about turns, questions and answers appear up to 5 seconds late while many sessions are busy.
   * - Repeated rejected requests of a caller are recorded as one entry a minute, with their count.
   * - Changes of settings, preferences, projects and devices are recorded moments later. If the gateway is killed in between, the entry has
   *   no IP address. Their values are recorded only if they are numbers, `true`, `false` or `null`.
   */
  @summary("Lists or streams the journal")
  @get
  @permission(Permission.sessionRead)
  @raises(ErrorCode.COMPACTED)
  list(
    ...PageRequest,
    ...JournalFilter,

    /** Order of the page. Ignored for streams. */
    @query order?: EntryOrder = EntryOrder.newest,

    /** Continue a stream after this entry. */
    @header("Last-Event-ID") lastEventId?: JournalPosition,
  ): JournalPage | EventStream<JournalStreamEvent> | Problem;
}
