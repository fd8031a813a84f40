# Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

"""Error codes and their properties.

- `INVALID_JSON`: The request is not valid JSON. It has a syntax error, invalid UTF-8, or more than `jsonNesting` levels.
- `INVALID_CALL`: The frame is not a JSON-RPC 2.0 request. Batches of requests are not supported.
- `METHOD_NOT_FOUND`: The method does not exist. Over REST: the path does not support the HTTP method.
- `INVALID_REQUEST`: The request does not match its schema. `details` lists the invalid fields.
- `TOO_LARGE`: The request or its result is too large. The limits are `frameBytes` for a request body, `valueBytes` for a value, `batchBytes`
  for a batch, and `pageBytes` for a result.
- `UNAUTHORIZED`: The API key is missing or invalid.
- `READ_ONLY`: The API key permits read access only.
- `NOT_FOUND`: The entry or path does not exist.
- `CAS_CONFLICT`: The entry does not have the version given as `cas`. `currentVersion` contains its version, or 0 if it does not exist. For a
  batch, `operation` identifies the operation that failed.
- `PRECONDITION_FAILED`: The entry does not meet `If-Match` or `If-None-Match`. Nothing was changed. `currentVersion` contains its version, or 0 if it does
  not exist. Only over REST.
- `COMPACTED`: The requested changes are no longer available. Read the entries again and continue from the revision returned with them. The
  changes were discarded, or the requested revision belongs to another store: the one before a backup was restored, or one that was
  restored from the same backup. `compactedTo` contains the lowest revision from which changes are available.
- `NOT_LEADER`: This node is not the leader. Occurs only with `forward=false`. `leader` contains the address of the leader. Over REST, the
  response is a redirect to the same request on the leader.
- `NO_LEADER`: The cluster has no leader at the moment. Also occurs if the leader was lost before it replicated a write, or if a read could
  not be confirmed. Local reads and watches fail with it on a node that has not applied its log since it started; another node
  may serve them. Over REST, `Retry-After` contains `retryAfter`, as in all responses with status 503.
- `PROPOSAL_TIMEOUT`: The write did not commit in time. Its outcome is unknown: it may still take effect. Read the entry to find out, or repeat the
  write if that is safe. The limit is `proposalTimeout`.
- `OVERLOADED`: Too many writes are pending. The limits are `pendingProposals` and `pendingProposalBytes`.
- `CHANGE_PENDING`: The membership cannot be changed at the moment. Another change is pending, the leader was elected only recently, or the node
  has not caught up with the log.
- `UNKNOWN_MEMBER`: The cluster has no member with this ID.
- `LAST_VOTER`: The cluster must keep at least one voter.
- `TRANSFER_FAILED`: The leadership transfer failed: no eligible node was available, or the target did not take over in time.
- `TOO_MANY_SUBSCRIPTIONS`: The connection has too many subscriptions. The limit is `subscriptionsPerConnection`.
- `STORAGE_FAILED`: The node could not write to its disk. It serves no requests until it is restarted, or a full disk has room. Other nodes may be available.
- `SHUTTING_DOWN`: The node is shutting down. Other nodes may be available.
- `INTERNAL`: Internal error. The node's log contains the cause. A write may have taken effect.
"""

from collections.abc import Mapping
from dataclasses import dataclass


@dataclass(frozen=True)
class ErrorCodeFacts:
    """Properties of an error code."""

    status: int
    """HTTP status of the response."""
    rpc_code: int | None
    """JSON-RPC error number. Several codes can share one."""
    retryable: bool
    """True if the same request may succeed later."""
    outcome_unknown: bool
    """True if a write that failed with this code may have taken effect, or may still do so."""


ERROR_CODES: Mapping[str, ErrorCodeFacts] = {
    "INVALID_JSON": ErrorCodeFacts(400, -32700, False, False),
    "INVALID_CALL": ErrorCodeFacts(400, -32600, False, False),
    "METHOD_NOT_FOUND": ErrorCodeFacts(405, -32601, False, False),
    "INVALID_REQUEST": ErrorCodeFacts(400, -32602, False, False),
    "TOO_LARGE": ErrorCodeFacts(413, -32602, False, False),
    "UNAUTHORIZED": ErrorCodeFacts(401, -32003, False, False),
    "READ_ONLY": ErrorCodeFacts(403, -32005, False, False),
    "NOT_FOUND": ErrorCodeFacts(404, -32004, False, False),
    "CAS_CONFLICT": ErrorCodeFacts(409, -32002, False, False),
    "PRECONDITION_FAILED": ErrorCodeFacts(412, -32017, False, False),
    "COMPACTED": ErrorCodeFacts(410, -32006, False, False),
    "NOT_LEADER": ErrorCodeFacts(307, -32001, True, False),
    "NO_LEADER": ErrorCodeFacts(503, -32007, True, False),
    "PROPOSAL_TIMEOUT": ErrorCodeFacts(503, -32008, True, True),
    "OVERLOADED": ErrorCodeFacts(503, -32011, True, False),
    "CHANGE_PENDING": ErrorCodeFacts(409, -32009, True, False),
    "UNKNOWN_MEMBER": ErrorCodeFacts(404, -32010, False, False),
    "LAST_VOTER": ErrorCodeFacts(409, -32014, False, False),
    "TRANSFER_FAILED": ErrorCodeFacts(409, -32015, True, False),
    "TOO_MANY_SUBSCRIPTIONS": ErrorCodeFacts(429, -32016, False, False),
    "STORAGE_FAILED": ErrorCodeFacts(503, -32012, True, False),
    "SHUTTING_DOWN": ErrorCodeFacts(503, -32013, True, False),
    "INTERNAL": ErrorCodeFacts(500, -32603, True, True),
}

BY_RPC_CODE: Mapping[int, str] = {
    -32700: "INVALID_JSON",
    -32600: "INVALID_CALL",
    -32601: "METHOD_NOT_FOUND",
    -32602: "INVALID_REQUEST",
    -32003: "UNAUTHORIZED",
    -32005: "READ_ONLY",
    -32004: "NOT_FOUND",
    -32002: "CAS_CONFLICT",
    -32017: "PRECONDITION_FAILED",
    -32006: "COMPACTED",
    -32001: "NOT_LEADER",
    -32007: "NO_LEADER",
    -32008: "PROPOSAL_TIMEOUT",
    -32011: "OVERLOADED",
    -32009: "CHANGE_PENDING",
    -32010: "UNKNOWN_MEMBER",
    -32014: "LAST_VOTER",
    -32015: "TRANSFER_FAILED",
    -32016: "TOO_MANY_SUBSCRIPTIONS",
    -32012: "STORAGE_FAILED",
    -32013: "SHUTTING_DOWN",
    -32603: "INTERNAL",
}
"""Code for a JSON-RPC error number, used if the error has no `data.code`."""
