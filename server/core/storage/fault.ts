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

/** Returns the fault for a session whose database and registry differ. @param missing events that the database lacks; negative if it has more */
export function lossFault(tenantId: string, sessionId: string, missing: number): Fault {
  const message =
    missing > 0
      ? `The database of the session was missing or older than the registry. Events lost: ${missing}.`
      : "The registry of the tenant is older than the database of the session. It may lack sessions, members and charges.";
  return { sessionId, tenantId, error: new StorageError("lost", message) };
}
