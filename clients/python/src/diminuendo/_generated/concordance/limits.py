# Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

"""Limits of the protocol."""

from typing import Final

NAMESPACE_BYTES: Final = 512
"""Maximum length of a namespace. In bytes."""

KEY_BYTES: Final = 512
"""Maximum length of a key. In bytes."""

VALUE_BYTES: Final = 1048576
"""Maximum size of a value as JSON. In bytes."""

ACTOR_LENGTH: Final = 256
"""Maximum length of the author of a change. In code points."""

BATCH_OPERATIONS: Final = 256
"""Maximum number of operations in a batch. In operations."""

BATCH_BYTES: Final = 4194304
"""Maximum size of the operations of a batch as JSON. In bytes."""

LIST_LIMIT: Final = 1000
"""Maximum and default number of entries in a page. In entries."""

PAGE_BYTES: Final = 4194304
"""Maximum total size of the values in a page of entries or changes, which may therefore contain fewer than `limit`. `kv/mget`
has no pages and fails with `TOO_LARGE` instead. In bytes.
"""

MGET_KEYS: Final = 1000
"""Maximum number of keys in a `kv/mget` call. In keys."""

CHANGES_LIMIT: Final = 1000
"""Maximum number of changes in a response to `GET /api/v1/changes`. Exceeded only to keep the changes of a batch together. In changes."""

LONG_POLL: Final = 30000
"""Maximum time that `GET /api/v1/changes` waits for a change. In ms."""

CHANGE_LOG_CHANGES: Final = 100000
"""Maximum number of changes that are kept for subscribers. Older changes are discarded. In changes."""

CHANGE_LOG_VALUE_BYTES: Final = 134217728
"""Maximum total size of the values in the changes that are kept for subscribers. Older changes are discarded. In bytes."""

WATCH_PROGRESS: Final = 10000
"""Time without a change after which `watch/progress` is sent for a subscription. In ms."""

SUBSCRIPTIONS_PER_CONNECTION: Final = 1000
"""Maximum number of subscriptions of a connection. In subscriptions."""

SUBSCRIBER_BUFFER_BYTES: Final = 8388608
"""Maximum size of the send buffer of a client on `/stream`. A connection that exceeds it is closed with `SLOW_CONSUMER`. In bytes."""

FRAME_BYTES: Final = 5242880
"""Maximum size of a frame on `/stream` and of a request body over REST. Large enough for a batch of `batchBytes`. In bytes."""

JSON_NESTING: Final = 64
"""Maximum nesting depth of arrays and objects in JSON. In levels."""

ERROR_MESSAGE_LENGTH: Final = 500
"""Maximum length of an error's `message`. In code points."""

PROPOSAL_TIMEOUT: Final = 5000
"""Time within which a write must commit and a linearizable read must be confirmed. In ms."""

EXPIRY_TOLERANCE: Final = 250
"""Maximum time after its `expiresAt` at which a linearizable read or the condition of a write can begin and still find an entry, if the
clocks of the nodes agree. Entries expire by the time of the store: the time that the clocks of a majority of the voters have reached.
A clock that is set away from that time by more than a second counts again after ten minutes. In ms.
"""

PENDING_PROPOSALS: Final = 10000
"""Maximum number of writes that wait to be committed. Further writes fail with `OVERLOADED`. In proposals."""

PENDING_PROPOSAL_BYTES: Final = 67108864
"""Maximum total size of the writes that wait to be committed. Further writes fail with `OVERLOADED`. In bytes."""

RETRY_AFTER: Final = 1
"""Time that clients should wait before they retry after a response with status 503. Sent as `Retry-After`. In s."""

ELECTION_TIMEOUT_MIN: Final = 150
"""Minimum election timeout. A follower that receives nothing from a leader for a random time between this and
`electionTimeoutMax` starts an election. In ms.
"""

ELECTION_TIMEOUT_MAX: Final = 300
"""Maximum election timeout. See `electionTimeoutMin`. In ms."""

RAFT_HEARTBEAT: Final = 50
"""Interval between leader heartbeats. In ms."""

APPEND_ENTRIES: Final = 100
"""Maximum number of log entries in an append request. In entries."""

APPEND_BYTES: Final = 4194304
"""Payload size from which no further log entries are added to an append request. In bytes."""

APPENDS_IN_FLIGHT: Final = 64
"""Maximum number of unanswered append requests to a follower. In appends."""

APPENDS_IN_FLIGHT_BYTES: Final = 16777216
"""Size of the unanswered append requests to a follower from which no more are sent. In bytes."""

LOG_BYTES: Final = 134217728
"""Maximum size of the log in memory, and so of everything that waits for a disk, a snapshot or another node. When it is reached,
writes wait until the log is truncated. While a node recovers by a snapshot, the log after the snapshot is kept for it: from
half of this size on, writes are slowed down, so that the node always catches up. In bytes.
"""

SNAPSHOT_ENTRIES: Final = 10000
"""Number of applied log entries after which a snapshot is taken and the log is truncated. In entries."""

SNAPSHOT_BYTES: Final = 33554432
"""Size of applied log entries after which a snapshot is taken and the log is truncated. In bytes."""

SNAPSHOT_TRAILING: Final = 1000
"""Number of log entries kept before a snapshot, so that a node that lags slightly behind does not need the snapshot. In entries."""

SNAPSHOT_TRAILING_BYTES: Final = 8388608
"""Maximum size of the log entries kept before a snapshot. In bytes."""

SNAPSHOT_PATIENCE: Final = 30000
"""Time without progress after which the log is no longer kept for a node that recovers by a snapshot. In ms."""

SNAPSHOT_CHUNK_BYTES: Final = 262144
"""Size of a snapshot chunk before base64 encoding. In bytes."""

SNAPSHOT_RETRY: Final = 300
"""Time without a response after which a snapshot chunk is sent again. In ms."""

PEER_FRAME_BYTES: Final = 67108864
"""Maximum size of a frame on `/raft`. Large enough for an append request whose payload is fully escaped. In bytes."""

PEER_BUFFER_BYTES: Final = 33554432
"""Maximum size of the send buffer to a peer. Beyond it, messages are dropped, and Raft repeats them. In bytes."""

SHUTDOWN: Final = 10000
"""Maximum duration of a graceful shutdown of a node. In ms."""

RESTORE_REVISIONS: Final = 1000000
"""Minimum number of revisions skipped when a cluster is restored from a backup. The restored store continues at the time in
microseconds, so that revisions of any earlier store are recognised as outdated. In revisions.
"""
