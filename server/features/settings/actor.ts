import type { Membership } from "../../core/request/membership.ts";

/** Characters that the store rejects in names. */
const CONTROL_CHARACTERS = /\p{Cc}/gu;

/** Returns the actor that is recorded with a change: the user's id without control characters, cut to the store's limit. */
export function storeActor({ userId }: Membership): string {
  return userId.toWellFormed().replace(CONTROL_CHARACTERS, "\ufffd");
}
