import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";
import { clientFrame, upgradeRequest } from "../raw-websocket.ts";

/*
 * Socket.IO clients that parse no events, so that the server is the bottleneck. Arguments: port, clients, rooms, rooms of each client.
 * Prints {"open"} when all are in their rooms. Then reads commands from standard input, one per line:
 *
 * {"await": n}                     prints {"waiting"}, and {"ms"} when every client has received n marks
 * {"events", "perTick", "text"}    clients take turns to send events to `room-0`, several in each write. The last of each has the mark
 * {"eachRoom", "text"}             a different member of each room sends this many events to it, all with the mark
 */

type Command = { await: number } | { events: number; perTick: number; text: string } | { eachRoom: number; text: string };

const [port = 0, count = 1, rooms = 1, roomsEach = 1] = process.argv.slice(2).map(Number);
/** The character DEL. Nothing else has its byte: these frames have 128 to 382 bytes. */
const MARK = 0x7f;
/** A response to a ping that is sent early prevents the ping. */
const PONG_MS = 15_000;
const buffer = Buffer.allocUnsafe(1024 * 1024);
const sockets: Socket[] = [];
let missing = 0;
let started = 0;

for (let opened = 0; opened < count; opened += 50) {
  await Promise.all(Array.from({ length: Math.min(50, count - opened) }, (_, offset) => open(opened + offset)));
}
print({ open: count });

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line) as Command;
  if ("await" in command) {
    missing = command.await * count;
    started = performance.now();
    print({ waiting: missing });
  } else if ("eachRoom" in command) {
    for (let room = 0; room < rooms; room++) {
      const frame = trigger(room, `${command.text}\x7f`);
      for (let sent = 0; sent < command.eachRoom; sent++)
        sockets[Math.floor(room / roomsEach) + (room % roomsEach) * (rooms / roomsEach)]?.write(frame);
    }
  } else {
    const { events, perTick, text } = command;
    const frames = Buffer.concat(Array.from({ length: perTick }, (_, index) => trigger(0, index + 1 < perTick ? text : `${text}\x7f`)));
    for (let sender = 0; sender < events / perTick; sender++) sockets[sender % count]?.write(frames);
  }
}

function trigger(room: number, text: string): Buffer {
  return clientFrame(`42${JSON.stringify(["dialogue:trigger", { roomId: `room-${room}`, event: "message", data: { text } }])}`);
}

function open(index: number): Promise<void> {
  const joins = Array.from({ length: roomsEach }, (_, each) => {
    const roomId = `room-${(index * roomsEach + each) % rooms}`;
    return clientFrame(`42${each}${JSON.stringify(["dialogue:join", { roomId }])}`);
  });
  return new Promise((resolve) => {
    /** Everything received before the client is in its rooms; null afterwards. */
    let greeting: string | null = "";
    const steps = [
      { after: '"pingInterval"', times: 1, run: () => socket.write(clientFrame(`40{"userId":"${process.pid}-${index}"}`)) },
      { after: '40{"sid"', times: 1, run: () => socket.write(Buffer.concat(joins)) },
      { after: '"ok":true', times: roomsEach, run: resolve },
    ];
    const callback = (length: number) => {
      if (greeting === null) return countMarks(buffer.subarray(0, length));
      greeting += buffer.toString("latin1", 0, length);
      if (/"ok":false|44\{"message"/.test(greeting)) throw new Error(`The server has rejected a client: ${greeting}`);
      if (steps[0] !== undefined && greeting.split(steps[0].after).length > steps[0].times) steps.shift()?.run();
      if (steps.length === 0) greeting = null;
      return true;
    };
    const socket = connect({ port, host: "127.0.0.1", noDelay: true, onread: { buffer, callback } });
    socket.write(upgradeRequest("/socket.io/?EIO=4&transport=websocket"));
    socket.on("close", () => process.exit(1));
    setInterval(() => socket.write(clientFrame("3")), PONG_MS);
    sockets.push(socket);
  });
}

function countMarks(bytes: Buffer): true {
  for (let at = bytes.indexOf(MARK); at >= 0; at = bytes.indexOf(MARK, at + 1)) {
    if (--missing === 0) print({ ms: performance.now() - started });
  }
  return true;
}

function print(value: object): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}
