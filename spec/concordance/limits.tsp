using Protocol;

namespace Concordance;

/** Limits that the configuration store enforces on its clients and itself. */
@limits
enum Limit {
  /** Maximum length of a namespace. */
  @unit("bytes") namespaceBytes: 512,

  /** Maximum length of a key. */
  @unit("bytes") keyBytes: 512,

  /** Maximum size of a value as JSON. */
  @unit("bytes") valueBytes: 1048576,

  /** Maximum length of the author of a change. */
  @unit("code points") actorLength: 256,

  /** Maximum number of operations in a batch. */
  @unit("operations") batchOperations: 256,

  /** Maximum size of the operations of a batch as JSON. */
  @unit("bytes") batchBytes: 4194304,

  /** Maximum and default number of entries in a page. */
  @unit("entries") listLimit: 1000,

  /**
   * Maximum total size of the values in a page of entries or changes, which may therefore contain fewer than `limit`. `kv/mget`
   * has no pages and fails with `TOO_LARGE` instead.
   */
  @unit("bytes") pageBytes: 4194304,

  /** Maximum number of keys in a `kv/mget` call. */
  @unit("keys") mgetKeys: 1000,

  /** Maximum number of changes in a response to `GET /api/v1/changes`. Exceeded only to keep the changes of a batch together. */
  @unit("changes") changesLimit: 1000,

  /** Maximum time that `GET /api/v1/changes` waits for a change. */
  @unit("ms") longPoll: 30000,

  /** Maximum number of changes that are kept for subscribers. Older changes are discarded. */
  @unit("changes") changeLogChanges: 100000,

  /** Maximum total size of the values in the changes that are kept for subscribers. Older changes are discarded. */
  @unit("bytes") changeLogValueBytes: 134217728,

  /** Time without a change after which `watch/progress` is sent for a subscription. */
  @unit("ms") watchProgress: 10000,

  /** Maximum number of subscriptions of a connection. */
  @unit("subscriptions") subscriptionsPerConnection: 1000,

  /** Maximum size of the send buffer of a client on `/stream`. A connection that exceeds it is closed with `SLOW_CONSUMER`. */
  @unit("bytes") subscriberBufferBytes: 8388608,

  /** Maximum size of a frame on `/stream` and of a request body over REST. Large enough for a batch of `batchBytes`. */
  @unit("bytes") frameBytes: 5242880,

  /** Maximum nesting depth of arrays and objects in JSON. */
  @unit("levels") jsonNesting: 64,

  /** Maximum length of an error's `message`. */
  @unit("code points") errorMessageLength: 500,

  /** Time within which a write must commit and a linearizable read must be confirmed. */
  @unit("ms") proposalTimeout: 5000,

  /**
   * Maximum time after its `expiresAt` at which a linearizable read or the condition of a write can begin and still find an entry, if the
   * clocks of the nodes agree. Entries expire by the time of the store: the time that the clocks of a majority of the voters have reached.
   * A clock that is set away from that time by more than a second counts again after ten minutes.
   */
  @unit("ms") expiryTolerance: 250,

  /** Maximum number of writes that wait to be committed. Further writes fail with `OVERLOADED`. */
  @unit("proposals") pendingProposals: 10000,

  /** Maximum total size of the writes that wait to be committed. Further writes fail with `OVERLOADED`. */
  @unit("bytes") pendingProposalBytes: 67108864,

  /** Time that clients should wait before they retry after a response with status 503. Sent as `Retry-After`. */
  @unit("s") retryAfter: 1,

  /**
   * Minimum election timeout. A follower that receives nothing from a leader for a random time between this and
   * `electionTimeoutMax` starts an election.
   */
  @unit("ms") electionTimeoutMin: 150,

  /** Maximum election timeout. See `electionTimeoutMin`. */
  @unit("ms") electionTimeoutMax: 300,

  /** Interval between leader heartbeats. */
  @unit("ms") raftHeartbeat: 50,

  /** Maximum number of log entries in an append request. */
  @unit("entries") appendEntries: 100,

  /** Payload size from which no further log entries are added to an append request. */
  @unit("bytes") appendBytes: 4194304,

  /** Maximum number of unanswered append requests to a follower. */
  @unit("appends") appendsInFlight: 64,

  /** Size of the unanswered append requests to a follower from which no more are sent. */
  @unit("bytes") appendsInFlightBytes: 16777216,

  /**
   * Maximum size of the log in memory, and so of everything that waits for a disk, a snapshot or another node. When it is reached,
   * writes wait until the log is truncated. While a node recovers by a snapshot, the log after the snapshot is kept for it: from
   * half of this size on, writes are slowed down, so that the node always catches up.
   */
  @unit("bytes") logBytes: 134217728,

  /** Number of applied log entries after which a snapshot is taken and the log is truncated. */
  @unit("entries") snapshotEntries: 10000,

  /** Size of applied log entries after which a snapshot is taken and the log is truncated. */
  @unit("bytes") snapshotBytes: 33554432,

  /** Number of log entries kept before a snapshot, so that a node that lags slightly behind does not need the snapshot. */
  @unit("entries") snapshotTrailing: 1000,

  /** Maximum size of the log entries kept before a snapshot. */
  @unit("bytes") snapshotTrailingBytes: 8388608,

  /** Time without progress after which the log is no longer kept for a node that recovers by a snapshot. */
  @unit("ms") snapshotPatience: 30000,

  /** Size of a snapshot chunk before base64 encoding. */
  @unit("bytes") snapshotChunkBytes: 262144,

  /** Time without a response after which a snapshot chunk is sent again. */
  @unit("ms") snapshotRetry: 300,

  /** Maximum size of a frame on `/raft`. Large enough for an append request whose payload is fully escaped. */
  @unit("bytes") peerFrameBytes: 67108864,

  /** Maximum size of the send buffer to a peer. Beyond it, messages are dropped, and Raft repeats them. */
  @unit("bytes") peerBufferBytes: 33554432,

  /** Maximum duration of a graceful shutdown of a node. */
  @unit("ms") shutdown: 10000,

  /**
   * Minimum number of revisions skipped when a cluster is restored from a backup. The restored store continues at the time in
   * microseconds, so that revisions of any earlier store are recognised as outdated.
   */
  @unit("revisions") restoreRevisions: 1000000,
}
