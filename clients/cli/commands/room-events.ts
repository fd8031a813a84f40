import { text } from "node:stream/consumers";
import type { JoinedRoom, RoomEvent } from "#sdk";
import { parseExact } from "../../../packages/json/exact-json.ts";
import { command } from "../command.ts";
import { UsageError } from "../errors.ts";
import { EXIT } from "../exit-codes.ts";
import { printable, printEach, type Result, styleOf } from "../output.ts";
import { harmless, type Style } from "../style.ts";

const ROOM = { name: "ROOM" };

export const COMMANDS = [
  command({
    name: "rooms send",
    about: "send an event to a room, or to inbox:USER",
    details: "DATA is JSON, and null if it is omitted. With -, it is read from standard input.",
    example: `diminuendo rooms send lobby message '{"text": "Hello"}'`,
    arguments: [ROOM, { name: "EVENT" }, { name: "DATA", isOptional: true }],
    async run({ args: [roomId, event, json], rest }) {
      const data = readEventData(json === "-" ? await text(process.stdin) : json);
      const { body } = await rest.rooms.trigger({ roomId, body: { event, data } });
      return { json: body, note: `Sent event ${body.seq}.` };
    },
  }),
  command({
    name: "rooms watch",
    about: "join a room and print its events as they arrive",
    details: "Misses no event when the connection breaks. With --json, each line is one event.",
    example: "diminuendo rooms watch lobby --event message --all",
    arguments: [ROOM],
    options: {
      event: { value: "NAME", about: "print only these events; repeat it for several", multiple: true },
      all: { about: "begin with all events that the room stores" },
      limit: { value: "COUNT", about: "exit after this number of events", isCount: true },
    },
    async run({ args: [roomId], options, withSocket }) {
      const { limit = Number.POSITIVE_INFINITY } = options;
      const names = options.event;
      const { JoinedRoom } = await import("#sdk");
      return withSocket(async (client) => {
        const start = options.all ? { afterSeq: 0 } : {};
        const room = await JoinedRoom.join(client, roomId, { events: names.length === 0 ? ["*"] : names, ...start });
        if (process.stderr.isTTY) process.stderr.write("Waiting for events. Press Ctrl-C to exit.\n");
        return printEvents(room, limit, options.json);
      });
    },
  }),
];

/** Prints events until there are `limit`, or the room is gone. */
async function printEvents(room: JoinedRoom, limit: number, asJson: boolean): Promise<Result> {
  const style = styleOf(process.stdout);
  const first = room.joined;
  let count = 0;
  for await (const item of room.events()) {
    if (item.type === "reset") {
      if (item.joined !== first) process.stderr.write("Some events were removed before they could be read. All stored events follow.\n");
      continue;
    }
    await printEach(item, (event) => (asJson ? printable(JSON.stringify(event)) : eventLine(event, style)));
    if (++count < limit) continue;
    await room.leave();
    return {};
  }
  process.stderr.write("The room was deleted, or you may not see it any longer.\n");
  return { exitCode: EXIT.failed };
}

/** Formats an event as one line, with its time in UTC. */
function eventLine({ ts, from, event, data }: RoomEvent, style: Style): string {
  const time = new Date(ts).toISOString().slice(11, 19);
  return [style("dim", time), style("bold", harmless(from)), style("cyan", event), harmless(JSON.stringify(data))].join("  ");
}

/** @throws UsageError */
function readEventData(json: string): unknown {
  if (json.trim() === "") return null;
  try {
    return parseExact(json);
  } catch {
    throw new UsageError(`DATA is not valid JSON. Write a text as '"Hello"' or '{"text": "Hello"}'.`);
  }
}
