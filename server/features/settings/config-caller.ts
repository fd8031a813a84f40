import type { Membership } from "../../core/request/membership.ts";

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
