import type { RelayedCaller } from "./relayed-caller.ts";

/*
 * A link is a WebSocket from the gateway of a client to an owner. Its text frames are those of the client and for the client, unchanged.
 * Its binary frames are the signals below, as JSON. A gateway ignores signals that it does not know, so that versions can be mixed.
 */

export const LINK_PATH = "/relay/ws";

/** Query parameters of the upgrade. */
export type LinkQuery = {
  readonly clientId: string;
  /** IP address of the client. */
  readonly address: string;
  /** ID of the client's gateway. */
  readonly from: string;
};

/** State of a client at an owner, which is lost if the link breaks. */
export interface RelayedClientState {
  /** Number of joined sessions. */
  readonly sessions: number;
  readonly hasRooms: boolean;
}

/** A signal to the owner. */
export type SignalToOwner =
  /** Precedes the first message, and follows each change. `joinedElsewhere` counts towards the limit of joined sessions. */
  | { readonly type: "caller"; readonly caller: RelayedCaller; readonly joinedElsewhere: number }
  /** Answers a `probe`. */
  | { readonly type: "drained" };

/** A signal to the client's gateway. */
export type SignalFromOwner =
  /** The message was answered. `outcome` is `ok` or an error code. */
  | { readonly type: "handled"; readonly outcome: string; readonly holdings: RelayedClientState }
  /** The message had no effect, because the gateway is not the owner or shuts down. */
  | { readonly type: "declined" }
  | { readonly type: "holdings"; readonly holdings: RelayedClientState }
  /** Asks for `drained` once the client has read most of what was sent before. It paces replays and large replies. */
  | { readonly type: "probe" }
  /** Selects the rate limit for further events of this name. */
  | { readonly type: "droppable"; readonly roomId: string; readonly event: string; readonly isDroppable: boolean }
  /** The next frame is a reply, which may exceed the send buffer of the client. */
  | { readonly type: "reply" };

export function encodeSignal(signal: SignalToOwner | SignalFromOwner): Buffer {
  return Buffer.from(JSON.stringify(signal));
}
