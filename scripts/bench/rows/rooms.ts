import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { io, type Socket } from "socket.io-client";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder, Program, residentKiB } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Rooms by Socket.IO beside plain Socket.IO, which checks and stores nothing. All servers get the same clients and events.
 */

const CLIENTS = 1000;
/** Clients of the last measurement of memory. */
const MANY_CLIENTS = 5000;
const ROOMS = 1000;
const PEOPLE = 100;
const TEXT = "x".repeat(100);
const ROUNDS = 3;
/** Events of one sender, below its rate limit. */
const SAMPLES = 500;
/** Time in which a server returns memory and finishes earlier work, in ms. */
const REST_MS = 300;

/** Measured values of a server, by name. */
type Values = Record<string, number>;

/** A server under load. */
interface Server {
  readonly port: number;
  readonly pid: number;
  /** Takes the commands of `rooms-server.ts`. Absent for the gateway, whose events all come from clients. */
  readonly program?: Program;
  end(): Promise<void>;
}

/** Starts a server with a number of rooms. */
type Start = (rooms: number) => Promise<Server>;

const plain = await inTemporaryFolder(() => measure(embedded("plain"), 50));
const SERVERS = {
  "in memory": await inTemporaryFolder(() => measure(embedded("memory"), 2000)),
  "in a folder": await inTemporaryFolder((folder) => measure(embedded(folder), 2000)),
  "on the gateway": await inTemporaryFolder((folder) => measure(gateway(folder), 2000)),
};
report({
  row: "rooms",
  figures: [
    ...speed("server25", "from the server, 25 a tick"),
    ...speed("server1", "from the server, 1 a tick"),
    ...speed("clients", "from clients, 25 each"),
    ...compared("p50", "sender to receiver, p50", "ms", () => ({ at: "most", value: 1 })),
    ...compared("p99", "sender to receiver, p99", "ms"),
    ...compared("resident", `resident memory per client, ${CLIENTS} just connected`, "KiB", noMore),
    ...compared("residentOfMany", `resident memory per client, ${MANY_CLIENTS} just connected`, "KiB", noMore),
    ...compared("settled", `resident memory per client, ${MANY_CLIENTS} after collecting garbage`, "KiB", noMore),
    ...compared("heap", "live heap per client", "KiB", noMore),
    ...compared("joins", `${ROOMS} rooms with ${PEOPLE} people each: joins`, "joins/s"),
    ...compared("rooms", `${ROOMS} rooms with ${PEOPLE} people each: deliveries`, "events/s"),
  ],
});
process.exit(0);

function noMore(value: number): Figure["target"] {
  return { at: "most", value };
}

function compared(key: string, name: string, unit: string, targetOf?: (ofPlain: number) => Figure["target"]): Figure[] {
  const target = targetOf?.(plain[key] ?? Number.NaN);
  const ofRooms = Object.entries(SERVERS).flatMap(([server, { [key]: value }]) =>
    value === undefined ? [] : { name: `rooms ${server}`, value, unit, ...(target && { target }) },
  );
  return [{ name: `Socket.IO: ${name}`, value: plain[key] ?? null, unit }, ...ofRooms];
}

function speed(key: string, name: string): Figure[] {
  const ofPlain = plain[key] ?? Number.NaN;
  const figures = compared(key, `to ${CLIENTS} clients, ${name}`, "events/s", () => ({ at: "least", value: 10 * ofPlain }));
  return figures.map((figure) => (figure.target ? { ...figure, note: `${((figure.value ?? 0) / ofPlain).toFixed(1)} ×` } : figure));
}

/** @param events in a round. Plain Socket.IO gets fewer, as it takes many times as long */
async function measure(start: Start, events: number): Promise<Values> {
  return { ...(await oneRoom(await start(2), events)), ...(await manyRooms(await start(ROOMS), Math.max(1, events / 1000))) };
}

/** Measures memory first, while the server is fresh, and latency last. */
async function oneRoom(server: Server, events: number): Promise<Values> {
  const { port, pid, program } = server;
  const resident = () => delay(REST_MS).then(() => residentKiB(pid));
  const heap = async () => {
    program?.send({ collect: true });
    return ((await program?.next<{ heap: number }>())?.heap ?? 0) / 1024;
  };
  // The gateway loads Socket.IO for its first client.
  (await joined(port)).disconnect();
  const [emptyHeap, empty] = [await heap(), await resident()];
  const load = await connect(port, CLIENTS);
  const values: Values = { resident: ((await resident()) - empty) / CLIENTS };
  const more = await connect(port, MANY_CLIENTS - CLIENTS);
  values["residentOfMany"] = ((await resident()) - empty) / MANY_CLIENTS;
  if (program !== undefined) {
    values["heap"] = ((await heap()) - emptyHeap) / MANY_CLIENTS;
    values["settled"] = ((await resident()) - empty) / MANY_CLIENTS;
  }
  await more.end();
  await delay(REST_MS);

  const rate = (marks: number, send: () => void) => deliveries(load, marks, events * CLIENTS, send);
  values["clients"] = await rate(events / 25, () => load.send({ events, perTick: 25, text: TEXT }));
  for (const perTick of program === undefined ? [] : [25, 1]) {
    values[`server${perTick}`] = await rate(1, () => program?.send({ events, perTick, text: TEXT }));
  }
  await latencies(port);
  const samples = await latencies(port);
  await load.end();
  await server.end();
  return { ...values, p50: percentile(samples, 0.5), p99: percentile(samples, 0.99) };
}

/** Each of 1,000 people is in 100 rooms. @param each events of each room in a round */
async function manyRooms(server: Server, each: number): Promise<Values> {
  const roomsEach = (ROOMS * PEOPLE) / CLIENTS;
  const started = performance.now();
  const load = await connect(server.port, CLIENTS, ROOMS, roomsEach);
  const joins = (ROOMS * PEOPLE * 1000) / (performance.now() - started);
  const rooms = await deliveries(load, roomsEach * each, ROOMS * PEOPLE * each, () => load.send({ eachRoom: each, text: TEXT }));
  await load.end();
  await server.end();
  return { joins, rooms };
}

/** @param kind argument of `rooms-server.ts` */
function embedded(kind: string): Start {
  return async (rooms) => {
    const program = Program.start("rooms-server.ts", [kind, rooms], [process.execPath, "--expose-gc"]);
    const { port } = await program.next<{ port: number }>();
    return { port, pid: program.child.pid ?? 0, program, end: () => program.end() };
  };
}

function gateway(folder: string): Start {
  return async (count) => {
    const file = join(folder, "rooms.json");
    const rooms = Array.from({ length: count }, (_, index) => [`room-${index}`, { name: "Room", events: [{ name: "message" }] }]);
    await writeFile(file, JSON.stringify(Object.fromEntries(rooms)));
    const { port, child, end } = await startGateway(join(folder, `data-${count}`), 0, { ROOMS_FILE: file });
    return { port, pid: child.pid ?? 0, end };
  };
}

async function connect(port: number, ...clients: number[]): Promise<Program> {
  const load = Program.start("rooms-load.ts", [port, ...clients]);
  await load.next();
  return load;
}

/** Returns the median of the deliveries per second. @param marks that each client receives in a round @param count deliveries in a round */
async function deliveries(load: Program, marks: number, count: number, send: () => void): Promise<number> {
  const rates: number[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    load.send({ await: marks });
    await load.next();
    send();
    rates.push((count * 1000) / (await load.next<{ ms: number }>()).ms);
  }
  return percentile(rates, 0.5);
}

/** Measures the time from one `socket.io-client` to another, in their own room. */
async function latencies(port: number): Promise<number[]> {
  const [receiver, sender] = [await joined(port), await joined(port)];
  const samples: number[] = [];
  while (samples.length < SAMPLES) {
    const received = new Promise((resolve) => receiver.once("dialogue:event", resolve));
    const started = performance.now();
    sender.emit("dialogue:trigger", { roomId: "room-1", event: "message", data: { text: TEXT } });
    await received;
    samples.push(performance.now() - started);
  }
  for (const socket of [sender, receiver]) socket.disconnect();
  return samples;
}

async function joined(port: number): Promise<Socket> {
  const socket = io(`http://127.0.0.1:${port}`, { transports: ["websocket"], forceNew: true });
  await socket.emitWithAck("dialogue:join", { roomId: "room-1" });
  return socket;
}
