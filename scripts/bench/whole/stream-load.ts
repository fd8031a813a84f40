import { once } from "node:events";
import { createServer } from "node:net";
import { readProc } from "../../../server/agents/process/process-table.ts";
import { readTree } from "../../../server/agents/sandbox/limits/process-tree.ts";
import { GatewayClient } from "../gateway-client.ts";
import { percentile } from "../result.ts";
import type { Sample } from "./compare.ts";
import { joinSession, times } from "./echo-load.ts";
import type { MeasuredGateway } from "./gateway.ts";
import { size } from "./settings.ts";
import { BRIEFLY, costOf, settle, usageOf } from "./usage.ts";

/** More agents in sandboxes overload two cores, which merges their pieces. */
export const AGENTS = size(40, 2);
/** Number of agents at which costs show that grow faster than it. */
export const MANY_AGENTS = size(100, 3);
/** Watchers of each agent. */
const WATCHERS = 2;
const WARM_UP_PIECES = size(75, 1);
const PIECES = size(150, 10);
/** With many agents, a short turn would mostly measure that all turns start and end at once. */
const LONG_TURN_PIECES = size(500, 10);

/** CPU time in µs, events and writes for each piece of text; delays in ms. */
export type StreamSample = Sample<"cpu" | "events" | "writes" | "p50" | "p99">;

/** Resident memory in MiB, of all processes of the gateway and of its agent host; delay of tool calls in ms. */
export type ManyAgentsSample = Sample<"memory" | "hostMemory" | "toolP99">;

/** Agents that stream through a server, and their watchers. */
export class StreamLoad {
  readonly #pid: number;
  readonly #port: number;
  readonly #sessions: { sessionId: string; owner: GatewayClient; others: GatewayClient[] }[] = [];
  #delays: number[] = [];
  #toolDelays: number[] = [];
  #deliveries = 0;

  private constructor(pid: number, port: number) {
    this.#pid = pid;
    this.#port = port;
  }

  /** Starts the agents, and warms the server up. */
  static async open({ pid, port }: Pick<MeasuredGateway, "pid" | "port">, agents = AGENTS): Promise<StreamLoad> {
    const load = new StreamLoad(pid, port);
    await load.growTo(agents);
    return load;
  }

  /** Starts agents until there are this many, and warms them up. */
  async growTo(agents: number): Promise<void> {
    await times(agents - this.#sessions.length, () => this.#openSession(this.#port));
    await this.#stream(WARM_UP_PIECES);
    await settle(this.#pid, BRIEFLY);
  }

  /** @throws Error if pieces are lost or repeated */
  async measure(): Promise<StreamSample> {
    [this.#delays, this.#deliveries] = [[], 0];
    const { cpuMs, writes } = await costOf(this.#pid, () => this.#stream(PIECES), BRIEFLY);
    const [pieces, delays] = [this.#sessions.length * PIECES, this.#delays];
    if (delays.length !== pieces * WATCHERS) throw new Error(`The watchers received ${delays.length} of ${pieces * WATCHERS} pieces.`);
    return {
      cpu: (cpuMs * 1000) / pieces,
      events: this.#deliveries / WATCHERS / pieces,
      writes: writes / pieces,
      p50: percentile(delays, 0.5),
      p99: percentile(delays, 0.99),
    };
  }

  /** Measures a gateway while a port opens on the machine, so that each session has to find out whether it is its own. */
  async measureMany(): Promise<ManyAgentsSample> {
    this.#toolDelays = [];
    const listener = createServer().listen(0, "127.0.0.1");
    await once(listener, "listening");
    await this.#stream(LONG_TURN_PIECES);
    const host = (await readTree(this.#pid, Number.POSITIVE_INFINITY)).find(({ pid }) => readProc(`${pid}/cmdline`).includes("host-entry"));
    if (host === undefined) throw new Error("The gateway has no agent host.");
    const [all, ofHost] = [await usageOf(this.#pid), await usageOf(host.pid)];
    await settle(this.#pid, BRIEFLY);
    listener.close();
    return { memory: all.residentMiB, hostMemory: ofHost.residentMiB, toolP99: percentile(this.#toolDelays, 0.99) };
  }

  async #openSession(port: number): Promise<void> {
    const owner = await GatewayClient.connect(port);
    const others = await times(WATCHERS - 1, () => GatewayClient.connect(port));
    const sessionId = await owner.createSession("measured");
    for (const watcher of [owner, ...others]) {
      await joinSession(watcher, sessionId);
      watcher.onEvent = (event) => {
        if (event["seq"] !== undefined) this.#deliveries++;
        if (event.type === "text_delta") this.#delays.push(...delaysIn(String(event["text"])));
        if (event.type === "tool_call") this.#toolDelays.push(...delaysIn(JSON.stringify(event)));
      };
    }
    this.#sessions.push({ sessionId, owner, others });
  }

  /** Prompts all agents, and waits until their watchers have received the ends of the turns. */
  async #stream(pieces: number): Promise<void> {
    await Promise.all(
      this.#sessions.flatMap(({ sessionId, owner, others }) => [
        owner.runTurn(sessionId, `pieces=${pieces}`),
        ...others.map((watcher) => watcher.event("turn_complete")),
      ]),
    );
  }
}

/** Returns the ages in ms of the times that an agent has written into a text. */
function delaysIn(text: string): number[] {
  const now = performance.timeOrigin + performance.now();
  return Array.from(text.matchAll(/@(\d{16})/g), ([, writtenAt]) => now - Number(writtenAt) / 1000);
}
