// Generated from spec/concordance/errors.tsp by `npm run generate`. Do not edit.

import type { ErrorCode } from "./types.ts";

/** Properties of an error code. */
export interface ErrorCodeFacts {
  /** HTTP status of the response. */
  readonly httpStatus: number;
  /** JSON-RPC error number. Several codes can share one. */
  readonly rpcCode: number;
  /** True if the same request may succeed later, or on another node. */
  readonly retryable: boolean;
  /** True if a write that failed with this code may have taken effect, or may still do so. After all other codes it has no effect. */
  readonly outcomeUnknown: boolean;
}

export const ERROR_CODES: Readonly<Record<ErrorCode, ErrorCodeFacts>> = {
  /** The request is not valid JSON. It has a syntax error, invalid UTF-8, or more than `jsonNesting` levels. */
  INVALID_JSON: { httpStatus: 400, rpcCode: -32700, retryable: false, outcomeUnknown: false },
  /** The frame is not a JSON-RPC 2.0 request. Batches of requests are not supported. */
  INVALID_CALL: { httpStatus: 400, rpcCode: -32600, retryable: false, outcomeUnknown: false },
  /** The method does not exist. Over REST: the path does not support the HTTP method. */
  METHOD_NOT_FOUND: { httpStatus: 405, rpcCode: -32601, retryable: false, outcomeUnknown: false },
  /** The request does not match its schema. `details` lists the invalid fields. */
  INVALID_REQUEST: { httpStatus: 400, rpcCode: -32602, retryable: false, outcomeUnknown: false },
  /**
   * The request or its result is too large. The limits are `frameBytes` for a request body, `valueBytes` for a value, `batchBytes`
   * for a batch, and `pageBytes` for a result.
   */
  TOO_LARGE: { httpStatus: 413, rpcCode: -32602, retryable: false, outcomeUnknown: false },
  /** The API key is missing or invalid. */
  UNAUTHORIZED: { httpStatus: 401, rpcCode: -32003, retryable: false, outcomeUnknown: false },
  /** The API key permits read access only. */
  READ_ONLY: { httpStatus: 403, rpcCode: -32005, retryable: false, outcomeUnknown: false },
  /** The entry or path does not exist. */
  NOT_FOUND: { httpStatus: 404, rpcCode: -32004, retryable: false, outcomeUnknown: false },
  /**
   * The entry does not have the version given as `cas`. `currentVersion` contains its version, or 0 if it does not exist. For a
   * batch, `operation` identifies the operation that failed.
   */
  CAS_CONFLICT: { httpStatus: 409, rpcCode: -32002, retryable: false, outcomeUnknown: false },
  /**
   * The entry does not meet `If-Match` or `If-None-Match`. Nothing was changed. `currentVersion` contains its version, or 0 if it does
   * not exist. Only over REST.
   */
  PRECONDITION_FAILED: { httpStatus: 412, rpcCode: -32017, retryable: false, outcomeUnknown: false },
  /**
   * The requested changes are no longer available. Read the entries again and continue from the revision returned with them. The
   * changes were discarded, or the requested revision belongs to another store: the one before a backup was restored, or one that was
   * restored from the same backup. `compactedTo` contains the lowest revision from which changes are available.
   */
  COMPACTED: { httpStatus: 410, rpcCode: -32006, retryable: false, outcomeUnknown: false },
  /**
   * This node is not the leader. Occurs only with `forward=false`. `leader` contains the address of the leader. Over REST, the
   * response is a redirect to the same request on the leader.
   */
  NOT_LEADER: { httpStatus: 307, rpcCode: -32001, retryable: true, outcomeUnknown: false },
  /**
   * The cluster has no leader at the moment. Also occurs if the leader was lost before it replicated a write, or if a read could
   * not be confirmed. Local reads and watches fail with it on a node that has not applied its log since it started; another node
   * may serve them. Over REST, `Retry-After` contains `retryAfter`, as in all responses with status 503.
   */
  NO_LEADER: { httpStatus: 503, rpcCode: -32007, retryable: true, outcomeUnknown: false },
  /**
   * The write did not commit in time. Its outcome is unknown: it may still take effect. Read the entry to find out, or repeat the
   * write if that is safe. The limit is `proposalTimeout`.
   */
  PROPOSAL_TIMEOUT: { httpStatus: 503, rpcCode: -32008, retryable: true, outcomeUnknown: true },
  /** Too many writes are pending. The limits are `pendingProposals` and `pendingProposalBytes`. */
  OVERLOADED: { httpStatus: 503, rpcCode: -32011, retryable: true, outcomeUnknown: false },
  /**
   * The membership cannot be changed at the moment. Another change is pending, the leader was elected only recently, or the node
   * has not caught up with the log.
   */
  CHANGE_PENDING: { httpStatus: 409, rpcCode: -32009, retryable: true, outcomeUnknown: false },
  /** The cluster has no member with this ID. */
  UNKNOWN_MEMBER: { httpStatus: 404, rpcCode: -32010, retryable: false, outcomeUnknown: false },
  /** The cluster must keep at least one voter. */
  LAST_VOTER: { httpStatus: 409, rpcCode: -32014, retryable: false, outcomeUnknown: false },
  /** The leadership transfer failed: no eligible node was available, or the target did not take over in time. */
  TRANSFER_FAILED: { httpStatus: 409, rpcCode: -32015, retryable: true, outcomeUnknown: false },
  /** The connection has too many subscriptions. The limit is `subscriptionsPerConnection`. */
  TOO_MANY_SUBSCRIPTIONS: { httpStatus: 429, rpcCode: -32016, retryable: false, outcomeUnknown: false },
  /** The node could not write to its disk. It serves no requests until it is restarted, or a full disk has room. Other nodes may be available. */
  STORAGE_FAILED: { httpStatus: 503, rpcCode: -32012, retryable: true, outcomeUnknown: false },
  /** The node is shutting down. Other nodes may be available. */
  SHUTTING_DOWN: { httpStatus: 503, rpcCode: -32013, retryable: true, outcomeUnknown: false },
  /** Internal error. The node's log contains the cause. A write may have taken effect. */
  INTERNAL: { httpStatus: 500, rpcCode: -32603, retryable: true, outcomeUnknown: true },
};

const BY_RPC_CODE: ReadonlyMap<number, ErrorCode> = new Map([
  [-32700, "INVALID_JSON"],
  [-32600, "INVALID_CALL"],
  [-32601, "METHOD_NOT_FOUND"],
  [-32602, "INVALID_REQUEST"],
  [-32003, "UNAUTHORIZED"],
  [-32005, "READ_ONLY"],
  [-32004, "NOT_FOUND"],
  [-32002, "CAS_CONFLICT"],
  [-32017, "PRECONDITION_FAILED"],
  [-32006, "COMPACTED"],
  [-32001, "NOT_LEADER"],
  [-32007, "NO_LEADER"],
  [-32008, "PROPOSAL_TIMEOUT"],
  [-32011, "OVERLOADED"],
  [-32009, "CHANGE_PENDING"],
  [-32010, "UNKNOWN_MEMBER"],
  [-32014, "LAST_VOTER"],
  [-32015, "TRANSFER_FAILED"],
  [-32016, "TOO_MANY_SUBSCRIPTIONS"],
  [-32012, "STORAGE_FAILED"],
  [-32013, "SHUTTING_DOWN"],
  [-32603, "INTERNAL"],
]);

/**
 * Returns the error code for a JSON-RPC error number: the most general one if several share it, and `INTERNAL` for an
 * unknown number. `data.code` of the error is more precise.
 */
export function codeOfRpc(rpcCode: number): ErrorCode {
  return BY_RPC_CODE.get(rpcCode) ?? "INTERNAL";
}
