import { ANY_EVENT } from "./definitions.ts";
import { DropWindow } from "./drop-window.ts";
import type { EventRun, EventSpan, Notice, Transport, Wire } from "./wire.ts";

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

  /** Windows that have taken events since the last flush. */
  readonly #taken: DropWindow[] = [];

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

  /** Sends events to all who have subscribed to them. Call `flush` afterwards. @param droppable those of them that slow clients skip */
  deliver(run: EventRun, droppable: readonly EventSpan[]): void {
    for (const view of this.#all()) {
      if (droppable.length > 0 && droppable.some(({ name }) => includes(view.names, name))) {
        this.#deliverWithinWindows(run, droppable, view);
        continue;
      }
      const bytes = encode(run, view);
      if (bytes === null) continue;
      for (const transport of view.transports) transport.write(bytes);
      this.#written.push(view);
    }
  }

  flush(): void {
    for (const { transports } of this.#written) for (const transport of transports) transport.flush();
    this.#written.length = 0;
    for (const window of this.#taken) window.sent();
    this.#taken.length = 0;
  }

  /** Counts the clients that receive an event. */
  countOf(name: string): number {
    let count = 0;
    for (const { names, transports } of this.#all()) if (includes(names, name)) count += transports.size;
    return count;
  }

  /** Sends events, and of the droppable ones the newest that fit into each client's window. */
  #deliverWithinWindows(run: EventRun, droppable: readonly EventSpan[], view: View): void {
    const newestFirst = droppable.filter(({ name }) => includes(view.names, name)).reverse();
    const sizes = newestFirst.map(({ frame, end }) => end - frame);
    const encoded = new Map<number, Buffer | null>();
    for (const transport of view.transports) {
      const window = DropWindow.of(transport);
      const count = window.take(sizes);
      if (count > 0) this.#taken.push(window);
      if (!encoded.has(count)) encoded.set(count, encode(run, view, newestFirst.slice(count)));
      const bytes = encoded.get(count);
      if (bytes) transport.write(bytes);
    }
    this.#written.push(view);
  }

  *#all(): Generator<View> {
    for (const views of this.#views.values()) yield* views.values();
  }
}

/** Encodes the events of a run that a client has subscribed to, except dropped ones. Returns null if there are none. */
export function encode(run: EventRun, { wire, names }: Pick<View, "wire" | "names">, dropped: readonly EventSpan[] = []): Buffer | null {
  if (names.has(ANY_EVENT) && dropped.length === 0) return wire.encode === null ? run.frames : wire.encode(run);
  const omitted = new Set(dropped);
  const events = run.events.filter((event) => includes(names, event.name) && !omitted.has(event));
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
