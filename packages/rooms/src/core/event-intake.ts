import { eventJson } from "../generated/event-json.ts";
import type { OpenLog } from "./channel.ts";
import { checkEventName, definitionOf, describeIssues, type EventDefinition, storedEvents } from "./definitions.ts";
import { type DraftEvent, parseEvent, type RoomEvent } from "./events.ts";
import type { History } from "./history.ts";
import type { HookRunner } from "./hooks.ts";
import { CLIENT_EVENT_ID_LENGTH, DATA_BYTES, HOOK_MS, META_BYTES, WAITING_EVENTS } from "./limits.ts";
import type { Intake, Room, Triggered } from "./room.ts";
import { type ErrorHandler, RoomError } from "./room-error.ts";
import type { IdentifiedEvent } from "./storage.ts";
import { andThen, withTimeLimit } from "./time-limit.ts";

/** Parts that the intakes of all rooms share. */
export interface IntakeParts {
  readonly hooks: HookRunner;
  readonly stored: History;
  readonly onError: ErrorHandler;
  /** Called with the size of an event that is about to enter the history of a room. Throws to reject it. */
  readonly admitStored?: ((room: Room, bytes: number, event: EventDefinition, from: string) => void | Promise<void>) | undefined;
}

/** An event that may be appended, with its data and `meta` as JSON. */
interface CheckedEvent {
  readonly draft: DraftEvent;
  readonly data: string;
  readonly meta: string | undefined;
}

/** Takes the events that are sent to a room: checks them, asks the application, and appends them to the log in the order of arrival. */
export class EventIntake implements Intake {
  readonly #room: Room;
  readonly #parts: IntakeParts;
  readonly #reliable = { checks: new OrderedTasks(), appends: new OrderedTasks() };
  /** Droppable events have their own order, so that others do not wait for their schemas and hooks. */
  readonly #droppable = { checks: new OrderedTasks(), appends: new OrderedTasks() };

  constructor(room: Room, parts: IntakeParts) {
    this.#room = room;
    this.#parts = parts;
  }

  get isIdle(): boolean {
    return this.#reliable.appends.length + this.#droppable.appends.length === 0;
  }

  async send(draft: DraftEvent, awaitsCommit = true): Promise<Triggered> {
    return await this.submit(draft, awaitsCommit);
  }

  submit(draft: DraftEvent, awaitsCommit = true): Promise<Triggered> {
    const { channel, id, definition } = this.#room;
    checkEventName(draft.event);
    const event = definitionOf(definition, draft.event);
    if (event === undefined) throw new RoomError("EVENT_NOT_ALLOWED", `Room '${id}' does not accept events named '${draft.event}'.`);
    if ((draft.clientEventId?.length ?? 0) > CLIENT_EVENT_ID_LENGTH) {
      throw new RoomError("INVALID_REQUEST", `clientEventId must have at most ${CLIENT_EVENT_ID_LENGTH} characters.`);
    }
    const { checks, appends } = event.droppable ? this.#droppable : this.#reliable;
    if (checks.length >= WAITING_EVENTS) {
      throw new RoomError("RATE_LIMITED", `${WAITING_EVENTS} events of room '${id}' wait for the application.`, HOOK_MS.beforeEach);
    }
    const checking = checks.run(() => this.#check(draft, event));
    const appended = appends.run(() =>
      andThen(checking, (checked) => {
        this.#room.assertExists();
        return andThen(channel.opened ?? channel.open(), (open) =>
          andThen(this.#admit(checked, event, open), () => this.#append(checked, open)),
        );
      }),
    );
    return andThen(appended, async (triggered) => {
      if (awaitsCommit) await channel.opened?.log.whenPersisted(triggered.seq);
      return triggered;
    }) as Promise<Triggered>;
  }

  #check(draft: DraftEvent, definition: EventDefinition): CheckedEvent | Promise<CheckedEvent> {
    this.#room.assertExists();
    // First, so that schemas and hooks get no data that is too large.
    const received = encoded(draft);
    const isUnchecked = definition.schema === undefined && this.#parts.hooks.hooks.beforeEach === undefined;
    // The application has decided on an event that is sent again.
    if (isUnchecked || findDuplicate(draft, this.#room.channel.opened) !== undefined) return received;
    return andThen(validate(definition, draft), (valid) =>
      andThen(this.#parts.hooks.beforeEach(valid, this.#room), (change) => {
        if (!change) return encoded(valid);
        const changed = { ...valid, ...change };
        return "data" in change ? andThen(validate(definition, changed), encoded) : encoded(changed);
      }),
    );
  }

  #admit({ draft, data, meta }: CheckedEvent, definition: EventDefinition, open: OpenLog): void | Promise<void> {
    const { admitStored } = this.#parts;
    if (admitStored === undefined || storedEvents(definition) === 0 || findDuplicate(draft, open) !== undefined) return;
    const json = this.#room.channel.format.write(open.log.lastSeq + 1, open.log.now(), draft, data, meta);
    return admitStored(this.#room, Buffer.byteLength(json), definition, draft.from);
  }

  #append({ draft, data, meta }: CheckedEvent, open: OpenLog): Triggered {
    const { log, epoch, recent } = open;
    this.#room.assertExists();
    const known = findDuplicate(draft, open);
    if (known !== undefined) return { seq: known.seq, duplicate: true, epoch, ts: known.ts };
    log.assertNotStalled();
    const seq = log.lastSeq + 1;
    const ts = log.now();
    const json = this.#room.channel.format.write(seq, ts, draft, data, meta);
    log.appendJson(json);
    const { from, clientEventId } = draft;
    if (clientEventId !== undefined) recent.add({ from, clientEventId, seq, ts });
    const { afterEach, onEvicted } = this.#parts.hooks.hooks;
    if (afterEach !== undefined || onEvicted !== undefined) {
      log
        .whenCommitted(seq)
        .then(() => this.#afterCommit(parseEvent(json)))
        .catch((error: unknown) => this.#parts.onError(error, "onEvicted"));
    }
    return { seq, duplicate: false, epoch, ts };
  }

  async #afterCommit(event: RoomEvent): Promise<void> {
    const { hooks, stored } = this.#parts;
    const evicted = hooks.hooks.onEvicted === undefined ? null : stored.evictOldest(this.#room, event);
    hooks.notify("afterEach", event, this.#room, this.#room.channel.audience.countOf(event.event));
    await evicted;
  }
}

/** Finds the event that has the same sender and ID. */
function findDuplicate({ from, clientEventId }: DraftEvent, open: OpenLog | null): IdentifiedEvent | undefined {
  return clientEventId === undefined ? undefined : open?.recent.find(from, clientEventId);
}

function encoded(draft: DraftEvent): CheckedEvent {
  const invalid = (message: string) => new RoomError("INVALID_REQUEST", message);
  return {
    draft,
    data: eventJson(draft.data, "data", DATA_BYTES, invalid) ?? "null",
    meta: eventJson(draft.meta, "meta", META_BYTES, invalid),
  };
}

/** Returns an event with its data as the schema returns it. @throws RoomError VALIDATION_FAILED */
function validate({ schema, hasOwnDeadline }: EventDefinition, draft: DraftEvent): DraftEvent | Promise<DraftEvent> {
  if (schema === undefined) return draft;
  const checking = schema["~standard"].validate(draft.data);
  return andThen(checking instanceof Promise && !hasOwnDeadline ? withTimeLimit(checking, HOOK_MS.beforeEach) : checking, (result) => {
    if (result.issues === undefined) return { ...draft, data: result.value };
    throw new RoomError("VALIDATION_FAILED", describeIssues(draft.event, result.issues));
  });
}

/** Runs tasks one after the other, in the order of the calls. A task that finishes at once delays nobody. */
class OrderedTasks {
  #last: Promise<unknown> | null = null;
  #waiting = 0;

  /** Number of tasks that have not finished. */
  get length(): number {
    return this.#waiting;
  }

  run<T>(task: () => T | Promise<T>): T | Promise<T> {
    const result = this.#last === null ? task() : this.#last.then(task);
    if (!(result instanceof Promise)) return result;
    this.#waiting++;
    const end = result.then(noop, noop).then(() => {
      this.#waiting--;
      if (this.#last === end) this.#last = null;
    });
    this.#last = end;
    return result;
  }
}

function noop(): void {}
