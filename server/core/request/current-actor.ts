import { AsyncLocalStorage } from "node:async_hooks";
import type { Actor } from "../storage/journal-entry.ts";

/**
 * Caller of the request that is being handled. For changes in the configuration store, whose entries in the journal are written later and
 * from what the store reports. All other changes pass `Call.actor` on.
 */
export const currentActor = new AsyncLocalStorage<Actor>();
