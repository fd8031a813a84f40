# Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

"""Types of the protocol. Members have the same names as in JSON. Newer servers may send additional members."""

from typing import (
    Any,
    Literal,
    NotRequired,
    Optional,
    TypeAlias,
    TypedDict,
    Union,
)

Actor: TypeAlias = str
"""Author of a change, as recorded in the entry: at most 256 characters, without control characters."""

Address: TypeAlias = str
"""Address at which other nodes reach a node: `host:port`, with an IPv6 address in brackets."""

Revision: TypeAlias = int
"""Revision of the store. Increases with every batch of changes; all changes of a batch have the same revision. A revision belongs to one
cluster. If it is used after a backup was restored, the call fails with `COMPACTED`.
"""

Version: TypeAlias = int
"""Number of writes to a key, including deletion and expiry. As `cas`: the version that the entry must have; 0 means that the
entry must not exist.
"""


class OperationResult(TypedDict):
    """Result of an operation of a batch."""

    op: Literal["set", "delete", "check"]
    """Kind of the operation."""
    version: Version
    """Version of the key after the operation. 0 if the key was never written."""
    deleted: NotRequired[bool]
    """For `delete`: false if the entry did not exist."""


class BatchResult(TypedDict):
    """Result of a batch."""

    revision: Revision
    """Revision of the changes. If nothing was changed, the current revision of the store."""
    results: list[OperationResult]
    """Results of the operations, in the same order."""


Namespace: TypeAlias = str
"""Path in the tree of entries: segments joined by `/`, at most 512 bytes. A segment consists of letters, digits and
`: . _ @ | -`; other bytes are written as `%` and two hexadecimal digits. Empty segments, `.` and `..` are invalid.
Namespaces are compared literally: `%2f` and `%2F` are different.

A namespace covers itself and all namespaces below it, by whole segments: `tenant:acme` covers `tenant:acme/settings` but not
`tenant:acme2`.
"""

Key: TypeAlias = str
"""Key of an entry within its namespace: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates. It may
contain `/`. `.` and `..` are invalid, because URL libraries remove them.
"""

ChangeKind: TypeAlias = Literal[
    "set",
    "delete",
    "expire",
]
"""Kind of change of an entry."""

UnixMillis: TypeAlias = int
"""Unix time in milliseconds."""


class Change(TypedDict):
    """A change of an entry."""

    namespace: Namespace
    key: Key
    op: ChangeKind
    value: Any
    """New value. Null if the entry was deleted or has expired."""
    version: Version
    """Version of the key after the change. Deletion and expiry increase it, too."""
    revision: Revision
    """Revision of the change."""
    updatedBy: Actor
    """Author of the change. `concordance` if the entry expired."""
    updatedAt: UnixMillis
    """Time of the change, by the time of the store."""


ClusterId: TypeAlias = str
"""ID of a cluster. Chosen at random when a cluster is created or restored from a backup."""


class ChangePage(TypedDict):
    """A page of changes."""

    changes: list[Change]
    """Changes, in the order in which they were made."""
    revision: Revision
    """Revision up to which the page is complete. Pass it as `since` to get the next changes."""
    clusterId: ClusterId
    """Cluster that the revision belongs to. Pass it with `since`."""


class CheckOperation(TypedDict):
    """Batch operation that changes nothing. If the entry does not have the given version, the whole batch fails."""

    op: Literal["check"]
    namespace: Namespace
    key: Key
    cas: Version
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`."""


NodeId: TypeAlias = str
"""ID of a node. It belongs to the node's data folder; a node with a new data folder needs a new ID."""


class ClusterJoinParams(TypedDict):
    """Adds a node to the cluster. The response is sent once the change is committed. The node may become a voter later."""

    nodeId: NodeId
    """ID of the node."""
    address: Address
    """Address at which the other nodes reach it."""
    learner: NotRequired[bool]
    """If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


MemberRole: TypeAlias = Literal[
    "voter",
    "joining",
    "learner",
]
"""Kind of membership in the cluster."""

Count: TypeAlias = int
"""Non-negative integer."""


class ClusterMember(TypedDict):
    """A member of the cluster, as seen by the node that answers."""

    nodeId: NodeId
    address: Address
    """Address at which the other nodes reach it."""
    voter: bool
    """True if the role is `voter`."""
    role: MemberRole
    matchIndex: Optional[Count]
    """Index up to which its log matches the leader's. Null if unknown; only the leader knows it for other nodes."""
    lastContactMs: Optional[Count]
    """Milliseconds since the last message from it. Null if unknown."""


class ClusterRemoveParams(TypedDict):
    """Removes a node from the cluster. The response is sent once the change is committed."""

    nodeId: NodeId
    """ID of the node to remove."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


NodeRole: TypeAlias = Literal[
    "follower",
    "pre_candidate",
    "candidate",
    "leader",
]
"""Current role of a node in the Raft protocol."""

ErrorMessage: TypeAlias = str
"""Human-readable error message. Never contains a stack trace, a server path or a secret."""


class ClusterStatus(TypedDict):
    """Status of a node and its view of the cluster."""

    clusterId: ClusterId
    nodeId: NodeId
    """ID of the node that the status describes."""
    role: NodeRole
    """Role of this node."""
    term: Count
    """Current Raft term. Increases with every election."""
    leader: Optional[NodeId]
    """ID of the current leader. Null if the node knows of none."""
    commitIndex: Count
    """Index of the last committed log entry."""
    appliedIndex: Count
    """Index of the last log entry that has been applied to the state."""
    revision: Revision
    """Revision of the node's state."""
    members: list[ClusterMember]
    """Members of the cluster, in the order in which they joined."""
    problem: NotRequired[ErrorMessage]
    """Reason why the node serves no entries, with the remedy. Absent if it does."""
    clockDifferenceMs: int
    """Time by which the clock of the node's machine is ahead of the time of the store, in milliseconds. Negative if it is behind. The node
    warns in its log from one second on.
    """
    tlsProblem: NotRequired[ErrorMessage]
    """Reason why the node rejects its current TLS files. It uses the previous ones, and would not start again. Absent if they are valid."""


Consistency: TypeAlias = Literal[
    "local",
    "linearizable",
]
"""Consistency of a read."""


class ClusterStatusParams(TypedDict):
    """Returns the status of the node and its cluster. With `consistency: "linearizable"`, the leader responds."""

    consistency: NotRequired[Consistency]
    """Consistency of the read."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class ClusterTransferParams(TypedDict):
    """Transfers leadership to another node. The response is sent once that node is the leader."""

    nodeId: NotRequired[NodeId]
    """ID of the new leader, which must be a voter. By default the voter with the most complete log."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


Cursor: TypeAlias = str
"""Opaque pagination cursor. Pass it back unchanged, with the same namespace and prefix."""


class DeleteOperation(TypedDict):
    """Batch operation that deletes an entry. Succeeds if the entry does not exist."""

    op: Literal["delete"]
    namespace: Namespace
    key: Key
    cas: NotRequired[Version]
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`."""


class DeleteResult(TypedDict):
    """Result of deleting an entry."""

    deleted: bool
    """False if the entry did not exist."""
    version: Version
    """Version of the key after the deletion. 0 if the key was never written."""
    revision: Revision
    """Revision of the deletion. If the entry did not exist, the current revision of the store."""


Duration: TypeAlias = int
"""Duration in milliseconds."""

EntityTags: TypeAlias = str
"""Entity tags as in `"3"` or `W/"3"`, separated by commas, or `*` (RFC 9110, section 13.1)."""


class Entry(TypedDict):
    """An entry of the store."""

    namespace: Namespace
    key: Key
    value: Any
    """Value of the entry: any JSON."""
    version: Version
    revision: Revision
    """Revision of the last change."""
    updatedBy: Actor
    """Author of the last change."""
    updatedAt: UnixMillis
    """Time of the last change, by the time of the store."""
    expiresAt: Optional[UnixMillis]
    """Expiry time in Unix milliseconds. Null if the entry does not expire."""


class EntryAddress(TypedDict):
    """Namespace and key of an entry."""

    namespace: Namespace
    key: Key


class EntryList(TypedDict):
    """Result of reading several entries."""

    items: list[Optional[Entry]]
    """Entries in the order of the requested keys. Null for each entry that does not exist."""
    revision: Revision
    """Revision of the state that all entries were read from."""


class EntryPage(TypedDict):
    """A page of entries, sorted by key in the order of UTF-16 code units."""

    items: list[Entry]
    """Entries of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    revision: Revision
    """Revision of the state that the page was read from. It contains no later changes."""


ErrorCode: TypeAlias = Literal[
    "INVALID_JSON",
    "INVALID_CALL",
    "METHOD_NOT_FOUND",
    "INVALID_REQUEST",
    "TOO_LARGE",
    "UNAUTHORIZED",
    "READ_ONLY",
    "NOT_FOUND",
    "CAS_CONFLICT",
    "PRECONDITION_FAILED",
    "COMPACTED",
    "NOT_LEADER",
    "NO_LEADER",
    "PROPOSAL_TIMEOUT",
    "OVERLOADED",
    "CHANGE_PENDING",
    "UNKNOWN_MEMBER",
    "LAST_VOTER",
    "TRANSFER_FAILED",
    "TOO_MANY_SUBSCRIPTIONS",
    "STORAGE_FAILED",
    "SHUTTING_DOWN",
    "INTERNAL",
]
"""Error codes of the configuration store. On `/stream`, `error.code` is the number and `error.data.code` the name; over REST,
`error.code` is the name. A write that fails has no effect, neither now nor later, unless the code says otherwise.
"""


class ErrorDetail(TypedDict):
    """An invalid field of a request."""

    path: str
    """JSON Pointer (RFC 6901) to the field within the parameters. Over REST, it begins with `/body`, `/query`, `/path` or `/headers`."""
    message: str
    """The rule that the field violates."""


class RestError(TypedDict):
    """An error over REST."""

    code: ErrorCode
    """Name of the error code."""
    currentVersion: NotRequired[Version]
    """For `CAS_CONFLICT` and `PRECONDITION_FAILED`: the current version of the entry; 0 if it does not exist."""
    operation: NotRequired[Count]
    """For `CAS_CONFLICT` in a batch: zero-based index of the operation that failed."""
    compactedTo: NotRequired[Revision]
    """For `COMPACTED`: the lowest revision from which changes are available."""
    clusterId: NotRequired[ClusterId]
    """For `COMPACTED`: the cluster of the node. The node has confirmed that it is not merely behind the requested revision."""
    leader: NotRequired[Optional[Address]]
    """For `NOT_LEADER`: the address of the leader. Null if there is none."""
    details: NotRequired[list[ErrorDetail]]
    """For `INVALID_REQUEST` and `TOO_LARGE`: the invalid fields."""
    message: ErrorMessage
    """Human-readable error message."""


class ErrorBody(TypedDict):
    """Body of an error response over REST."""

    error: RestError
    """The error."""


class ErrorData(TypedDict):
    """Name and details of an error. The fields present depend on the code."""

    code: ErrorCode
    """Name of the error code."""
    currentVersion: NotRequired[Version]
    """For `CAS_CONFLICT` and `PRECONDITION_FAILED`: the current version of the entry; 0 if it does not exist."""
    operation: NotRequired[Count]
    """For `CAS_CONFLICT` in a batch: zero-based index of the operation that failed."""
    compactedTo: NotRequired[Revision]
    """For `COMPACTED`: the lowest revision from which changes are available."""
    clusterId: NotRequired[ClusterId]
    """For `COMPACTED`: the cluster of the node. The node has confirmed that it is not merely behind the requested revision."""
    leader: NotRequired[Optional[Address]]
    """For `NOT_LEADER`: the address of the leader. Null if there is none."""
    details: NotRequired[list[ErrorDetail]]
    """For `INVALID_REQUEST` and `TOO_LARGE`: the invalid fields."""


class FormerMember(TypedDict):
    """Request for removing a node from the cluster."""

    nodeId: NodeId
    """ID of the node to remove."""


class Health(TypedDict):
    """Result of the liveness probe."""

    ok: Literal[True]


KeyPrefix: TypeAlias = str
"""Prefix of a key. Empty for all keys. At most 512 bytes."""


class SetOperation(TypedDict):
    """Batch operation that creates or replaces an entry."""

    op: Literal["set"]
    namespace: Namespace
    key: Key
    value: Any
    """Value of the entry: any JSON."""
    cas: NotRequired[Version]
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`."""
    expiresAt: NotRequired[UnixMillis]
    """Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately."""
    ttlMs: NotRequired[Duration]
    """Time to live in milliseconds, starting when the leader accepts the write."""


Operation: TypeAlias = Union[
    SetOperation,
    DeleteOperation,
    CheckOperation,
]
"""Operation of a batch."""


class KvBatchParams(TypedDict):
    """Executes several operations atomically. If one fails, none takes effect.

    The call is safe to retry if it contains a `set` or `delete` with a `cas` of 1 or more: it then takes effect at most once. A
    `check` is not sufficient, because the batch may leave the checked entry unchanged.
    """

    operations: list[Operation]
    """Operations in the order of their execution."""
    actor: NotRequired[Actor]
    """Name recorded as the author of the changes."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class KvDeleteParams(TypedDict):
    """Deletes an entry. Succeeds if the entry does not exist. With `cas`, the call is safe to retry: it takes effect at most once."""

    namespace: Namespace
    key: Key
    actor: NotRequired[Actor]
    """Name recorded as the author of the change."""
    cas: NotRequired[Version]
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class KvGetParams(TypedDict):
    """Returns an entry. Fails with `NOT_FOUND` if it does not exist."""

    namespace: Namespace
    key: Key
    consistency: NotRequired[Consistency]
    """Consistency of the read."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class KvListParams(TypedDict):
    """Lists the entries of a namespace. Entries of the namespaces below it are not included."""

    namespace: Namespace
    prefix: NotRequired[KeyPrefix]
    """Return only entries whose keys start with this prefix."""
    limit: NotRequired[int]
    """Maximum number of entries to return. A page can contain fewer, even if more pages follow."""
    cursor: NotRequired[Cursor]
    """The `nextCursor` of the previous page. Omit it to get the first page."""
    consistency: NotRequired[Consistency]
    """Consistency of the read."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class KvMgetParams(TypedDict):
    """Returns several entries, all read from the same state. Missing entries are null."""

    keys: list[EntryAddress]
    """Namespaces and keys of the entries to read."""
    consistency: NotRequired[Consistency]
    """Consistency of the read."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class KvNamespacesParams(TypedDict):
    """Lists the namespaces that have entries."""

    namespace: NotRequired[Namespace]
    """Return only this namespace and those below it, at any depth. Omit it for the whole store."""
    limit: NotRequired[int]
    """Maximum number of namespaces to return."""
    cursor: NotRequired[Cursor]
    """The `nextCursor` of the previous page. Omit it to get the first page."""
    consistency: NotRequired[Consistency]
    """Consistency of the read."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class KvSetParams(TypedDict):
    """Creates or replaces an entry.

    With a `cas` of 1 or more, the call is safe to retry: it takes effect at most once, because it increases the version. With
    `cas: 0`, a retry can take effect again if the new entry has been deleted or has expired in the meantime.
    """

    namespace: Namespace
    key: Key
    value: Any
    """Value of the entry: any JSON."""
    actor: NotRequired[Actor]
    """Name recorded as the author of the change."""
    cas: NotRequired[Version]
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`."""
    expiresAt: NotRequired[UnixMillis]
    """Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately."""
    ttlMs: NotRequired[Duration]
    """Time to live in milliseconds, starting when the leader accepts the write."""
    forward: NotRequired[bool]
    """If true, the node forwards the request to the leader where necessary. If false, it fails with `NOT_LEADER` instead."""


class NamespacePage(TypedDict):
    """A page of namespaces, sorted by their bytes."""

    items: list[Namespace]
    """Full names of the namespaces of this page."""
    nextCursor: Optional[Cursor]
    """Pass it as `cursor` to get the next page. Null on the last page."""
    revision: Revision
    """Revision of the state that the page was read from. It contains no later changes."""


class NewBatch(TypedDict):
    """A batch of operations. They are executed in order and atomically: if one fails, none takes effect."""

    operations: list[Operation]
    """Operations in the order of their execution."""
    actor: NotRequired[Actor]
    """Name recorded as the author of the changes."""


class NewEntry(TypedDict):
    """Request body for creating or replacing an entry."""

    value: Any
    """Value of the entry: any JSON."""
    actor: NotRequired[Actor]
    """Name recorded as the author of the change."""
    cas: NotRequired[Version]
    """Version that the entry must have; 0 if it must not exist. Otherwise fails with `CAS_CONFLICT`."""
    expiresAt: NotRequired[UnixMillis]
    """Expiry time in Unix milliseconds. If it is in the past, the entry expires immediately."""
    ttlMs: NotRequired[Duration]
    """Time to live in milliseconds, starting when the leader accepts the write."""


class NewMember(TypedDict):
    """Request for adding a node to the cluster, or for changing the address of a member."""

    nodeId: NodeId
    """ID of the node."""
    address: Address
    """Address at which the other nodes reach it."""
    learner: NotRequired[bool]
    """If true, the node never votes. Otherwise it becomes a voter as soon as it has caught up."""


class Readiness(TypedDict):
    """Result of the readiness probe."""

    ok: bool
    """True if the node can serve requests."""


class Subscribed(TypedDict):
    """Result of subscribing to a namespace."""

    revision: Revision
    """Changes with higher revisions will be sent. With `sinceRevision`, the changes up to this revision are sent first."""
    clusterId: ClusterId
    """Cluster that the revision belongs to. Pass it with `sinceRevision`."""


class Successor(TypedDict):
    """Request for transferring leadership."""

    nodeId: NotRequired[NodeId]
    """ID of the new leader, which must be a voter. By default the voter with the most complete log."""


class Unsubscribed(TypedDict):
    """Result of ending a subscription."""

    unsubscribed: bool
    """False if there was no subscription to the namespace."""


class WatchChange(TypedDict):
    """Reports a change in a subscribed namespace."""

    subscription: Namespace
    """Namespace of the subscription that the change is sent for."""
    namespace: Namespace
    key: Key
    op: ChangeKind
    value: Any
    """New value. Null if the entry was deleted or has expired."""
    version: Version
    """Version of the key after the change. Deletion and expiry increase it, too."""
    revision: Revision
    """Revision of the change."""
    updatedBy: Actor
    """Author of the change. `concordance` if the entry expired."""
    updatedAt: UnixMillis
    """Time of the change, by the time of the store."""


class WatchProgress(TypedDict):
    """Reports the revision up to which all changes of a subscription have been sent. It is sent after `watchProgress` without a
    change, and before old changes are discarded, so that the revision known to a client does not become too old to resume from.
    """

    namespace: Namespace
    """Namespace of the subscription."""
    revision: Revision
    """Pass it as `sinceRevision` when subscribing again after a lost connection."""


class WatchSubscribeParams(TypedDict):
    """Subscribes to the changes in a namespace and the namespaces below it. After the response, each change is sent exactly once,
    in order, as `watch/change`: with `sinceRevision`, first those after that revision, then new ones.

    A connection has one subscription per namespace; subscribing again restarts it. A change covered by several subscriptions is
    sent once for each. Subscriptions end with their connection.
    """

    namespace: Namespace
    """Namespace to watch, including the namespaces below it."""
    sinceRevision: NotRequired[Revision]
    """Revision of the last change that the client knows. Fails with `COMPACTED` if later changes are no longer available."""
    clusterId: NotRequired[ClusterId]
    """Cluster that `sinceRevision` comes from. If the node belongs to another cluster, the call fails with `COMPACTED`."""


class WatchUnsubscribeParams(TypedDict):
    """Ends the subscription to a namespace. Changes may still arrive before the response, but not after it."""

    namespace: Namespace
    """Namespace of the subscription."""
