import { LIMITS } from "../../generated/concordance/limits.ts";
import type { NodeOptions } from "../config/options.ts";
import type { RaftOptions } from "../raft/options.ts";
import type { EncodedCommand } from "../store/command.ts";

/** Configuration of the core: limits of the spec, and the configurable timeouts. */
export function raftOptions({ electionMs, heartbeatMs }: Pick<NodeOptions, "electionMs" | "heartbeatMs">): Partial<RaftOptions> {
  return {
    electionTimeoutMinMs: electionMs,
    electionTimeoutMaxMs: electionMs * 2,
    heartbeatIntervalMs: heartbeatMs,
    maxAppendEntries: LIMITS.appendEntries,
    maxAppendBytes: LIMITS.appendBytes,
    maxInflight: LIMITS.appendsInFlight,
    maxInflightBytes: LIMITS.appendsInFlightBytes,
    snapshotThreshold: LIMITS.snapshotEntries,
    snapshotBytes: LIMITS.snapshotBytes,
    snapshotTrailing: LIMITS.snapshotTrailing,
    snapshotTrailingBytes: LIMITS.snapshotTrailingBytes,
    maxLogBytes: LIMITS.logBytes,
    maxWaitingBytes: LIMITS.pendingProposalBytes,
    recoveryTimeoutMs: LIMITS.snapshotPatience,
    snapshotRetryMs: LIMITS.snapshotRetry,
    proposalTimeoutMs: LIMITS.proposalTimeout,
    payloadBytes: (payload) => bytesInMemory((payload as EncodedCommand).text),
  };
}

/** Memory that a text takes at most: one byte per character, or two if not all are ASCII. */
function bytesInMemory(text: string): number {
  return Buffer.byteLength(text) === text.length ? text.length : 2 * text.length;
}
