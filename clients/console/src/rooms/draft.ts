import type { NewRoom, Room, RoomAgent, RoomEventDefinition, RoomPatch } from "#sdk";
import { parseExact } from "../../../../packages/json/exact-json.ts";

/** An event as it is typed. */
export interface EventDraft {
  readonly name: string;
  readonly description: string;
  /** Number of events to store; empty for none. */
  readonly history: string;
  readonly schema: string;
  readonly backendOnly: boolean;
  readonly droppable: boolean;
}

/** An agent as it is typed. */
export interface AgentDraft {
  readonly agentType: string;
  readonly events: string;
  readonly answerEvent: string;
  readonly instructions: string;
  /** Turns that visitors may start on a day; empty for none. */
  readonly visitorTurns: string;
  readonly visitorCost: string;
}

/** A room as it is typed. */
export interface Draft {
  readonly id: string;
  readonly name: string;
  readonly description: string;
  readonly visibility: Room["visibility"];
  readonly maxSize: string;
  readonly members: readonly string[];
  readonly events: readonly EventDraft[];
  readonly agents: readonly AgentDraft[];
  readonly subscriptions: string;
  readonly joinHistory: string;
}

export const NEW_EVENT: EventDraft = { name: "", description: "", history: "", schema: "", backendOnly: false, droppable: false };

/** A chat, as the start of a new room. */
export const NEW_ROOM: Draft = {
  id: "",
  name: "",
  description: "",
  visibility: "public",
  maxSize: "",
  members: [],
  events: [{ ...NEW_EVENT, name: "message", history: "100" }],
  agents: [],
  subscriptions: "*",
  joinHistory: "0",
};

const ID_LENGTH = 64;

/** Suggests the ID of a room. Pure. */
export function suggestedRoomId(name: string): string {
  const plain = name.normalize("NFKD").replace(/\p{M}/gu, "").toLowerCase();
  return (plain.match(/[a-z0-9]+/g) ?? []).join("-").slice(0, ID_LENGTH);
}

export function roomDraft(room: Room): Draft {
  const { id, name, description = "", visibility, maxSize = "", members } = room;
  return {
    ...{ id, name, description, visibility, members },
    maxSize: String(maxSize),
    events: room.events.map(({ name: event, description: about = "", history, schema, backendOnly = false, droppable = false }) => ({
      name: event,
      description: about,
      history: history?.enabled ? String(history.limit) : "",
      schema: schema === undefined ? "" : JSON.stringify(schema, null, 2),
      backendOnly,
      droppable,
    })),
    agents: room.agents.map(({ events, instructions = "", visitors, ...agent }) => ({
      ...agent,
      instructions,
      events: events.join(", "),
      visitorTurns: String(visitors?.maxTurnsPerDay ?? ""),
      visitorCost: visitors?.maxCostPerDay ?? "",
    })),
    subscriptions: room.defaultSubscriptions.join(", "),
    joinHistory: String(room.syncHistoryOnJoin),
  };
}

/** Returns the fields of a room. Pure. @throws Error if a schema is not a JSON object */
export function roomSettings(draft: Draft): Omit<NewRoom, "id"> {
  return {
    name: draft.name.trim(),
    ...(draft.description.trim() === "" ? {} : { description: draft.description.trim() }),
    ...(draft.maxSize === "" ? {} : { maxSize: Number(draft.maxSize) }),
    visibility: draft.visibility,
    members: [...draft.members],
    events: draft.events.map(eventOf),
    agents: draft.agents.map(roomAgent),
    defaultSubscriptions: splitNames(draft.subscriptions),
    syncHistoryOnJoin: Number(draft.joinHistory),
  };
}

/** Returns only the fields that were changed: sending `agents` would make them work for the person who saves. Pure. */
export function roomPatch(draft: Draft, room: Room): RoomPatch {
  const [before, after] = [roomDraft(room), draft].map((each): RoomPatch => ({ description: null, maxSize: null, ...roomSettings(each) }));
  const isChanged = ([name, value]: [string, unknown]) => JSON.stringify(value) !== JSON.stringify(before?.[name as keyof RoomPatch]);
  return Object.fromEntries(Object.entries(after ?? {}).filter(isChanged));
}

function eventOf({ name, description, history, schema, backendOnly, droppable }: EventDraft): RoomEventDefinition {
  return {
    name: name.trim(),
    ...(description.trim() === "" ? {} : { description: description.trim() }),
    ...(Number(history) === 0 ? {} : { history: { enabled: true, limit: Number(history) } }),
    ...(schema.trim() === "" ? {} : { schema: schemaOf(schema, name) }),
    ...(backendOnly && { backendOnly }),
    ...(droppable && { droppable }),
  };
}

function roomAgent({ agentType, events, answerEvent, instructions, visitorTurns, visitorCost }: AgentDraft): RoomAgent {
  const visitors = { maxTurnsPerDay: Number(visitorTurns), ...(visitorCost.trim() === "" ? {} : { maxCostPerDay: visitorCost.trim() }) };
  return {
    agentType,
    events: splitNames(events),
    answerEvent: answerEvent.trim(),
    ...(instructions.trim() === "" ? {} : { instructions }),
    ...(visitors.maxTurnsPerDay === 0 ? {} : { visitors }),
  };
}

function schemaOf(json: string, name: string): Record<string, unknown> {
  try {
    if (json.trim().startsWith("{")) return parseExact(json) as Record<string, unknown>;
  } catch (cause) {
    throw new Error(`The schema of ${name} must be a JSON object. ${(cause as Error).message}`, { cause });
  }
  throw new Error(`The schema of ${name} must be a JSON object.`);
}

function splitNames(list: string): string[] {
  return list.split(/[\s,]+/).filter((name) => name !== "");
}
