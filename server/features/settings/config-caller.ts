import type { Membership } from "../../core/request/membership.ts";

/** Characters that the store rejects in names. */
const CONTROL_CHARACTERS = /\p{Cc}/gu;

/** Receiver of configuration changes. */
export interface ConfigSubscriber {
  /** Receives a `config/update` notification as JSON text. Must not throw. */
  notify(notification: string): void;
}

/** Caller of `config/*`: the membership decides on access, the subscriber receives updates. */
export interface ConfigCaller {
  readonly membership: Membership;
  readonly subscriber: ConfigSubscriber;
}

/** Returns the actor that is recorded with a change: the user's id without control characters, cut to the store's limit. */
export function storeActor({ userId }: Membership): string {
  return userId.toWellFormed().replace(CONTROL_CHARACTERS, "\ufffd");
}
