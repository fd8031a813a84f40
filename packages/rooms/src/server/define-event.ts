import { ANY_EVENT, checkEvents, describeIssues } from "../core/definitions.ts";
import type { EventDefinition } from "../event-types.ts";
import { checkOptions, EVENT_OPTIONS } from "./check-options.ts";
import { Err, Ok, type Result } from "./result.ts";

type EventOptions<In, Out> = Omit<EventDefinition<string, In, Out>, "name">;

/**
 * Defines an event. Its schema, of any library that implements Standard Schema, checks the data and gives it its types.
 *
 * @param name 1 to 64 letters, digits and `._:/-`; or `*` for any name that a room does not define
 */
export function defineEvent<const Name extends string, In = unknown, Out = In>(
  name: Name,
  options?: EventOptions<In, Out>,
): EventDefinition<Name, In, Out>;
/** Defines an event with the type of its data. The compiler does not know its name. */
export function defineEvent<Data>(name: string, options?: EventOptions<Data, Data>): EventDefinition<string, Data>;
export function defineEvent(name: string, options: EventOptions<unknown, unknown> = {}): EventDefinition {
  const definition = { ...options, name };
  checkEvent(definition);
  return Object.freeze(definition);
}

/** @throws Error if the definition of an event is invalid */
export function checkEvent(definition: EventDefinition): void {
  if (typeof definition?.name !== "string") throw new TypeError("An event needs a name. Create it with defineEvent.");
  const { name, schema, history } = definition;
  checkOptions(definition, EVENT_OPTIONS, `event '${name}'`, true);
  checkEvents([definition]);
  if (schema !== undefined && typeof schema["~standard"]?.validate !== "function") {
    throw new TypeError(`The schema of event '${name}' does not implement Standard Schema. Use zod 3.24 or newer, Valibot or ArkType.`);
  }
  if (history?.enabled && definition.droppable) throw new TypeError(`Event '${name}' is droppable, so it cannot have a history.`);
  if (history?.enabled && !(Number.isSafeInteger(history.limit) && history.limit > 0)) {
    throw new TypeError(`history.limit of event '${name}' must be a positive integer.`);
  }
}

/** Checks data against the schema of an event, and returns what the schema makes of it. @throws TypeError if the schema is asynchronous */
export function validateEventData<Out>({ name, schema }: EventDefinition<string, unknown, Out>, data: unknown): Result<Out> {
  if (schema === undefined) return Ok(data as Out);
  const result = schema["~standard"].validate(data);
  if (result instanceof Promise) throw new TypeError(`The schema of event '${name}' is asynchronous.`);
  return result.issues === undefined ? Ok(result.value) : Err(describeIssues(name, result.issues));
}

/** Whether a room with these events accepts a name. */
export function isEventAllowed(name: string, events: readonly EventDefinition[]): boolean {
  return events.some((event) => event.name === name || event.name === ANY_EVENT);
}

export function getEventByName<Event extends EventDefinition>(name: string, events: readonly Event[]): Event | undefined {
  return events.find((event) => event.name === name);
}
