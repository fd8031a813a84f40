import type { NewRoom, Room, RoomAgent, RoomAgentState, RoomEventDefinition, RoomSummary } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { isConfirmed } from "../confirmation.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { readJson } from "../json-file.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const PAGE = 200;
const TEXT_LENGTH = 200;

export async function list(line: CommandLine): Promise<ExitCode> {
  const found: RoomSummary[] = [];
  for await (const room of restClient(line).rooms.list({ limit: PAGE })) found.push(room);
  if (line.has("json")) printJson(found);
  else if (found.length === 0) process.stderr.write("No rooms. Create one with: diminuendo rooms create\n");
  else printRows([["ID", "PEOPLE", "VISIBILITY", "NAME"], ...found.map((room) => [room.id, sizeOf(room), room.visibility, room.name])]);
  return EXIT.done;
}

export async function show(line: CommandLine): Promise<ExitCode> {
  const { rooms } = restClient(line);
  const roomId = line.argument(0);
  const { body: room } = await rooms.read({ roomId });
  const { body: present } = await rooms.participants({ roomId, limit: PAGE });
  const { agents = [] } = present;
  if (line.has("json")) {
    printJson({ ...room, size: present.size, participants: present.items, agentStates: agents });
    return EXIT.done;
  }
  const stateOf = ({ agentType }: RoomAgent) => agents.find((state) => state.agentType === agentType);
  printRows([
    ["Name", room.name],
    ...rowsOf("Description", room.description === undefined ? [] : [room.description]),
    ["Visibility", room.predefined ? `${room.visibility}, predefined` : room.visibility],
    ["People", sizeOf({ ...room, size: present.size })],
    ...rowsOf("Events", room.events.map(eventLine)),
    ...rowsOf(
      "Agents",
      room.agents.flatMap((agent) => agentLines(agent, stateOf(agent))),
    ),
    ...rowsOf("Invited", room.members),
    ...rowsOf(
      "Present",
      present.items.map(({ userId }) => userId),
    ),
  ]);
  return EXIT.done;
}

export async function create(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).rooms.create({ body: newRoom(line) });
  return report(line, body, `Created the room ${body.id}.`);
}

export async function deleteRoom(line: CommandLine): Promise<ExitCode> {
  const roomId = line.argument(0);
  if (!line.has("yes") && !(await isConfirmed(`Delete the room ${oneLine(roomId, TEXT_LENGTH)} with its events?`))) return EXIT.failed;
  await restClient(line).rooms.delete({ roomId });
  return report(line, { id: roomId, deleted: true }, "Deleted the room.");
}

export async function invite(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).rooms.invite({ roomId: line.argument(0), userId: line.argument(1) });
  return report(line, body, "Invited the member.");
}

export async function uninvite(line: CommandLine): Promise<ExitCode> {
  const invitation = { roomId: line.argument(0), userId: line.argument(1) };
  await restClient(line).rooms.uninvite(invitation);
  return report(line, { ...invitation, deleted: true }, "Withdrew the invitation.");
}

/** Returns the room that file and options describe. The gateway checks it. @throws UsageError */
function newRoom(line: CommandLine): NewRoom {
  const id = line.argument(0);
  const [file, name, description] = [line.text("file"), line.text("name"), line.text("description")];
  const [maxSize, limit, names] = [line.count("max-size"), line.count("history"), line.texts("event")];
  const fields = file === undefined ? {} : readJson(file);
  if (typeof fields !== "object" || fields === null || Array.isArray(fields)) throw new UsageError(`${file} must contain a JSON object.`);
  if (limit !== undefined && names.length === 0 && "events" in fields) {
    throw new UsageError(`--history applies to --event. Set the history of the events in ${file}.`);
  }
  const history = limit === undefined ? {} : { history: { enabled: true, limit } };
  const events = (names.length === 0 && limit !== undefined ? ["*"] : names).map((each) => ({ name: each, ...history }));
  return {
    name: id,
    ...fields,
    id,
    ...(name === undefined ? {} : { name }),
    ...(description === undefined ? {} : { description }),
    ...(maxSize === undefined ? {} : { maxSize }),
    ...(line.has("private") ? { visibility: "private" } : {}),
    ...(events.length === 0 ? {} : { events }),
  };
}

function report(line: CommandLine, result: object, message: string): ExitCode {
  if (line.has("json")) printJson(result);
  else process.stderr.write(`${message}\n`);
  return EXIT.done;
}

function printRows(rows: readonly (readonly string[])[]): void {
  const safe = rows.map((row) => row.map((cell) => oneLine(cell, TEXT_LENGTH)));
  print(columns(safe, process.stdout.columns));
}

/** Returns a row for each line, of which the first has the heading. */
function rowsOf(heading: string, lines: readonly string[]): string[][] {
  return lines.map((each, index) => [index === 0 ? heading : "", each]);
}

function sizeOf({ size, maxSize }: Pick<Room, "maxSize"> & { size: number }): string {
  return maxSize === undefined ? String(size) : `${size} of ${maxSize}`;
}

function eventLine({ name, schema, history }: RoomEventDefinition): string {
  const details = [...(schema === undefined ? [] : ["with a schema"]), ...(history?.enabled ? [`the last ${history.limit} stored`] : [])];
  return [name === "*" ? "* (any name)" : name, ...details].join(", ");
}

function agentLines({ agentType, events, answerEvent }: RoomAgent, state: RoomAgentState | undefined): string[] {
  const session = state?.sessionId === undefined ? "" : `, session ${state.sessionId}`;
  const failure = state?.error === undefined ? [] : [`${agentType} has failed: ${state.error.message}`];
  return [`${agentType} answers ${events.join(", ")} with ${answerEvent}${session}`, ...failure];
}
