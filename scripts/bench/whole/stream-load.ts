import { GatewayClient } from "../gateway-client.ts";
import { percentile } from "../result.ts";
import type { Sample } from "./compare.ts";
import { joinSession, times } from "./echo-load.ts";
import type { MeasuredGateway } from "./gateway.ts";
import { size } from "./settings.ts";
import { BRIEFLY, costOf, settle } from "./usage.ts";

/** More agents in sandboxes overload two cores, which merges their pieces. */
export const AGENTS = size(40, 2);
/** Watchers of each agent. */
const WATCHERS = 2;
const WARM_UP_PIECES = size(75, 1);
const PIECES = size(150, 10);

/** CPU time in µs, events and writes for each piece of text; delays in ms. */
export type StreamSample = Sample<"cpu" | "events" | "writes" | "p50" | "p99">;

/** Agents that stream through a server, and their watchers. */
export class StreamLoad {
  readonly #pid: number;
  readonly #sessions: { sessionId: string; owner: GatewayClient; others: GatewayClient[] }[] = [];
  #delays: number[] = [];
  #deliveries = 0;

  private constructor(pid: number) {
    this.#pid = pid;
  }

  /** Starts the agents, and warms the server up. */
  static async open({ pid, port }: Pick<MeasuredGateway, "pid" | "port">): Promise<StreamLoad> {
    const load = new StreamLoad(pid);
    await times(AGENTS, () => load.#openSession(port));
    await load.#stream(WARM_UP_PIECES);
    await settle(pid, BRIEFLY);
    return load;
  }

  /** @throws Error if pieces are lost or repeated */
  async measure(): Promise<StreamSample> {
    [this.#delays, this.#deliveries] = [[], 0];
    const { cpuMs, writes } = await costOf(this.#pid, () => this.#stream(PIECES), BRIEFLY);
    const [pieces, delays] = [AGENTS * PIECES, this.#delays];
    if (delays.length !== pieces * WATCHERS) throw new Error(`The watchers received ${delays.length} of ${pieces * WATCHERS} pieces.`);
    return {
      cpu: (cpuMs * 1000) / pieces,
      events: this.#deliveries / WATCHERS / pieces,
      writes: writes / pieces,
      p50: percentile(delays, 0.5),
      p99: percentile(delays, 0.99),
    };
  }

  async #openSession(port: number): Promise<void> {
    const owner = await GatewayClient.connect(port);
    const others = await times(WATCHERS - 1, () => GatewayClient.connect(port));
    const sessionId = await owner.createSession("measured");
    for (const watcher of [owner, ...others]) {
      await joinSession(watcher, sessionId);
      watcher.onEvent = (event) => {
        if (event["seq"] !== undefined) this.#deliveries++;
        if (event.type !== "text_delta") return;
        const now = performance.timeOrigin + performance.now();
        for (const [, writtenAt] of String(event["text"]).matchAll(/@(\d{16})/g)) this.#delays.push(now - Number(writtenAt) / 1000);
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
