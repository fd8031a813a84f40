import { RoomsFile as validateFile } from "../../../generated/gateway/config-validators.js";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { ErrorDetail, RoomPatch } from "../../../generated/gateway/types.ts";
import { explain } from "../../../generated/runtime/validation.ts";
import { ANY_EVENT } from "../../../packages/rooms/src/core/definitions.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { ignoredKeywordProblem } from "../../core/util/ignored-keywords.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { eventsOf, type RoomSettings } from "./room-resource.ts";
import { EventSchema } from "./schemas/event-schema.ts";

const ROOM_ID = new RegExp(SCALARS.RoomId.pattern);

/** Returns why the schema of an event cannot be used; null if it can. */
type SchemaCheck = (schema: object) => string | null;

/**
 * Checks the settings that a member has sent.
 *
 * @param before valid earlier settings, whose schemas need not be compiled again
 * @throws GatewayError INVALID_MESSAGE
 */
export async function checkSettings(tenantId: string, settings: RoomSettings, before?: RoomSettings): Promise<void> {
  const valid = new Set(before?.events?.map(({ schema }) => JSON.stringify(schema)));
  const problems = new Map<object, string | null>();
  for (const { schema } of eventsOf(settings)) {
    if (schema !== undefined && !valid.has(JSON.stringify(schema))) problems.set(schema, await new EventSchema(tenantId, schema).problem());
  }
  const details = settingsProblems(settings, (schema) => problems.get(schema) ?? null);
  if (details.length > 0) throw new GatewayError("INVALID_MESSAGE", "The definition of the room is invalid.", { details });
}

/**
 * Rejects new schemas with constraints that would be ignored. Those that are stored, imported or predefined stay usable.
 *
 * @throws GatewayError INVALID_MESSAGE
 */
export async function checkKeywords({ events }: Pick<RoomPatch, "events">, before?: RoomSettings): Promise<void> {
  const stored = new Set(before?.events?.map(({ schema }) => JSON.stringify(schema)));
  for (const [index, { schema }] of (events ?? []).entries()) {
    await yieldIfBusy();
    const problem = stored.has(JSON.stringify(schema)) ? null : ignoredKeywordProblem(schema);
    if (problem !== null) throw invalidField(`/events/${index}/schema`, problem, `The schema ${problem}.`);
  }
}

/** Returns the violations of rules that the schema of a room's settings does not express. Pure. */
export function settingsProblems(settings: RoomSettings, problemOf: SchemaCheck): ErrorDetail[] {
  return [...eventProblems(settings, problemOf), ...agentProblems(settings)];
}

function* eventProblems(settings: RoomSettings, problemOf: SchemaCheck): Generator<ErrorDetail> {
  const names = new Set<string>();
  for (const [index, { name, schema, history, droppable }] of eventsOf(settings).entries()) {
    if (names.has(name)) yield { path: `/events/${index}/name`, message: "must be unique in the room" };
    names.add(name);
    if (droppable && history?.enabled) yield { path: `/events/${index}/history`, message: "must not be enabled for a droppable event" };
    const message = schema === undefined ? null : problemOf(schema);
    if (message !== null) yield { path: `/events/${index}/schema`, message };
  }
}

function* agentProblems(settings: RoomSettings): Generator<ErrorDetail> {
  const defined = new Map(eventsOf(settings).map((event) => [event.name, event]));
  function* nameProblems(name: string, path: string): Generator<ErrorDetail> {
    if (name === ANY_EVENT) return;
    const event = defined.get(name) ?? defined.get(ANY_EVENT);
    if (event === undefined) yield { path, message: "must be an event that the room accepts" };
    else if (event.droppable) yield { path, message: "must not be a droppable event" };
  }
  const types = new Set<string>();
  for (const [index, { agentType, events, answerEvent }] of (settings.agents ?? []).entries()) {
    if (types.has(agentType)) yield { path: `/agents/${index}/agentType`, message: "must be unique in the room" };
    types.add(agentType);
    for (const [at, name] of events.entries()) yield* nameProblems(name, `/agents/${index}/events/${at}`);
    yield* nameProblems(answerEvent, `/agents/${index}/answerEvent`);
  }
}

/** Whether a text can be the ID of a room. */
export function isRoomId(id: string): boolean {
  return ROOM_ID.test(id) && id.length <= SCALARS.RoomId.maxLength && !/^\.{0,2}$/.test(id);
}

/** Returns the fields of a room that do not match the spec, with paths below it. Pure. */
export function specViolations(room: unknown): ErrorDetail[] {
  if (validateFile({ room })) return [];
  return explain(validateFile.errors).map(({ path, message }) => ({ path: path.slice("/room".length), message }));
}
