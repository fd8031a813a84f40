/** Configuration of a node. All nodes of a cluster should use the same values. */
export interface RaftOptions {
  /** A follower starts an election after receiving nothing for a random time between these two. */
  readonly electionTimeoutMinMs: number;
  readonly electionTimeoutMaxMs: number;
  readonly heartbeatIntervalMs: number;
  /** Maximum number of entries per append. */
  readonly maxAppendEntries: number;
  /** No entry is added to an append once its payloads have reached this size. */
  readonly maxAppendBytes: number;
  /** Size of a payload in bytes. */
  readonly payloadBytes: (payload: unknown) => number;
  /** Maximum number of unanswered appends per follower. */
  readonly maxInflight: number;
  /** No append is sent while the unanswered ones have at least this size. */
  readonly maxInflightBytes: number;
  /** Number of applied entries after which a snapshot is requested. */
  readonly snapshotThreshold: number;
  /** Size of the applied entries after which a snapshot is requested. */
  readonly snapshotBytes: number;
  /** Number of entries kept before a snapshot, so that a follower that lags slightly does not need the snapshot. */
  readonly snapshotTrailing: number;
  /** Maximum size of the entries kept before a snapshot. */
  readonly snapshotTrailingBytes: number;
  /**
   * Size of the log in memory from which the leader appends no proposals. Half of it is available for entries that only followers
   * need. While a follower recovers by a snapshot it may need more, and proposals are slowed down. The log of a follower may become
   * twice as large.
   */
  readonly maxLogBytes: number;
  /** Maximum size of the proposals that wait for room in the log. Further ones are rejected. */
  readonly maxWaitingBytes: number;
  /** Time without progress after which the log is no longer kept for a follower that recovers by a snapshot. */
  readonly recoveryTimeoutMs: number;
  /** Time after which an unanswered chunk is sent again. */
  readonly snapshotRetryMs: number;
  /** Client timeout. Used by the shell only, not by the core. */
  readonly proposalTimeoutMs: number;
}

export const DEFAULT_OPTIONS: RaftOptions = {
  electionTimeoutMinMs: 150,
  electionTimeoutMaxMs: 300,
  heartbeatIntervalMs: 50,
  maxAppendEntries: 100,
  maxAppendBytes: 4 * 1024 * 1024,
  payloadBytes: () => 0,
  maxInflight: 64,
  maxInflightBytes: 16 * 1024 * 1024,
  snapshotThreshold: 10_000,
  snapshotBytes: 32 * 1024 * 1024,
  snapshotTrailing: 1_000,
  snapshotTrailingBytes: 8 * 1024 * 1024,
  maxLogBytes: 128 * 1024 * 1024,
  maxWaitingBytes: 64 * 1024 * 1024,
  recoveryTimeoutMs: 30_000,
  snapshotRetryMs: 300,
  proposalTimeoutMs: 5_000,
};
