using TypeSpec.Http;
using Protocol;

namespace Concordance;

/**
 * Error codes of the configuration store. On `/stream`, `error.code` is the number and `error.data.code` the name; over REST,
 * `error.code` is the name. A write that fails has no effect, neither now nor later, unless the code says otherwise.
 */
@errorCodes
enum ErrorCode {
  /** The request is not valid JSON. It has a syntax error, invalid UTF-8, or more than `jsonNesting` levels. */
  @httpStatus(400) @rpcCode(-32700) INVALID_JSON,

  /** The frame is not a JSON-RPC 2.0 request. Batches of requests are not supported. */
  @httpStatus(400) @rpcCode(-32600) INVALID_CALL,

  /** The method does not exist. Over REST: the path does not support the HTTP method. */
  @httpStatus(405) @rpcCode(-32601) METHOD_NOT_FOUND,

  /** The request does not match its schema. `details` lists the invalid fields. */
  @httpStatus(400) @rpcCode(-32602) INVALID_REQUEST,

  /**
   * The request or its result is too large. The limits are `frameBytes` for a request body, `valueBytes` for a value, `batchBytes`
   * for a batch, and `pageBytes` for a result.
   */
  @httpStatus(413) @rpcCode(-32602) TOO_LARGE,

  /** The API key is missing or invalid. */
  @httpStatus(401) @rpcCode(-32003) UNAUTHORIZED,

  /** The API key permits read access only. */
  @httpStatus(403) @rpcCode(-32005) READ_ONLY,

  /** The entry or path does not exist. */
  @httpStatus(404) @rpcCode(-32004) NOT_FOUND,

  /**
   * The entry does not have the version given as `cas`. `currentVersion` contains its version, or 0 if it does not exist. For a
   * batch, `operation` identifies the operation that failed.
   */
  @httpStatus(409) @rpcCode(-32002) CAS_CONFLICT,

  /**
   * The entry does not meet `If-Match` or `If-None-Match`. Nothing was changed. `currentVersion` contains its version, or 0 if it does
   * not exist. Only over REST.
   */
  @httpStatus(412) @rpcCode(-32017) PRECONDITION_FAILED,

  /**
   * The requested changes are no longer available. Read the entries again and continue from the revision returned with them. The
   * changes were discarded, or the requested revision belongs to another store: the one before a backup was restored, or one that was
   * restored from the same backup. `compactedTo` contains the lowest revision from which changes are available.
   */
  @httpStatus(410) @rpcCode(-32006) COMPACTED,

  /**
   * This node is not the leader. Occurs only with `forward=false`. `leader` contains the address of the leader. Over REST, the
   * response is a redirect to the same request on the leader.
   */
  @httpStatus(307) @rpcCode(-32001) @retryable NOT_LEADER,

  /**
   * The cluster has no leader at the moment. Also occurs if the leader was lost before it replicated a write, or if a read could
   * not be confirmed. Local reads and watches fail with it on a node that has not applied its log since it started; another node
   * may serve them. Over REST, `Retry-After` contains `retryAfter`, as in all responses with status 503.
   */
  @httpStatus(503) @rpcCode(-32007) @retryable NO_LEADER,

  /**
   * The write did not commit in time. Its outcome is unknown: it may still take effect. Read the entry to find out, or repeat the
   * write if that is safe. The limit is `proposalTimeout`.
   */
  @httpStatus(503) @rpcCode(-32008) @retryable @outcomeUnknown PROPOSAL_TIMEOUT,

  /** Too many writes are pending. The limits are `pendingProposals` and `pendingProposalBytes`. */
  @httpStatus(503) @rpcCode(-32011) @retryable OVERLOADED,

  /**
   * The membership cannot be changed at the moment. Another change is pending, the leader was elected only recently, or the node
   * has not caught up with the log.
   */
  @httpStatus(409) @rpcCode(-32009) @retryable CHANGE_PENDING,

  /** The cluster has no member with this ID. */
  @httpStatus(404) @rpcCode(-32010) UNKNOWN_MEMBER,

  /** The cluster must keep at least one voter. */
  @httpStatus(409) @rpcCode(-32014) LAST_VOTER,

  /** The leadership transfer failed: no eligible node was available, or the target did not take over in time. */
  @httpStatus(409) @rpcCode(-32015) @retryable TRANSFER_FAILED,

  /** The connection has too many subscriptions. The limit is `subscriptionsPerConnection`. */
  @httpStatus(429) @rpcCode(-32016) TOO_MANY_SUBSCRIPTIONS,

  /** The node could not write to its disk. It serves no requests until it is restarted, or a full disk has room. Other nodes may be available. */
  @httpStatus(503) @rpcCode(-32012) @retryable STORAGE_FAILED,

  /** The node is shutting down. Other nodes may be available. */
  @httpStatus(503) @rpcCode(-32013) @retryable SHUTTING_DOWN,

  /** Internal error. The node's log contains the cause. A write may have taken effect. */
  @httpStatus(500) @rpcCode(-32603) @retryable @outcomeUnknown INTERNAL,
}

/** WebSocket close codes of a node, and whether the other side should reconnect. */
@closeCodes
enum CloseCode {
  /** The node is shutting down or can no longer serve requests. Other nodes may be available. */
  @reconnect(Reconnect.atOnce) SHUTDOWN: 1001,

  /** A frame exceeded `frameBytes`, or `peerFrameBytes` on `/raft`. */
  @reconnect(Reconnect.notAtAll) TOO_LARGE: 1009,

  /** The other side violated the protocol with a binary frame or, on `/raft`, an invalid message. */
  @reconnect(Reconnect.notAtAll) PROTOCOL_ERROR: 4400,

  /** The peer belongs to a different cluster, or expected a different node. */
  @reconnect(Reconnect.notAtAll) OTHER_CLUSTER: 4403,

  /**
   * The client read so slowly that more than `subscriberBufferBytes` were queued. Resume each subscription from its last
   * revision.
   */
  @reconnect(Reconnect.atOnce) SLOW_CONSUMER: 4408,
}

/** An invalid field of a request. */
model ErrorDetail {
  /** JSON Pointer (RFC 6901) to the field within the parameters. Over REST, it begins with `/body`, `/query`, `/path` or `/headers`. */
  path: string;

  /** The rule that the field violates. */
  message: string;
}

/** Human-readable error message. Never contains a stack trace, a server path or a secret. */
@maxLength(500)
scalar ErrorMessage extends string;

/** Name and details of an error. The fields present depend on the code. */
model ErrorData {
  /** Name of the error code. */
  code: ErrorCode;

  /** For `CAS_CONFLICT` and `PRECONDITION_FAILED`: the current version of the entry; 0 if it does not exist. */
  currentVersion?: Version;

  /** For `CAS_CONFLICT` in a batch: zero-based index of the operation that failed. */
  operation?: Count;

  /** For `COMPACTED`: the lowest revision from which changes are available. */
  compactedTo?: Revision;

  /** For `COMPACTED`: the cluster of the node. The node has confirmed that it is not merely behind the requested revision. */
  clusterId?: ClusterId;

  /** For `NOT_LEADER`: the address of the leader. Null if there is none. */
  leader?: Address | null;

  /** For `INVALID_REQUEST` and `TOO_LARGE`: the invalid fields. */
  details?: ErrorDetail[];
}

/** An error over REST. */
model RestError {
  ...ErrorData;

  /** Human-readable error message. */
  message: ErrorMessage;
}

/** Body of an error response over REST. */
model ErrorBody {
  /** The error. */
  error: RestError;
}

/** Error response over REST. */
@error
model Failure {
  @body body: ErrorBody;
}
