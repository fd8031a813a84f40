import type { StorageError, StorageFailure } from "../../../packages/event-log/storage-error.ts";

/** An error that occurred in the background. The IDs are empty if it does not concern a single session. */
export interface Fault {
  sessionId: string;
  tenantId: string;
  error: StorageError;
}

/** Representation of an error in messages between threads. */
export interface TransferredError {
  failure: StorageFailure;
  message: string;
}
