import type { Committed } from "../../../event-log/event-log.ts";
import type { Log } from "../../../event-log/log.ts";
import { Replay, type ReplaySink } from "../../../event-log/replay.ts";
import { encode, notify, type Subscriptions } from "./audience.ts";
import type { Channel } from "./channel.ts";
import type { Transport } from "./wire.ts";

/** A client's stay in a room. It first gets what it has missed, and then live events together with all others. */
export class Membership implements ReplaySink {
  readonly #channel: Channel;
  readonly #transport: Transport;
  #names: Subscriptions;
  /** Names that the client has asked for. It receives fewer if its user is restricted. */
  wanted: Subscriptions;
  /** The client has had no event after this one when it joined. */
  readonly fromSeq: number;
  /** Later events are delivered. */
  readonly #untilSeq: number;
  /** Position at which it had everything that was published; null before. */
  liveSince: number | null = null;
  /** Whether it has ended because missed events could not be read. */
  hasFailed = false;
  #replay: Replay | null;
  #running: Promise<void> | null = null;

  constructor(channel: Channel, log: Log, transport: Transport, names: Subscriptions, fromSeq: number) {
    this.#channel = channel;
    this.#transport = transport;
    this.#names = names;
    this.wanted = names;
    this.fromSeq = fromSeq;
    this.#untilSeq = log.committedSeq;
    this.#replay = new Replay(channel.events, this, log, fromSeq);
    channel.replaying.add(this);
  }

  get names(): Subscriptions {
    return this.#names;
  }

  /** Changes the names of the events that the client receives. */
  subscribe(names: Subscriptions): void {
    const { audience } = this.#channel;
    if (this.liveSince === null) {
      this.#names = names;
      return;
    }
    audience.remove(this.#transport, this.#names);
    this.#names = audience.add(this.#transport, names);
  }

  /** Starts sending events. Resolves when they are live, or when the membership has ended. */
  start(): Promise<void> {
    if (this.#replay === null) return Promise.resolve();
    this.#running ??= this.#run(this.#replay);
    return this.#running;
  }

  /** Ends the membership. No more events follow. */
  end(): void {
    this.#replay?.cancel();
    this.#replay = null;
    this.#channel.replaying.delete(this);
    if (this.liveSince !== null) this.#channel.audience.remove(this.#transport, this.#names);
  }

  /** Called with events that are committed before the membership is live. */
  deliver(committed: Committed): void {
    this.#replay?.deliver(committed);
  }

  write(frames: Buffer): void {
    const run = this.#channel.runOf(frames);
    const bytes = encode(run, { wire: this.#transport.wire, names: this.#names }, this.#channel.droppableIn(run));
    if (bytes === null) return;
    this.#transport.write(bytes);
    this.#transport.flush();
  }

  drained(): Promise<void> {
    return this.#transport.drained();
  }

  synced(seq: number): void {
    const { audience, replaying, clock, roomId } = this.#channel;
    this.#replay = null;
    replaying.delete(this);
    this.#names = audience.add(this.#transport, this.#names);
    // Its own position: a cursor from before the end of the replay must not cover the replayed events.
    this.liveSince = ++clock.position;
    notify({ type: "synced", roomId, seq }, [this.#transport]);
  }

  async #run(replay: Replay): Promise<void> {
    try {
      await replay.run(this.#untilSeq);
    } catch (error) {
      this.hasFailed = true;
      this.end();
      this.#channel.onReplayFailure(error);
      notify({ type: "failed", roomId: this.#channel.roomId }, [this.#transport]);
    }
    this.#running = null;
  }
}
