import { once } from "node:events";
import { text } from "node:stream/consumers";
import { DiminuendoClient, JoinedRoom, type RoomEvent } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { connect } from "../connection.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { connectionOf } from "../logins.ts";
import { printable, printJson, styleOf } from "../output.ts";
import { harmless, type Style } from "../style.ts";
import { restClient } from "./rest-client.ts";

export async function send(line: CommandLine): Promise<ExitCode> {
  const data = dataOf(line.argument(2) === "-" ? await text(process.stdin) : line.argument(2));
  const { body } = await restClient(line).rooms.trigger({ roomId: line.argument(0), body: { event: line.argument(1), data } });
  if (line.has("json")) printJson(body);
  else process.stderr.write(`Sent event ${body.seq}.\n`);
  return EXIT.done;
}

export async function watch(line: CommandLine): Promise<ExitCode> {
  const limit = line.count("limit") ?? Number.POSITIVE_INFINITY;
  const names = line.texts("event");
  const client = new DiminuendoClient(connectionOf(line.gateway));
  try {
    await connect(client, line.gateway.url);
    const start = line.has("all") ? { afterSeq: 0 } : {};
    const room = await JoinedRoom.join(client, line.argument(0), { events: names.length === 0 ? ["*"] : names, ...start });
    if (process.stderr.isTTY) process.stderr.write("Waiting for events. Press Ctrl-C to exit.\n");
    return await printEvents(room, limit, line.has("json"));
  } finally {
    client.close();
  }
}

/** Prints events until there are `limit`, or the room is gone. */
async function printEvents(room: JoinedRoom, limit: number, asJson: boolean): Promise<ExitCode> {
  const style = styleOf(process.stdout);
  const first = room.joined;
  let count = 0;
  for await (const item of room.events()) {
    if (item.type === "reset") {
      if (item.joined !== first) process.stderr.write("Some events were removed before they could be read. All stored events follow.\n");
      continue;
    }
    const written = asJson ? printable(JSON.stringify(item)) : eventLine(item, style);
    if (!process.stdout.write(`${written}\n`)) await once(process.stdout, "drain");
    if (++count < limit) continue;
    await room.leave();
    return EXIT.done;
  }
  process.stderr.write("The room was deleted, or you may not see it any longer.\n");
  return EXIT.failed;
}

/** Formats an event as one line, with its time in UTC. */
function eventLine({ ts, from, event, data }: RoomEvent, style: Style): string {
  const time = new Date(ts).toISOString().slice(11, 19);
  return [style("dim", time), style("bold", harmless(from)), style("cyan", event), harmless(JSON.stringify(data))].join("  ");
}

/** @throws UsageError */
function dataOf(json: string): unknown {
  if (json.trim() === "") return null;
  try {
    return JSON.parse(json);
  } catch {
    throw new UsageError(`DATA is not valid JSON. Write a text as '"Hello"' or '{"text": "Hello"}'.`);
  }
}
