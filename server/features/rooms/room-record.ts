import { v5 as uuidFromName } from "uuid";
import type { PredefinedRoom, RoomEventDefinition } from "../../../generated/gateway/types.ts";
import type { EventDefinition } from "../../../packages/rooms/src/core/definitions.ts";
import { HISTORY_EVENTS } from "../../../packages/rooms/src/core/limits.ts";
import { andThen } from "../../../packages/rooms/src/core/time-limit.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { eventsOf, type RecordedDefinition, type RoomRecord, type RoomSettings } from "./room-resource.ts";
import { EventSchema } from "./schemas/event-schema.ts";

/** Namespace of the UUIDs of logs. */
const LOGS = "6f0d5a3e-52c4-4c0b-9a67-1d8e3b7c9f24";

/** Converts a record to the definition that the core uses. */
export function toDefinition(tenantId: string, id: string, record: RoomRecord, version: number): RecordedDefinition {
  const { name, description, maxSize, visibility, members, defaultSubscriptions, syncHistoryOnJoin, createdBy, incarnation = "" } = record;
  // The tenant is part of the name, so that a record that is copied to another tenant cannot share the log.
  const logId = uuidFromName(JSON.stringify([tenantId, id, incarnation]), LOGS);
  const access = { visibility, members, createdBy, excludesCreator: record.excludesCreator };
  const optional = omitUndefined({ description, maxSize, defaultSubscriptions, syncHistoryOnJoin, ...access });
  return { id, name, ...optional, events: eventsOf(record).map((event) => toEventDefinition(tenantId, event)), logId, record, version };
}

/** Returns the settings among the fields of a request or file, without unknown fields. */
export function settingsOf(fields: PredefinedRoom): RoomSettings {
  const { name, description, maxSize, visibility, defaultSubscriptions, syncHistoryOnJoin: sync } = fields;
  const syncHistoryOnJoin = typeof sync === "boolean" ? Number(sync) * HISTORY_EVENTS : sync;
  const members = fields.members && [...new Set(fields.members)];
  const events = fields.events?.map(({ name, description, schema, history, backendOnly, droppable }) => ({
    name,
    ...omitUndefined({
      description,
      schema,
      history: history && { enabled: history.enabled, limit: history.limit },
      backendOnly,
      droppable,
    }),
  }));
  const agents = fields.agents?.map(({ agentType, events, answerEvent, instructions, visitors }) => ({
    agentType,
    events,
    answerEvent,
    ...omitUndefined({
      instructions,
      visitors: visitors && { maxTurnsPerDay: visitors.maxTurnsPerDay, ...omitUndefined({ maxCostPerDay: visitors.maxCostPerDay }) },
    }),
  }));
  return { name, ...omitUndefined({ description, maxSize, visibility, members, defaultSubscriptions, syncHistoryOnJoin, events, agents }) };
}

/** Converts the definition of an event. Its schema is compiled for the first event, because a tenant may have thousands. */
function toEventDefinition(tenantId: string, { schema, ...plain }: RoomEventDefinition): EventDefinition {
  if (schema === undefined) return plain;
  let checker: EventSchema | undefined;
  const validate = (value: unknown = null) => {
    checker ??= new EventSchema(tenantId, schema);
    return andThen(checker.check(value), (issues) => (issues === undefined ? { value } : { issues }));
  };
  return { ...plain, hasOwnDeadline: true, schema: { "~standard": { version: 1, vendor: "json-schema", validate } } };
}
