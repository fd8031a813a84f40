using Protocol;

namespace Concordance;

/** Returns an entry. Fails with `NOT_FOUND` if it does not exist. */
@rpcMethod("kv/get")
@chapter("Entries")
@returns(Entry)
@access(Access.read)
@repeatable(Repeat.read)
@raises(ErrorCode.NOT_FOUND, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
model KvGetParams {
  ...EntryAddress;
  ...ReadCall;
}

/** Lists the entries of a namespace. Entries of the namespaces below it are not included. */
@rpcMethod("kv/list")
@chapter("Entries")
@returns(EntryPage)
@access(Access.read)
@repeatable(Repeat.read)
@raises(ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
model KvListParams {
  `namespace`: Namespace;

  /** Return only entries whose keys start with this prefix. */
  prefix?: KeyPrefix = "";

  /** Maximum number of entries to return. A page can contain fewer, even if more pages follow. */
  @minValue(1)
  @maxValue(1000)
  limit?: safeint = 1000;

  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;

  ...ReadCall;
}

/** Lists the namespaces that have entries. */
@rpcMethod("kv/namespaces")
@chapter("Entries")
@returns(NamespacePage)
@access(Access.read)
@repeatable(Repeat.read)
@raises(ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
model KvNamespacesParams {
  /** Return only this namespace and those below it, at any depth. Omit it for the whole store. */
  `namespace`?: Namespace;

  /** Maximum number of namespaces to return. */
  @minValue(1)
  @maxValue(1000)
  limit?: safeint = 1000;

  /** The `nextCursor` of the previous page. Omit it to get the first page. */
  cursor?: Cursor;

  ...ReadCall;
}

/** Returns several entries, all read from the same state. Missing entries are null. */
@rpcMethod("kv/mget")
@chapter("Entries")
@returns(EntryList)
@access(Access.read)
@repeatable(Repeat.read)
@raises(ErrorCode.TOO_LARGE, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER)
model KvMgetParams {
  /** Namespaces and keys of the entries to read. */
  @minItems(1)
  @maxItems(1000)
  keys: EntryAddress[];

  ...ReadCall;
}

/**
 * Creates or replaces an entry.
 *
 * With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
 * `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.
 */
@rpcMethod("kv/set")
@chapter("Entries")
@returns(Entry)
@access(Access.write)
@repeatable(Repeat.cas)
@raises(
  ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.CAS_CONFLICT, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER,
  ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.OVERLOADED
)
@notTogether("expiresAt", "ttlMs")
@TypeSpec.JsonSchema.extension("not", #{ required: #["expiresAt", "ttlMs"] })
model KvSetParams {
  ...EntryAddress;
  ...NewEntry;
  ...ForwardedCall;
}

/**
 * Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once.
 */
@rpcMethod("kv/delete")
@chapter("Entries")
@returns(DeleteResult)
@access(Access.write)
@repeatable(Repeat.cas)
@raises(
  ErrorCode.READ_ONLY, ErrorCode.CAS_CONFLICT, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER, ErrorCode.PROPOSAL_TIMEOUT,
  ErrorCode.OVERLOADED
)
model KvDeleteParams {
  ...EntryAddress;

  /** Name recorded as the author of the change. */
  actor?: Actor = "api";

  /** Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`. */
  cas?: Version;

  ...ForwardedCall;
}

/**
 * Executes several operations atomically. If one fails, none takes effect.
 *
 * The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
 * `check` is not sufficient, because the batch may leave the checked entry unchanged.
 */
@rpcMethod("kv/batch")
@chapter("Entries")
@returns(BatchResult)
@access(Access.write)
@repeatable(Repeat.cas)
@raises(
  ErrorCode.TOO_LARGE, ErrorCode.READ_ONLY, ErrorCode.CAS_CONFLICT, ErrorCode.NOT_LEADER, ErrorCode.NO_LEADER,
  ErrorCode.PROPOSAL_TIMEOUT, ErrorCode.OVERLOADED
)
model KvBatchParams {
  ...NewBatch;
  ...ForwardedCall;
}
