import type { NewRoom, Room, RoomAgent, RoomAgentState, RoomEventDefinition } from "#sdk";
import { columns } from "../../../packages/strings/columns.ts";
import type { Options } from "../arguments.ts";
import { command } from "../command.ts";
import type { OptionValues } from "../command-line.ts";
import { isConfirmed } from "../confirmation.ts";
import { UsageError } from "../errors.ts";
import { EXIT } from "../exit-codes.ts";
import { memberNames } from "../format/member-names.ts";
import { readJson } from "../options/json-file.ts";
import { oneLine } from "../style.ts";

const PAGE = 200;
const TEXT_LENGTH = 200;

const ROOM = { name: "ROOM" };

const CREATE_OPTIONS = {
  name: { value: "NAME", about: "display name (default: the ID)" },
  description: { value: "TEXT", about: "purpose of the room" },
  event: { value: "NAME", about: "event that the room accepts; repeat it for several", multiple: true },
  "backend-only": { value: "NAME", about: "like --event, for one that is reserved for the backend", multiple: true },
  droppable: { value: "NAME", about: "like --event, for one that slow clients skip; never stored", multiple: true },
  history: { value: "COUNT", about: "number of events of each name that the room stores (default: none)", isCount: true },
  "max-size": { value: "COUNT", about: "maximum number of people (default: unlimited)", isCount: true },
  private: { about: "admit only those who are invited" },
  file: { value: "FILE", about: "JSON file with the fields of the room, for example schemas and agents" },
} as const satisfies Options;

const TOKEN_OPTIONS = {
  room: { value: "ROOM", about: "room of the visitor; repeat it for several", multiple: true },
  send: { value: "NAME", about: "event that the visitor may send; repeat it for several (default: none)", multiple: true },
  receive: { value: "NAME", about: "event that the visitor receives; repeat it for several (default: all)", multiple: true },
  presence: { about: "show the visitor who else is in the rooms" },
  seconds: { value: "COUNT", about: "lifetime of the token (default: 600)", isCount: true },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "rooms list",
    about: "list the rooms that you may see",
    example: "diminuendo rooms list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.rooms.list({ limit: PAGE }));
      if (found.length === 0) return { json: found, note: "No rooms. Create one with: diminuendo rooms create" };
      return {
        json: found,
        text: table([
          ["ID", "PEOPLE", "VISIBILITY", "NAME"],
          ...found.map((room) => [room.id, occupancyText(room), room.visibility, room.name]),
        ]),
      };
    },
  }),
  command({
    name: "rooms show",
    about: "show a room with its events, agents and participants",
    example: "diminuendo rooms show lobby",
    arguments: [ROOM],
    async run({ args: [roomId], rest }) {
      const { rooms } = rest;
      const { body: room } = await rooms.read({ roomId });
      const { body: present } = await rooms.participants({ roomId, limit: PAGE });
      const { agents = [] } = present;
      const nameOf = await memberNames(rest, [...room.members, ...present.items.map(({ userId }) => userId)]);
      const stateOf = ({ agentType }: RoomAgent) => agents.find((state) => state.agentType === agentType);
      const text = table([
        ["Name", room.name],
        ...headedRows("Description", room.description === undefined ? [] : [room.description]),
        ["Visibility", room.predefined ? `${room.visibility}, predefined` : room.visibility],
        ["People", occupancyText({ ...room, size: present.size })],
        ...headedRows("Events", room.events.map(eventLine)),
        ...headedRows(
          "Agents",
          room.agents.flatMap((agent) => agentLines(agent, stateOf(agent))),
        ),
        ...headedRows("Invited", room.members.map(nameOf)),
        ...headedRows(
          "Present",
          present.items.map(({ userId }) => nameOf(userId)),
        ),
      ]);
      return { json: { ...room, size: present.size, participants: present.items, agentStates: agents }, text };
    },
  }),
  command({
    name: "rooms create",
    about: "create a room",
    details: "Without events and --file, the room accepts any event. Options replace the same fields of the file.",
    example: "diminuendo rooms create lobby --name Lobby --event message --history 100",
    arguments: [ROOM],
    options: CREATE_OPTIONS,
    async run({ args: [id], options, rest }) {
      const { body } = await rest.rooms.create({ body: newRoom(id, options) });
      return { json: body, note: `Created the room ${body.id}.` };
    },
  }),
  command({
    name: "rooms delete",
    about: "delete a room with its events",
    example: "diminuendo rooms delete lobby --yes",
    arguments: [ROOM],
    options: { yes: { about: "do not ask" } },
    async run({ args: [roomId], options, rest }) {
      if (!options.yes && !(await isConfirmed(`Delete the room ${oneLine(roomId, TEXT_LENGTH)} with its events?`)))
        return { exitCode: EXIT.failed };
      await rest.rooms.delete({ roomId });
      return { json: { id: roomId, deleted: true }, note: "Deleted the room." };
    },
  }),
  command({
    name: "rooms invite",
    about: "invite a member of the tenant to a room",
    example: "diminuendo rooms invite lobby $ID",
    arguments: [ROOM, { name: "USER" }],
    async run({ args: [roomId, userId], rest }) {
      const { body } = await rest.rooms.invite({ roomId, userId });
      return { json: body, note: "Invited the member." };
    },
  }),
  command({
    name: "rooms uninvite",
    about: "withdraw an invitation to a room",
    example: "diminuendo rooms uninvite lobby $ID",
    arguments: [ROOM, { name: "USER" }],
    async run({ args: [roomId, userId], rest }) {
      const invitation = { roomId, userId };
      await rest.rooms.uninvite(invitation);
      return { json: { ...invitation, deleted: true }, note: "Withdrew the invitation." };
    },
  }),
  command({
    name: "rooms token",
    about: "print a token that admits a visitor only to certain rooms",
    example: "diminuendo rooms token customer-17 --room lobby --send message",
    arguments: [{ name: "VISITOR" }],
    options: TOKEN_OPTIONS,
    async run({ args: [visitorId], options: { room, send, receive, presence, seconds }, rest }) {
      if (room.length === 0) throw new UsageError("Name at least one room with --room.");
      const rights = { send: [...send], receive: receive.length === 0 ? ["*"] : [...receive], ...(presence ? { presence } : {}) };
      const rooms = room.map((roomId) => ({ roomId, ...rights }));
      const { body } = await rest.roomTokens.create({
        body: { visitorId, rooms, ...(seconds === undefined ? {} : { expiresInSeconds: seconds }) },
      });
      return { json: body, text: body.token };
    },
  }),
  command({
    name: "rooms revoke",
    about: "revoke the tokens of a visitor, and close their connections",
    example: "diminuendo rooms revoke customer-17",
    arguments: [{ name: "VISITOR" }],
    async run({ args: [visitorId], rest }) {
      await rest.roomTokens.revoke({ body: { visitorId } });
      return { json: { visitorId, revoked: true }, note: "Revoked the tokens of the visitor." };
    },
  }),
];

/** Returns the room that file and options describe. The gateway checks it. @throws UsageError */
function newRoom(id: string, options: OptionValues<typeof CREATE_OPTIONS>): NewRoom {
  const { file, name, description, "max-size": maxSize, history: limit, "backend-only": reserved, droppable } = options;
  const names = [...new Set([...options.event, ...reserved, ...droppable])];
  const fields = file === undefined ? {} : readJson(file);
  if (typeof fields !== "object" || fields === null || Array.isArray(fields)) throw new UsageError(`${file} must contain a JSON object.`);
  if (limit !== undefined && names.length === 0 && "events" in fields) {
    throw new UsageError(`--history applies to --event. Set the history of the events in ${file}.`);
  }
  if (limit !== undefined && names.length > 0 && names.every((each) => droppable.includes(each))) {
    throw new UsageError("--history applies to --event. Droppable events are never stored.");
  }
  const history = limit === undefined ? {} : { history: { enabled: true, limit } };
  const events = (names.length === 0 && limit !== undefined ? ["*"] : names).map((each) => ({
    name: each,
    ...(droppable.includes(each) ? { droppable: true } : history),
    ...(reserved.includes(each) && { backendOnly: true }),
  }));
  return {
    name: id,
    ...fields,
    id,
    ...(name === undefined ? {} : { name }),
    ...(description === undefined ? {} : { description }),
    ...(maxSize === undefined ? {} : { maxSize }),
    ...(options.private ? { visibility: "private" } : {}),
    ...(events.length === 0 ? {} : { events }),
  };
}

function table(rows: readonly (readonly string[])[]): string {
  const safe = rows.map((row) => row.map((cell) => oneLine(cell, TEXT_LENGTH)));
  return columns(safe, process.stdout.columns);
}

/** Returns a row for each line, of which the first has the heading. */
function headedRows(heading: string, lines: readonly string[]): string[][] {
  return lines.map((each, index) => [index === 0 ? heading : "", each]);
}

function occupancyText({ size, maxSize }: Pick<Room, "maxSize"> & { size: number }): string {
  return maxSize === undefined ? String(size) : `${size} of ${maxSize}`;
}

function eventLine({ name, schema, history, backendOnly, droppable }: RoomEventDefinition): string {
  const details = [
    ...(schema === undefined ? [] : ["with a schema"]),
    ...(history?.enabled ? [`the last ${history.limit} stored`] : []),
    ...(backendOnly ? ["backend only"] : []),
    ...(droppable ? ["droppable"] : []),
  ];
  return [name === "*" ? "* (any name)" : name, ...details].join(", ");
}

function agentLines({ agentType, events, answerEvent, visitors }: RoomAgent, state: RoomAgentState | undefined): string[] {
  const session = state?.sessionId === undefined ? "" : `, session ${state.sessionId}`;
  const failure = state?.error === undefined ? [] : [`${agentType} has failed: ${state.error.message}`];
  const credits = visitors?.maxCostPerDay === undefined ? "" : ` and ${visitors.maxCostPerDay} credits`;
  const budget = visitors === undefined ? [] : [`${agentType} answers visitors, within ${visitors.maxTurnsPerDay} turns${credits} a day`];
  return [`${agentType} answers ${events.join(", ")} with ${answerEvent}${session}`, ...budget, ...failure];
}
