import { StorageError, type StorageFailure, toStorageError } from "../../../packages/event-log/storage-error.ts";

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

/** Returns the fault for a sync that has failed in the background. */
export function syncFault(error: unknown): Fault {
  const { failure, message } = toStorageError(error);
  return { sessionId: "", tenantId: "", error: new StorageError(failure, `Syncing to the disk failed: ${message}`) };
}
