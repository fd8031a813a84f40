import { mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { onPath } from "../../test/find-programs.ts";
import { GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder, Program } from "../processes.ts";
import { type Figure, notMeasured, progress, report } from "../result.ts";
import { alternate, compare, forAllSystems, type Sample } from "../whole/compare.ts";
import { joinSession } from "../whole/echo-load.ts";
import { CHECKOUTS } from "../whole/gateway.ts";
import { rounds, size } from "../whole/settings.ts";
import { BRIEFLY, costOf } from "../whole/usage.ts";

/*
 * Sends durable events of one session to 1,000 clients. For comparison, Socket.IO and Bun publish the same payload in the same
 * bursts to the same clients, but store nothing.
 */

const CLIENTS = size(1000, 2);
const TEXT = 100;
/** Events of a round. The other products get fewer, because they take many times as long. */
const EVENTS = size(1500, 25);
const PEER_EVENTS = size(50, 25);
/** Events per tick of the event loop. */
const BURSTS = [25, 1];

/** Sends a round of events to all clients. Returns the CPU time of an event, in µs. */
type Publish = (perTick: number) => Promise<Sample<"cpu">>;

report({ row: "fan-out", figures: await inTemporaryFolder(measure) });
process.exit(0);

async function measure(folder: string): Promise<Figure[]> {
  const gateways = await forAllSystems(CHECKOUTS, (checkout) => openGateway(checkout, folder));
  const payload = gateways[0]?.payload ?? "";
  const bun = onPath("bun");
  const peers = [
    // Engine.IO "message" with Socket.IO "connect".
    await openPeer(Program.start("socketio-publish.ts"), payload, "/socket.io/?EIO=4&transport=websocket", "40"),
    bun === null ? undefined : await openPeer(Program.start("bun-publish.js", [], [bun]), payload, "/"),
  ];
  const publishers = gateways.map((gateway) => gateway?.publish);
  progress("warming up");
  await forAllSystems([...publishers, ...peers], (publish) => publish(25));
  const figures: Figure[] = [];
  for (const perTick of BURSTS) {
    progress(`${perTick} a tick`);
    const [ours, baseline] = await alternate(rounds(5), publishers, (publish) => publish(perTick));
    const [ofSocketIo, ofBun] = await alternate(rounds(1), peers, (publish) => publish(perTick));
    const name = `event to ${CLIENTS.toLocaleString("en-US")} clients, ${perTick} a tick, CPU time`;
    const beside = [{ name: "Socket.IO" }, { name: "Bun" }];
    figures.push(...compare([ours, baseline, ofSocketIo, ofBun], [{ key: "cpu", name, unit: "µs", beside }]));
  }
  return bun === null ? [...figures, notMeasured("beside Bun", "`bun` is not on the `PATH`")] : figures;
}

/** Starts the gateway of a checkout with its own program, which uses its internals. Returns a stored event as `payload`. */
async function openGateway(checkout: string, folder: string): Promise<{ publish: Publish; payload: string }> {
  const server = Program.start(join(checkout, "scripts/bench/programs/bench-gateway.ts"), [await mkdtemp(join(folder, "data-"))]);
  const { port } = await server.next<{ port: number }>();
  const driver = await GatewayClient.connect(port);
  const sessionId = await driver.createSession("fountain");
  const order = (events: number, perTick: number) => JSON.stringify({ events, perTick, size: TEXT });
  const { client } = await joinSession(await GatewayClient.connect(port), sessionId);
  const [sample] = await Promise.all([client.event("tool_call_delta"), client.runTurn(sessionId, order(1, 1))]);
  client.close();
  const payload = JSON.stringify(sample);
  const load = await connect(port, "/ws", JSON.stringify({ type: "join_session", sessionId }));
  const run = (perTick: number) => driver.request({ type: "run_turn", sessionId, text: order(EVENTS, perTick), whenBusy: "queue" });
  return { payload, publish: (perTick) => eventCpu(server, load, EVENTS, payload, () => run(perTick)) };
}

async function openPeer(server: Program, payload: string, path: string, greeting?: string): Promise<Publish> {
  const load = await connect((await server.next<{ port: number }>()).port, path, greeting);
  return (perTick) =>
    eventCpu(server, load, PEER_EVENTS, payload, () => {
      server.send({ events: PEER_EVENTS, perTick, payload });
      return server.next();
    });
}

/** Connects the clients. @param greeting first message of each */
async function connect(port: number, path: string, greeting?: string): Promise<Program> {
  const load = Program.start("socket-load.ts", [port, path, CLIENTS]);
  await load.next();
  if (greeting !== undefined) {
    load.send({ send: greeting });
    await load.next();
  }
  return load;
}

async function eventCpu(
  server: Program,
  load: Program,
  events: number,
  payload: string,
  send: () => Promise<unknown>,
): Promise<Sample<"cpu">> {
  // Frames have headers, and later events have longer numbers, so this is slightly less than the total.
  load.send({ await: events * Buffer.byteLength(payload) });
  await load.next();
  const { cpuMs } = await costOf(Number(server.child.pid), () => Promise.all([send(), load.next()]), BRIEFLY);
  return { cpu: (cpuMs * 1000) / events };
}
