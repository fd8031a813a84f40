import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createInterface } from "node:readline";
import { setImmediate as nextTick } from "node:timers/promises";
import { Server } from "socket.io";

/*
 * A server of rooms named `room-0` and so on. Arguments: `plain` for Socket.IO alone, `memory`, or a folder; the number of rooms. Needs
 * `--expose-gc`. Prints {"port"}, then reads commands from standard input, one per line:
 *
 * {"events", "perTick", "text"}   sends events to `room-0`. The last one ends with the character DEL
 * {"collect": true}               collects garbage and shrinks the heap, as an idle process does; prints {"heap"} in bytes
 */

type Publish = (roomId: string, data: object) => void;

const [kind = "plain", count = "1"] = process.argv.slice(2);
const http = createServer();
const publish = kind === "plain" ? plainSocketIo() : await embeddedRooms();
await once(http.listen(0, "127.0.0.1"), "listening");
print({ port: (http.address() as AddressInfo).port });

for await (const line of createInterface({ input: process.stdin })) {
  const { collect, events, perTick, text } = JSON.parse(line) as { collect?: true; events: number; perTick: number; text: string };
  if (collect) {
    gc?.({ type: "major", execution: "sync", flavor: "last-resort" });
    print({ heap: process.memoryUsage().heapUsed });
    continue;
  }
  for (let sent = 0; sent < events; sent++) {
    publish("room-0", { text: sent + 1 < events ? text : `${text}\x7f` });
    if ((sent + 1) % perTick === 0) await nextTick();
  }
}

/** The least that does the same with Socket.IO's own rooms. It checks nothing and stores nothing. */
function plainSocketIo(): Publish {
  const io = new Server(http, { serveClient: false });
  const send = (roomId: string, data: object, from = "system") =>
    void io.to(roomId).emit("dialogue:event", { event: "message", roomId, data, from, timestamp: Date.now() });
  io.on("connection", (socket) => {
    socket.on("dialogue:join", ({ roomId }, acknowledge) => {
      void socket.join(roomId);
      acknowledge({ ok: true });
    });
    socket.on("dialogue:trigger", ({ roomId, data }) => send(roomId, data, socket.id));
  });
  return send;
}

async function embeddedRooms(): Promise<Publish> {
  const { createDialogue, defineEvent } = await import("../../../packages/rooms/src/index.ts");
  const room = { name: "Room", events: [defineEvent("message")] };
  const rooms = Object.fromEntries(Array.from({ length: Number(count) }, (_, index) => [`room-${index}`, room]));
  const dialogue = createDialogue({ server: http, rooms, ...(kind !== "memory" && { folder: kind }) });
  return (roomId, data) => void dialogue.trigger(roomId, "message", data);
}

function print(value: object): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}
