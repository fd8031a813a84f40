import type { ExtendedJoinReply, NumberedMessage, TriggerReply } from "../protocol.ts";
import type { DialogueError } from "./dialogue-error.ts";
import { Handlers } from "./handlers.ts";
import { JoinedRoom } from "./joined-room.ts";
import type { Requests } from "./requests.ts";
import { RoomContext, type RoomLink } from "./room-context.ts";

/** Time for which an event is sent again, in ms. The server recognizes it for twice as long. */
const TRIGGER_MS = 60_000;

/** The rooms that a client is in. */
export class Memberships implements RoomLink {
  readonly onJoined = new Handlers<[RoomContext]>();
  readonly onHistory = new Handlers<[string, NumberedMessage[]]>();
  readonly #requests: Requests;
  readonly #onError: (error: DialogueError) => void;
  readonly #rooms = new Map<string, { readonly state: JoinedRoom; readonly context: RoomContext }>();
  readonly #joining = new Map<string, Promise<RoomContext>>();
  /** Distinguishes its events from those of other clients of the user. */
  readonly #eventPrefix = crypto.getRandomValues(new Uint32Array(3)).join("");
  #events = 0;

  constructor(requests: Requests, onError: (error: DialogueError) => void) {
    this.#requests = requests;
    this.#onError = onError;
  }

  state(roomId: string): JoinedRoom | undefined {
    return this.#rooms.get(roomId)?.state;
  }

  context(roomId: string): RoomContext | undefined {
    return this.#rooms.get(roomId)?.context;
  }

  async join(roomId: string): Promise<RoomContext> {
    const known = this.context(roomId) ?? this.#joining.get(roomId);
    if (known !== undefined) return known;
    const joining = this.#join(roomId).finally(() => this.#joining.delete(roomId));
    this.#joining.set(roomId, joining);
    return joining;
  }

  /** Adds a room that the client has entered, unless it knows it. */
  entered(reply: ExtendedJoinReply): RoomContext {
    const known = this.context(reply.roomId);
    if (known !== undefined) return known;
    const state = new JoinedRoom(reply);
    const context = new RoomContext(state, this);
    this.#rooms.set(state.id, { state, context });
    this.onJoined.call(context);
    if (reply.history?.length) this.onHistory.call(state.id, reply.history);
    return context;
  }

  /** Enters all rooms again, on a new connection. */
  rejoin(): void {
    for (const { state } of this.#rooms.values()) {
      state.isEntered = false;
      const onReply = (reply: ExtendedJoinReply) => state.hasEnded || state.rejoined(reply);
      this.#requests.send("join", state.rejoinRequest(), { limitMs: null, isRepeatable: false, onReply }).catch((error: DialogueError) => {
        // The next connection tries again.
        if (error.code === "DISCONNECTED" || state.hasEnded) return;
        this.remove(state.id);
        this.#onError(error);
      });
    }
  }

  remove(roomId: string): void {
    const state = this.state(roomId);
    this.#rooms.delete(roomId);
    state?.end();
  }

  removeAll(): void {
    for (const roomId of [...this.#rooms.keys()]) this.remove(roomId);
  }

  trigger(roomId: string, event: string, data: unknown, meta: object | undefined): Promise<{ seq: number }> {
    const request = { roomId, event, data, meta, clientEventId: `${this.#eventPrefix}-${++this.#events}` };
    return this.#reported(this.#requests.send<TriggerReply>("trigger", request, { limitMs: TRIGGER_MS }).then(({ seq }) => ({ seq })));
  }

  subscribe(room: JoinedRoom, request: string, eventName?: string): Promise<void> {
    const onReply = ({ events }: { events: string[] }) => {
      room.subscriptions = events;
    };
    return this.#reported(this.#requests.send(request, { roomId: room.id, eventName }, { limitMs: TRIGGER_MS, onReply }).then(ignore));
  }

  async history(request: object): Promise<NumberedMessage[]> {
    return (await this.#requests.send<{ events: NumberedMessage[] }>("getHistory", request)).events;
  }

  leave(room: JoinedRoom): Promise<void> {
    if (room.hasEnded) return Promise.resolve();
    const left = this.#requests.send("leave", { roomId: room.id }).then(ignore, (error: DialogueError) => {
      // A later connection does not enter the room.
      if (error.code !== "TIMEOUT" && error.code !== "DISCONNECTED") throw error;
    });
    this.remove(room.id);
    return this.#reported(left);
  }

  async #join(roomId: string): Promise<RoomContext> {
    let context: RoomContext | undefined;
    const onReply = (reply: ExtendedJoinReply) => {
      context = this.entered(reply);
    };
    try {
      await this.#requests.send("join", { roomId }, { onReply });
    } catch (error) {
      // The server may still enter the room.
      if ((error as DialogueError).code === "TIMEOUT") this.#requests.send("leave", { roomId }).catch(ignore);
      throw error;
    }
    return context as RoomContext;
  }

  /** Passes the error of a promise to the application, so that the promise need not be awaited. */
  #reported<Value>(promise: Promise<Value>): Promise<Value> {
    promise.catch(this.#onError);
    return promise;
  }
}

function ignore(): void {}
