import { ERROR_CODES } from "../generated/concordance/error-codes.ts";
import { LIMITS } from "../generated/concordance/limits.ts";
import type { ErrorCode } from "../generated/concordance/types.ts";

/** Error codes of a full disk, an exhausted quota or a limit on file sizes. SQLite reports the third one when it opens a file on a full disk. */
const DISK_FULL_CODES = ["SQLITE_FULL", "ENOSPC", "SQLITE_IOERR_SHMSIZE", "EDQUOT", "EFBIG"];

/** Additional fields of an error. They depend on its code. */
export type ErrorData = Readonly<Record<string, unknown>>;

/** An error with a code of the spec. The message is sent to the client: include no internal data. */
export class ConcordanceError extends Error {
  override readonly name = "ConcordanceError";
  readonly code: ErrorCode;
  readonly data: ErrorData;

  constructor(code: ErrorCode, message: string, data: ErrorData = {}) {
    super(message.slice(0, LIMITS.errorMessageLength));
    this.code = code;
    this.data = data;
  }

  get httpStatus(): number {
    return ERROR_CODES[this.code].httpStatus;
  }

  get rpcCode(): number {
    return ERROR_CODES[this.code].rpcCode;
  }
}

/** Rejects a call that only the leader can process. @param leader address of the leader, if known */
export function notLeader(leader: string | null): ConcordanceError {
  if (leader === null) return noLeader();
  return new ConcordanceError("NOT_LEADER", "This node is not the leader.", { leader });
}

export function noLeader(): ConcordanceError {
  return new ConcordanceError("NO_LEADER", "The cluster has no leader at the moment. Retry later.");
}

/** The only error after which a write may still take effect. */
export function outcomeUnknown(): ConcordanceError {
  return new ConcordanceError("PROPOSAL_TIMEOUT", "The write did not commit in time. Its outcome is unknown: it may still take effect.");
}

export function overloaded(): ConcordanceError {
  return new ConcordanceError("OVERLOADED", "Too many writes are waiting to be committed. This write had no effect.");
}

export function readTimedOut(): ConcordanceError {
  return new ConcordanceError("NO_LEADER", "The read could not be confirmed as up to date in time.");
}

export function transferTimedOut(): ConcordanceError {
  return new ConcordanceError("TRANSFER_FAILED", "The target node did not take over leadership in time.");
}

export function noTransferTarget(): ConcordanceError {
  return new ConcordanceError("TRANSFER_FAILED", "No eligible voter is available for the leadership transfer.");
}

export function storageFailed(): ConcordanceError {
  return new ConcordanceError(
    "STORAGE_FAILED",
    "This node could not write to its disk and has stopped serving. Fix the disk, then restart the node.",
  );
}

export function diskFull(): ConcordanceError {
  return new ConcordanceError("STORAGE_FAILED", "The disk of this node is full. The node continues by itself when there is room.");
}

/** @param occupant ID of the member that has the address */
export function addressInUse(address: string, occupant: string): ConcordanceError {
  const message = `The cluster already has a member at ${address}: ${occupant}. Remove it first with "concordance remove ${occupant}", or use another address.`;
  return new ConcordanceError("INVALID_REQUEST", message, {
    details: [{ path: "/address", message: "must not be the address of another member" }],
  });
}

/** @param found ID of the node at this address, or null if there is none */
export function wrongAddress(id: string, address: string, found: string | null): ConcordanceError {
  const reason = found === null ? "no node responds there" : `the node there is ${found}`;
  return new ConcordanceError("INVALID_REQUEST", `The member ${id} is not at ${address}: ${reason}.`, {
    details: [{ path: "/address", message: "must be the address of this member" }],
  });
}

/** @param id ID of this node */
export function dataLost(id: string): ConcordanceError {
  return new ConcordanceError(
    "STORAGE_FAILED",
    `The node ${id} has lost data that it had acknowledged, because its data folder was lost or replaced by an older copy. It no longer takes part in the cluster. Remove it with "concordance remove ${id}", then add a node with another ID and an empty data folder.`,
  );
}

/** @param id ID of this node */
export function removedFromCluster(id: string): ConcordanceError {
  return new ConcordanceError(
    "NO_LEADER",
    `The node ${id} was removed from the cluster. Use another node. To add this one again, run "concordance join ${id} HOST:PORT" with its address.`,
  );
}

export function tlsRequired(): ConcordanceError {
  return new ConcordanceError("INVALID_REQUEST", "This node requires TLS. Begin its address with https://.");
}

export function notJoined(): ConcordanceError {
  return new ConcordanceError("NO_LEADER", "This node has not joined its cluster yet. Its log says what it waits for.");
}

export function shuttingDown(): ConcordanceError {
  return new ConcordanceError("SHUTTING_DOWN", "This node is shutting down.");
}

/** @param clusterId cluster of this node */
export function compacted(compactedTo: number, clusterId: string): ConcordanceError {
  return new ConcordanceError("COMPACTED", "The changes after this revision have been compacted. Read the entries again.", {
    compactedTo,
    clusterId,
  });
}

/** Whether a file could not be written because there was no space. */
export function isDiskFull(error: Error): boolean {
  return DISK_FULL_CODES.includes((error as { code?: string }).code ?? "");
}
