import { ANY_EVENT } from "./definitions.ts";
import type { EventRun, Notice, Transport, Wire } from "./wire.ts";

/** Names of events that a client receives. Clients with the same names may share the set, so it never changes. */
export type Subscriptions = ReadonlySet<string>;

/** Clients of one kind with the same subscriptions, who receive the same bytes. */
interface View {
  readonly wire: Wire;
  readonly names: Subscriptions;
  readonly transports: Set<Transport>;
}

/** Clients that receive the live events of a room. Events are encoded once for all who receive the same. */
export class Audience {
  readonly #views = new Map<Wire, Map<string, View>>();
  /** Views that have received events since the last flush. */
  readonly #written: View[] = [];

  /** Adds a client. Returns its subscriptions, which it shares with others. */
  add(transport: Transport, names: Subscriptions): Subscriptions {
    const { wire } = transport;
    const views = this.#views.get(wire) ?? new Map<string, View>();
    this.#views.set(wire, views);
    const key = subscriptionsKey(names);
    const view = views.get(key) ?? { wire, names, transports: new Set() };
    views.set(key, view);
    view.transports.add(transport);
    return view.names;
  }

  remove(transport: Transport, names: Subscriptions): void {
    const views = this.#views.get(transport.wire);
    const key = subscriptionsKey(names);
    const view = views?.get(key);
    view?.transports.delete(transport);
    if (view?.transports.size === 0) views?.delete(key);
    if (views?.size === 0) this.#views.delete(transport.wire);
  }

  /** Sends events to all who have subscribed to them. Call `flush` afterwards. */
  deliver(run: EventRun): void {
    for (const view of this.#all()) {
      const bytes = encode(run, view);
      if (bytes === null) continue;
      for (const transport of view.transports) transport.write(bytes);
      this.#written.push(view);
    }
  }

  flush(): void {
    for (const { transports } of this.#written) for (const transport of transports) transport.flush();
    this.#written.length = 0;
  }

  /** Counts the clients that receive an event. */
  countOf(name: string): number {
    let count = 0;
    for (const { names, transports } of this.#all()) if (includes(names, name)) count += transports.size;
    return count;
  }

  *#all(): Generator<View> {
    for (const views of this.#views.values()) yield* views.values();
  }
}

/** Encodes the events of a run that a client has subscribed to. Returns null if there are none. */
export function encode(run: EventRun, { wire, names }: Pick<View, "wire" | "names">): Buffer | null {
  if (names.has(ANY_EVENT)) return wire.encode === null ? run.frames : wire.encode(run);
  const events = run.events.filter(({ name }) => names.has(name));
  if (events.length === 0) return null;
  if (wire.encode !== null) return wire.encode({ roomId: run.roomId, epoch: run.epoch, frames: run.frames, events });
  if (events.length === run.events.length) return run.frames;
  return Buffer.concat(events.map(({ frame, end }) => run.frames.subarray(frame, end)));
}

/** Sends a notice to clients, encoded once for each kind. */
export function notify(notice: Notice, transports: Iterable<Transport>): void {
  const encoded = new Map<Wire, Buffer | null>();
  for (const transport of transports) {
    const { wire } = transport;
    const known = encoded.get(wire);
    const bytes = known === undefined ? wire.notice(notice) : known;
    encoded.set(wire, bytes);
    if (bytes === null) continue;
    transport.write(bytes);
    transport.flush();
  }
}

function includes(names: Subscriptions, name: string): boolean {
  return names.has(ANY_EVENT) || names.has(name);
}

function subscriptionsKey(names: Subscriptions): string {
  return [...names].sort().join(" ");
}
