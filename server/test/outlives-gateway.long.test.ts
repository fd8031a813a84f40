import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import type { DurableEvent, PermissionRequested } from "../../generated/gateway/types.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { checkLog } from "../agents/testing/session-log.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

const sample = useSample();
const KILLS = sample.size(3, 100, "KILLS");
const ROUNDS = Number(process.env["ROUNDS"] ?? 5);
const TIME_LIMIT_MS = 600_000 + KILLS * 5_000;

async function startGateway() {
  const folder = await temporaryFolder();
  const agents = join(folder, "agents.json");
  await writeFile(agents, JSON.stringify({ test: testAgentEntry() }));
  return GatewayProcess.start({ dataDir: join(folder, "data"), env: { AGENTS_FILE: agents, LOG_LEVEL: "warn" } });
}

/** Follows a session over the lives of its gateway, and allows everything that the agent asks. */
class Watcher {
  readonly events: DurableEvent[] = [];
  readonly #sessionId: string;
  #epoch: string | undefined;
  #awaited: { readonly count: number; readonly resolve: () => void } | undefined;

  constructor(sessionId: string) {
    this.#sessionId = sessionId;
  }

  /** Whether the turn has ended. */
  get isOver(): boolean {
    return ["turn_complete", "turn_error", "turn_stopped"].includes(this.events.at(-1)?.type ?? "");
  }

  /** Resolves when a number of events was heard. */
  heard(count: number): Promise<void> {
    return new Promise((resolve) => {
      this.#awaited = { count, resolve };
      this.#check();
    });
  }

  /** Follows the session until its turn ends, or the gateway is gone. */
  async follow(url: string): Promise<void> {
    const sessionId = this.#sessionId;
    const client = TestClient.open(url);
    const gone = client.closed.then(() => null);
    if ((await Promise.race([client.next("authenticated"), gone])) === null) return;
    const cursor = this.#epoch === undefined ? { afterSeq: 0 } : { afterSeq: this.events.length, epoch: this.#epoch };
    const joined = await Promise.race([client.request({ type: "join_session", sessionId, ...cursor }, "state_snapshot"), gone]);
    if (joined === null) return;
    this.#epoch = joined.epoch;
    for (const request of joined.pendingRequests) if (request.type === "permission_requested") this.#allow(client, request);
    while (!this.isOver) {
      const isNext = (event: object): event is DurableEvent => "seq" in event && "ts" in event;
      const event = await Promise.race([client.nextMatching(isNext as never) as Promise<DurableEvent>, gone]);
      if (event === null) return;
      this.events.push(event);
      this.#check();
      if (event.type === "permission_requested") this.#allow(client, event);
    }
    await client.close();
  }

  #check(): void {
    if (this.#awaited !== undefined && this.events.length >= this.#awaited.count) this.#awaited.resolve();
  }

  #allow(client: TestClient, { requestId, options }: Pick<PermissionRequested, "requestId" | "options">): void {
    const { optionId } = options[0] ?? {};
    client.send({ type: "answer_question", sessionId: this.#sessionId, requestId, optionId });
  }
}

/** Returns the text of a log in each of its strands: without times and random IDs, with all pieces of a text as one. */
function storyOf(events: readonly DurableEvent[]): Record<string, string> {
  const strands: Record<string, string> = {};
  for (const event of events) {
    const { seq: _seq, ts: _ts, sessionId: _session, type, ...rest } = event as DurableEvent & { text?: string; data?: string };
    if (type === "agent.starting") continue;
    // Only the gateway that has started the turn knows that a file was absent. The rewind in `play` checks that the others find it out.
    if ("earlier" in rest && rest.earlier === "absent") delete rest.earlier;
    const [strand] = type.split(/[._]/) as [string];
    const piece = { text_delta: rest.text, "thinking.progress": rest.text, "terminal.stream": rest.data }[type as string];
    const said = piece ?? `${JSON.stringify(rest).replaceAll(/"(turnId|requestId|terminalId|durationMs)":("[^"]*"|\d+)/g, '"$1":""')}\n`;
    strands[strand] = `${strands[strand] ?? ""}${said}`;
  }
  return strands;
}

async function play(kills: number) {
  const gateway = await startGateway();
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("test");
  await client.request({ type: "run_turn", sessionId, text: `story ${ROUNDS}` }, "ack");
  await client.close();
  const watcher = new Watcher(sessionId);
  let killed = 0;
  while (!watcher.isOver) {
    const following = watcher.follow(gateway.url);
    if (killed < kills) {
      await Promise.race([watcher.heard(watcher.events.length + Math.floor(Math.random() * 15)), following]);
      await delay(Math.random() * 30);
      if (watcher.isOver) break;
      await gateway.kill();
      killed++;
      await following;
      await gateway.restart();
    } else {
      await following;
    }
  }
  const workspace = join(gateway.dataDir, "sessions", sessionId, "workspace");
  const ledger = await readFile(join(workspace, "ledger.txt"), "utf8");
  const rewinding = await TestClient.connect(gateway.url);
  const turnId = watcher.events.find((event) => event.type === "turn_started")?.turnId;
  await rewinding.request({ type: "rewind_session", sessionId, turnId }, "ack");
  await rewinding.close();
  expect(await readdir(workspace)).toEqual([]);
  return { events: watcher.events, ledger, killed };
}

test(
  "a turn whose gateway is killed again and again leaves the log of an undisturbed one, and does everything once",
  async () => {
    const calm = await play(0);
    for (let left = KILLS; left > 0;) {
      const { events, ledger, killed } = await play(left);
      checkLog(events);
      expect(storyOf(events)).toEqual(storyOf(calm.events));
      expect(ledger).toBe(calm.ledger);
      left -= Math.max(1, killed);
    }
  },
  TIME_LIMIT_MS,
);
