import type { ErrorDetail } from "../../../generated/gateway/types.ts";
import { ANY_EVENT } from "../../../packages/rooms/src/core/definitions.ts";
import { RoomError } from "../../../packages/rooms/src/core/room-error.ts";
import { jsonSchema } from "../../../packages/rooms/src/json-schema.ts";
import { eventsOf, type RoomSettings } from "./room-resource.ts";

/**
 * Returns the violations of rules that the schema of a room's settings does not express. Pure.
 *
 * @param before valid earlier settings, whose schemas need not be compiled again
 */
export function settingsProblems(settings: RoomSettings, before?: RoomSettings): ErrorDetail[] {
  return [...eventProblems(settings, before), ...agentProblems(settings)];
}

function* eventProblems(settings: RoomSettings, before: RoomSettings | undefined): Generator<ErrorDetail> {
  const valid = new Set(before?.events?.map(({ schema }) => JSON.stringify(schema)));
  const names = new Set<string>();
  for (const [index, { name, schema }] of eventsOf(settings).entries()) {
    if (names.has(name)) yield { path: `/events/${index}/name`, message: "must be unique in the room" };
    names.add(name);
    try {
      if (schema !== undefined && !valid.has(JSON.stringify(schema))) jsonSchema(schema);
    } catch (error) {
      if (!(error instanceof RoomError)) throw error;
      yield { path: `/events/${index}/schema`, message: error.message.replace(/^The schema |\.$/g, "") };
    }
  }
}

function* agentProblems(settings: RoomSettings): Generator<ErrorDetail> {
  const names = new Set(eventsOf(settings).map(({ name }) => name));
  const accepts = (name: string) => name === ANY_EVENT || names.has(name) || names.has(ANY_EVENT);
  const message = "must be an event that the room accepts";
  if (settings.visibility === "private" && (settings.agents ?? []).length > 0) {
    yield { path: "/agents", message: "must be empty in a private room, because all members of the tenant can read an agent's session" };
  }
  const types = new Set<string>();
  for (const [index, { agentType, events, answerEvent }] of (settings.agents ?? []).entries()) {
    if (types.has(agentType)) yield { path: `/agents/${index}/agentType`, message: "must be unique in the room" };
    types.add(agentType);
    for (const [at, name] of events.entries()) if (!accepts(name)) yield { path: `/agents/${index}/events/${at}`, message };
    if (!accepts(answerEvent)) yield { path: `/agents/${index}/answerEvent`, message };
  }
}
