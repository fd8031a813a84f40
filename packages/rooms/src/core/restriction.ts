import { textFrames } from "../../../event-log/text-frame.ts";
import type { Subscriptions } from "./audience.ts";
import { ANY_EVENT, type RoomDefinition } from "./definitions.ts";
import { EventFormat, parseEvent } from "./events.ts";
import type { Restriction, RoomRights, RoomUser } from "./participant.ts";
import type { EventRun, Wire } from "./wire.ts";

type Rights = Omit<RoomRights, "roomId">;

const ALL: Rights = { send: [ANY_EVENT], receive: [ANY_EVENT], presence: true };
const NONE: Rights = { send: [], receive: [] };

/** Redacting wires, by their function and their plain wire. */
const WIRES = new WeakMap<Restriction["redact"], Map<Wire, Wire>>();

/** Returns the rights that the restriction of a user leaves in a room; all without one. */
export function rightsIn({ restriction }: RoomUser, roomId: string): Rights {
  return restriction === undefined ? ALL : (restriction.rooms.find((room) => room.roomId === roomId) ?? NONE);
}

/** Whether a list of event names covers a name. */
export function covers(names: readonly string[], name: string): boolean {
  return names.includes(ANY_EVENT) || names.includes(name);
}

/** Returns the event names that are both wanted and allowed. */
export function narrow(wanted: Subscriptions, allowed: readonly string[]): Subscriptions {
  if (allowed.includes(ANY_EVENT)) return wanted;
  return new Set(allowed.filter((name) => wanted.has(ANY_EVENT) || wanted.has(name)));
}

/** Returns the names of the events of a room that a user may know. */
export function eventNamesFor(user: RoomUser, { id, events }: RoomDefinition): string[] {
  const { send, receive } = rightsIn(user, id);
  return [...narrow(new Set(events.map(({ name }) => name)), [...send, ...receive])];
}

/** Returns the wire that encodes events as a user may see them. */
export function wireFor({ restriction }: RoomUser, plain: Wire): Wire {
  if (restriction === undefined) return plain;
  const { redact } = restriction;
  const encode = (run: EventRun): Buffer => {
    const redacted = redactRun(run, restriction);
    return plain.encode?.(redacted) ?? redacted.frames;
  };
  const wires = WIRES.get(redact) ?? new Map<Wire, Wire>();
  const wire = wires.get(plain) ?? { ...plain, encode };
  WIRES.set(redact, wires.set(plain, wire));
  return wire;
}

function redactRun(run: EventRun, { redact, parseJson }: Restriction): EventRun {
  const format = new EventFormat(run.roomId);
  const texts = run.events.map(({ seq, ts, start, end }) => {
    const json = run.frames.toString("utf8", start, end);
    const event = parseEvent(json, parseJson);
    const shown = redact(event);
    return shown === event ? json : format.write(seq, ts, shown, JSON.stringify(shown.data), JSON.stringify(shown.meta));
  });
  const frames = textFrames(texts);
  return { ...run, frames, events: format.spans(frames) };
}
