using TypeSpec.Http;
using TypeSpec.OpenAPI;
using Protocol;

namespace Concordance;

/** Parameter of requests that only the leader can answer. */
model ForwardedRequest {
  /** If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead. */
  @query forward?: boolean = true;
}

/** Parameters of read requests. */
model ReadRequest {
  /** Consistency of the read. */
  @query consistency?: Consistency = Consistency.local;

  ...ForwardedRequest;
}

/**
 * Preconditions of a request for an entry (RFC 9110, section 13). A request with several conditions has an effect only if the entry
 * meets all of them.
 */
model ConditionalRequest {
  /**
   * `ETag`s of which the entry must have one, or `*` if it must exist. Otherwise fails with `PRECONDITION_FAILED`. A weak tag never
   * matches.
   */
  @header("If-Match")
  ifMatch?: EntityTags;

  /**
   * `ETag`s of which the entry must have none, or `*` if it must not exist. Otherwise a write fails with `PRECONDITION_FAILED`, and a
   * read returns 304.
   */
  @header("If-None-Match")
  ifNoneMatch?: EntityTags;

  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  @query cas?: Version;
}

/** The entry matches `If-None-Match`: the client has its current version. */
model UnchangedEntry {
  @statusCode _: 304;

  /** Version of the entry, in quotes. */
  @header etag: string;
}

/** An entry. */
model VersionedEntry {
  @statusCode _: 200;

  /** Version of the entry, in quotes. */
  @header etag: string;

  @body body: Entry;
}

/** Request body for creating or replacing an entry. */
@notTogether("expiresAt", "ttlMs")
@TypeSpec.JsonSchema.extension("not", #{ required: #["expiresAt", "ttlMs"] })
model NewEntry {
  /** Value of the entry: any JSON. */
  @maxJsonBytes(1048576)
  value: unknown;

  /** Name recorded as the author of the change. */
  actor?: Actor = "api";

  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;

  ...Lifetime;
}

@route("/api/v1/kv")
@tag("Entries")
interface Kv {
  /** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
  @get
  @route("/{namespace}")
  @access(Access.read)
  @raises(ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
  list(
    @path `namespace`: Namespace,

    /** Return only entries whose keys start with this prefix. */
    @query prefix?: KeyPrefix = "",

    /** Maximum number of entries to return. A page can contain fewer, even if more pages follow. */
    @query
    @minValue(1)
    @maxValue(1000)
    limit?: safeint = 1000,

    /** The `nextCursor` of the previous page. Omit it to get the first page. */
    @query cursor?: Cursor,

    ...ReadRequest,
  ): EntryPage | Failure;

  /** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
  @get
  @route("/{namespace}/{key}")
  @access(Access.read)
  @raises(
    ErrorCode.NOT_FOUND, ErrorCode.PRECONDITION_FAILED, ErrorCode.CAS_CONFLICT, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER
  )
  get(
    @path `namespace`: Namespace,
    @path key: Key,
    ...ConditionalRequest,
    ...ReadRequest,
  ): VersionedEntry | UnchangedEntry | Failure;

  /** Creates or replaces an entry. `cas` can be a query parameter or a field of the body. */
  @put
  @route("/{namespace}/{key}")
  @access(Access.write)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.PRECONDITION_FAILED, ErrorCode.CAS_CONFLICT,
    ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER, ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.OVERLOADED
  )
  set(
    @path `namespace`: Namespace,
    @path key: Key,
    ...ConditionalRequest,
    ...ForwardedRequest,
    @body body: NewEntry,
  ): VersionedEntry | Failure;

  /** Deletes an entry. Succeeds if the entry does not exist. */
  @delete
  @route("/{namespace}/{key}")
  @access(Access.write)
  @raises(
    ErrorCode.READ_ONLY, ErrorCode.PRECONDITION_FAILED, ErrorCode.CAS_CONFLICT, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER,
    ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.OVERLOADED
  )
  delete(
    @path `namespace`: Namespace,

    @path key: Key,

    /** Name recorded as the author of the change. */
    @query actor?: Actor = "api",

    ...ConditionalRequest,
    ...ForwardedRequest,
  ): DeleteResult | Failure;
}

@route("/api/v1/batch")
@tag("Entries")
interface Batch {
  /** Executes several operations atomically. If one fails, none takes effect. */
  @post
  @access(Access.write)
  @raises(
    ErrorCode.INVALID_JSON, ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.PRECONDITION_FAILED, ErrorCode.CAS_CONFLICT,
    ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER, ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.OVERLOADED
  )
  apply(
    /** Always fails with `PRECONDITION_FAILED`, because a batch has no `ETag`. Use the `cas` of its operations instead. */
    @header("If-Match") ifMatch?: EntityTags,

    ...ForwardedRequest,
    @body body: NewBatch,
  ): {
    @statusCode _: 200;

    @body body: BatchResult;
  } | Failure;
}

@route("/api/v1/namespaces")
@tag("Entries")
interface Namespaces {
  /** Lists the namespaces that have entries. */
  @get
  @access(Access.read)
  @raises(ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
  list(
    /** Return only this namespace and those below it, at any depth. Omit it for the whole store. */
    @query `namespace`?: Namespace,

    /** Maximum number of namespaces to return. */
    @query
    @minValue(1)
    @maxValue(1000)
    limit?: safeint = 1000,

    /** The `nextCursor` of the previous page. Omit it to get the first page. */
    @query cursor?: Cursor,

    ...ReadRequest,
  ): NamespacePage | Failure;
}
