using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Diminuendo;

/** An operation of a JSON Patch (RFC 6902). */
model PatchOperation {
  /** Kind of the operation. */
  `op`: "add" | "remove" | "replace";

  /** JSON Pointer (RFC 6901) to the value. */
  path: string;

  /** New value. Absent for `remove`. */
  value?: unknown;
}

/** An entry about a change or a rejected request. */
model AuditEntry {
  ...JournalEntry;

  /** State before the change, without secrets and texts; null if the resource did not exist. */
  before: unknown;

  /** State after the change, without secrets and texts; null if the resource was deleted. */
  after: unknown;

  /** Current name of the originator: the email address of a user, or the name of an API key. Absent if there is none. */
  actorname?: string;

  /** Current name of the resource, for example of a session. Absent if it has none, or was deleted. */
  subjectname?: string;

  /** JSON Patch that leads from `before` to `after`. Only if requested by `diff`. */
  diff?: PatchOperation[];
}

/** Filters of the audit. */
model AuditFilter {
  ...JournalFilter;

  /**
   * Words, regardless of case. Each has to occur in the type, in the path or name of the resource, or in the ID or name of the originator.
   */
  @query
  @minLength(1)
  @maxLength(200)
  search?: string;
}

/** A page of the audit. */
model AuditPage is Page<AuditEntry>;

/** An event of the audit's stream. */
union AuditStreamEvent {
  AuditEntry,
  ServerShutdown,
}

@route("/api/v1/audit")
@tag("Journal")
interface Audit {
  /**
   * Returns the changes and rejected requests in the tenant, or streams them. They are kept for the number of days in the tenant's setting
   * `journal.retentionDays`, 400 by default. A page can be empty although more follow: `nextCursor` is null at the end.
   *
   * With `Accept: text/event-stream`, new entries follow as server-sent events, as at `/api/v1/journal`.
   */
  @summary("Lists or streams the audit log")
  @get
  @permission(Permission.auditRead)
  @raises(ErrorCode.COMPACTED)
  list(
    ...PageRequest,
    ...AuditFilter,

    /** Order of the page. Ignored for streams. */
    @query order?: EntryOrder = EntryOrder.newest,

    /** If true, each entry has a `diff`. */
    @query diff?: boolean = false,

    /** Continue a stream after this entry. */
    @header("Last-Event-ID") lastEventId?: JournalPosition,
  ): AuditPage | EventStream<AuditStreamEvent> | Problem;

  /**
   * Downloads the changes and rejected requests, oldest first: as JSON Lines with one `AuditEntry` each, or as CSV with a header line. In
   * CSV, an apostrophe precedes what a spreadsheet would take for a formula.
   */
  @summary("Downloads the audit log")
  @get
  @route("/export")
  @expensive
  @permission(Permission.auditRead)
  export(
    ...AuditFilter,
    /** File format: `jsonl` for JSON Lines, `csv` for spreadsheets. */
    @query format?: "jsonl" | "csv" = "jsonl",
  ): JsonLines<AuditEntry> | Stream<"text/csv"> | Problem;
}
