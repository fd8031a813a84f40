import { onPath } from "../../test/find-programs.ts";
import { GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder, Program } from "../processes.ts";
import { type Figure, percentile, report } from "../result.ts";

/*
 * Sends durable events of one session to 1,000 clients. For comparison, Bun and Socket.IO publish the same payload in the same
 * bursts to the same clients, but store nothing.
 */

const CLIENTS = 1000;
const TEXT = 100;
const ROUNDS = 5;
/** Events of the first turn, which shows what the clients have to wait for. */
const SAMPLE_EVENTS = 50;

/** Distribution of events over time. */
interface Burst {
  perTick: number;
  events: number;
  /** Smaller number for Socket.IO, which takes several times as long. */
  socketIoEvents: number;
}

const BURSTS: readonly Burst[] = [
  { perTick: 25, events: 4000, socketIoEvents: 300 },
  { perTick: 1, events: 1500, socketIoEvents: 300 },
];

const figures: Figure[] = [];
for (const burst of BURSTS) figures.push(...(await inTemporaryFolder((folder) => measure(burst, folder))));
report({ row: "fan-out", figures });
process.exit(0);

async function measure(burst: Burst, folder: string): Promise<Figure[]> {
  const { rate, payload } = await measureGateway(burst, folder);
  const bun = onPath("bun");
  const bunRate = bun === null ? undefined : await measurePeer("bun-publish.js", "/", [bun], payload, burst.perTick, burst.events);
  const socketIo = "/socket.io/?EIO=4&transport=websocket";
  const socketIoRate = await measurePeer("socketio-publish.ts", socketIo, [process.execPath], payload, burst.perTick, burst.socketIoEvents);
  const of = `${burst.perTick} a tick`;
  const bytes = Buffer.byteLength(payload);
  return [
    {
      name: `gateway: append, commit, publish, ${of}`,
      value: rate,
      unit: "events/s",
      ...(bunRate === undefined ? {} : { target: { at: "least", value: bunRate } }),
      note: `${burst.events} events of ${bytes} bytes to ${CLIENTS} clients; the median of ${ROUNDS} rounds`,
    },
    bunRate === undefined
      ? { name: `Bun: publish, ${of}`, value: null, unit: "events/s", note: "not measured: bun is not on the PATH" }
      : { name: `Bun: publish, ${of}`, value: bunRate, unit: "events/s" },
    { name: `Socket.IO: broadcast, ${of}`, value: socketIoRate, unit: "events/s" },
    { name: `gateway ÷ Socket.IO, ${of}`, value: rate / socketIoRate, unit: "×", target: { at: "least", value: 6 } },
  ];
}

async function measureGateway({ perTick, events }: Burst, folder: string): Promise<{ rate: number; payload: string }> {
  const gateway = Program.start("bench-gateway.ts", [folder]);
  const { port } = await gateway.next<{ port: number }>();
  const driver = await GatewayClient.connect(port);
  const sessionId = await driver.createSession("fountain");
  const load = Program.start("socket-load.ts", [port, "/ws", CLIENTS]);
  await load.next();
  load.send({ send: JSON.stringify({ type: "join_session", sessionId }) });
  await load.next();
  const run = (count: number) =>
    driver.request({ type: "run_turn", sessionId, text: JSON.stringify({ events: count, perTick, size: TEXT }) });
  await run(SAMPLE_EVENTS);
  const payload = await sampleEvent(driver, sessionId);
  await driver.expectEvents(sessionId, SAMPLE_EVENTS);
  const rates: number[] = [];
  for (let round = 0; round <= ROUNDS; round++) {
    // Later events have longer numbers, so this is slightly less than the total.
    load.send({ await: events * Buffer.byteLength(payload) });
    await load.next();
    await run(events);
    rates.push(rateOf(await load.next<{ ms: number }>(), events));
    await rest();
  }
  await Promise.all([load.end(), gateway.end()]);
  return { rate: typical(rates), payload };
}

async function measurePeer(
  program: string,
  path: string,
  runtime: string[],
  payload: string,
  perTick: number,
  events: number,
): Promise<number> {
  const server = Program.start(program, [], runtime);
  const { port } = await server.next<{ port: number }>();
  const load = Program.start("socket-load.ts", [port, path, CLIENTS]);
  await load.next();
  if (program.startsWith("socketio")) {
    // Engine.IO "message" with Socket.IO "connect".
    load.send({ send: "40" });
    await load.next();
  }
  const rates: number[] = [];
  for (let round = 0; round <= ROUNDS; round++) {
    load.send({ await: events * Buffer.byteLength(payload) });
    await load.next();
    server.send({ events, perTick, payload });
    rates.push(rateOf(await load.next<{ ms: number }>(), events));
    await server.next();
    await rest();
  }
  await Promise.all([load.end(), server.end()]);
  return typical(rates);
}

/** Returns an event of the agent as stored in the log. */
async function sampleEvent(driver: GatewayClient, sessionId: string): Promise<string> {
  for (;;) {
    await rest();
    const { events } = (await driver.request({ type: "get_events", sessionId })) as unknown as { events: { type: string }[] };
    const sample = events.find(({ type }) => type === "tool_call_delta");
    if (sample !== undefined) return JSON.stringify(sample);
  }
}

/** Returns the median of the rounds, without the first one, which warms up. */
function typical(rates: readonly number[]): number {
  return percentile(rates.slice(1), 0.5);
}

function rateOf({ ms }: { ms: number }, events: number): number {
  return (events * CLIENTS) / (ms / 1000);
}

async function rest(): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, 1500));
}
