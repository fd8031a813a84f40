import type { Participant, RoomUser } from "./participant.ts";

export type { Participant };

/** An event within a sequence of frames. Numbers are offsets. */
export interface EventSpan {
  readonly seq: number;
  readonly ts: number;
  readonly name: string;
  /** Start of its frame. */
  readonly frame: number;
  /** Start of its JSON. */
  readonly start: number;
  /** Start of its JSON after `ts`, which begins with `,"event":`. */
  readonly rest: number;
  readonly end: number;
}

/** Consecutive events of a room, without those that a client has not subscribed to. */
export interface EventRun {
  readonly roomId: string;
  readonly epoch: string;
  /** Text frames. */
  readonly frames: Buffer;
  readonly events: readonly EventSpan[];
}

/** A message to the members of a room that is not an event. */
export type Notice =
  /** All events that the client has missed were sent. Later ones are live. */
  | { readonly type: "synced"; readonly roomId: string; readonly seq: number }
  /** People have entered or left. In a large room, only their number is known. */
  | {
      readonly type: "presence";
      readonly roomId: string;
      readonly size: number;
      readonly joined?: readonly Participant[];
      readonly left?: readonly Participant[];
    }
  /** The room was deleted, or the client may not see it any longer. It is no longer in the room. */
  | { readonly type: "deleted"; readonly roomId: string }
  /** Reading missed events failed. The client is no longer in the room. */
  | { readonly type: "failed"; readonly roomId: string };

/** Encoding of messages for one kind of client. All clients of a kind share one object, so that messages are encoded once for all. */
export interface Wire {
  /** Encodes events. Null if clients get the text frames of the log as they are. */
  readonly encode: ((run: EventRun) => Buffer) | null;
  /** Encodes a notice. Returns null if this kind of client gets none. */
  notice(notice: Notice): Buffer | null;
}

/** Connection to a client. */
export interface Transport {
  readonly wire: Wire;
  /** Sends bytes, at the latest when `flush` is called. */
  write(bytes: Buffer): void;
  /** Called after the last `write` of a commit. */
  flush(): void;
  /** Resolves when the client has read most of what was sent, or has disconnected. */
  drained(): Promise<void>;
  /** Resolves when the client confirms that it has read all that was flushed; possibly never if it disconnects. Absent if it cannot confirm. */
  confirmRead?(): Promise<void>;
  /** Without `confirmRead`: whether data waits in this process for the client. */
  readonly isBehind?: boolean;
}

/** A client as rooms and hooks see it. `Client` adds its requests. */
export interface RoomClient {
  readonly id: string;
  readonly transport: Transport;
  readonly user: RoomUser;
  /** Whether it is in a room. */
  isIn(roomId: string): boolean;
  /** Whether the server has put it into a room. */
  isGranted(roomId: string): boolean;
  /** Leaves a room. Does nothing if it is not there. */
  leave(roomId: string): void;
  /** Ends its membership of a room. For the core. @param isLost whether its user may reconnect soon */
  remove(roomId: string, isLost: boolean): void;
  /** Remembers that it was notified that it is no longer in a room, which it may not have received. For the core and bindings. */
  noteRemoval(roomId: string): void;
}
