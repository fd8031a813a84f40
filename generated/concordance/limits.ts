// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.

export const LIMITS = {
  /** Maximum length of a namespace. In bytes. */
  namespaceBytes: 512,
  /** Maximum length of a key. In bytes. */
  keyBytes: 512,
  /** Maximum size of a value as JSON. In bytes. */
  valueBytes: 1048576,
  /** Maximum length of the author of a change. In code points. */
  actorLength: 256,
  /** Maximum number of operations in a batch. In operations. */
  batchOperations: 256,
  /** Maximum size of the operations of a batch as JSON. In bytes. */
  batchBytes: 4194304,
  /** Maximum and default number of entries in a page. In entries. */
  listLimit: 1000,
  /**
   * Maximum total size of the values in a page of entries or changes, which may therefore contain fewer than `limit`. `kv/mget`
   * has no pages and fails with `TOO_LARGE` instead. In bytes.
   */
  pageBytes: 4194304,
  /** Maximum number of keys in a `kv/mget` call. In keys. */
  mgetKeys: 1000,
  /** Maximum number of changes in a response to `GET /api/v1/changes`. Exceeded only to keep the changes of a batch together. In changes. */
  changesLimit: 1000,
  /** Maximum time that `GET /api/v1/changes` waits for a change. In ms. */
  longPoll: 30000,
  /** Maximum number of changes that are kept for subscribers. Older changes are discarded. In changes. */
  changeLogChanges: 100000,
  /** Maximum total size of the values in the changes that are kept for subscribers. Older changes are discarded. In bytes. */
  changeLogValueBytes: 134217728,
  /** Time without a change after which `watch/progress` is sent for a subscription. In ms. */
  watchProgress: 10000,
  /** Maximum number of subscriptions of a connection. In subscriptions. */
  subscriptionsPerConnection: 1000,
  /** Maximum size of the send buffer of a client on `/stream`. A connection that exceeds it is closed with `SLOW_CONSUMER`. In bytes. */
  subscriberBufferBytes: 8388608,
  /** Maximum size of a frame on `/stream` and of a request body over REST. Large enough for a batch of `batchBytes`. In bytes. */
  frameBytes: 5242880,
  /** Maximum nesting depth of arrays and objects in JSON. In levels. */
  jsonNesting: 64,
  /** Maximum length of an error's `message`. In code points. */
  errorMessageLength: 500,
  /** Time within which a write must commit and a linearizable read must be confirmed. In ms. */
  proposalTimeout: 5000,
  /**
   * Maximum time after its `expiresAt` at which a linearizable read or the condition of a write can begin and still find an entry, if the
   * clocks of the nodes agree. Entries expire by the time of the store: the time that the clocks of a majority of the voters have reached.
   * A clock that is set away from that time by more than a second counts again after ten minutes. In ms.
   */
  expiryTolerance: 250,
  /** Maximum number of writes that wait to be committed. Further writes fail with `OVERLOADED`. In proposals. */
  pendingProposals: 10000,
  /** Maximum total size of the writes that wait to be committed. Further writes fail with `OVERLOADED`. In bytes. */
  pendingProposalBytes: 67108864,
  /** Time that clients should wait before they retry after a response with status 503. Sent as `Retry-After`. In s. */
  retryAfter: 1,
  /**
   * Minimum election timeout. A follower that receives nothing from a leader for a random time between this and
   * `electionTimeoutMax` starts an election. In ms.
   */
  electionTimeoutMin: 150,
  /** Maximum election timeout. See `electionTimeoutMin`. In ms. */
  electionTimeoutMax: 300,
  /** Interval between leader heartbeats. In ms. */
  raftHeartbeat: 50,
  /** Maximum number of log entries in an append request. In entries. */
  appendEntries: 100,
  /** Payload size from which no further log entries are added to an append request. In bytes. */
  appendBytes: 4194304,
  /** Maximum number of unanswered append requests to a follower. In appends. */
  appendsInFlight: 64,
  /** Size of the unanswered append requests to a follower from which no more are sent. In bytes. */
  appendsInFlightBytes: 16777216,
  /**
   * Maximum size of the log in memory, and so of everything that waits for a disk, a snapshot or another node. When it is reached,
   * writes wait until the log is truncated. While a node recovers by a snapshot, the log after the snapshot is kept for it: from
   * half of this size on, writes are slowed down, so that the node always catches up. In bytes.
   */
  logBytes: 134217728,
  /** Number of applied log entries after which a snapshot is taken and the log is truncated. In entries. */
  snapshotEntries: 10000,
  /** Size of applied log entries after which a snapshot is taken and the log is truncated. In bytes. */
  snapshotBytes: 33554432,
  /** Number of log entries kept before a snapshot, so that a node that lags slightly behind does not need the snapshot. In entries. */
  snapshotTrailing: 1000,
  /** Maximum size of the log entries kept before a snapshot. In bytes. */
  snapshotTrailingBytes: 8388608,
  /** Time without progress after which the log is no longer kept for a node that recovers by a snapshot. In ms. */
  snapshotPatience: 30000,
  /** Size of a snapshot chunk before base64 encoding. In bytes. */
  snapshotChunkBytes: 262144,
  /** Time without a response after which a snapshot chunk is sent again. In ms. */
  snapshotRetry: 300,
  /** Maximum size of a frame on `/raft`. Large enough for an append request whose payload is fully escaped. In bytes. */
  peerFrameBytes: 67108864,
  /** Maximum size of the send buffer to a peer. Beyond it, messages are dropped, and Raft repeats them. In bytes. */
  peerBufferBytes: 33554432,
  /** Maximum duration of a graceful shutdown of a node. In ms. */
  shutdown: 10000,
  /**
   * Minimum number of revisions skipped when a cluster is restored from a backup. The restored store continues at the time in
   * microseconds, so that revisions of any earlier store are recognised as outdated. In revisions.
   */
  restoreRevisions: 1000000,
} as const;
