import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test } from "vitest";
import { CLOSE_CODES } from "../../generated/gateway/close-codes.ts";
import type { AcpAgent, DurableEvent } from "../../generated/gateway/types.ts";
import { testAgentEntry } from "../agents/acp/testing/start-test-agent.ts";
import { startedWith } from "../agents/process/testing/processes.ts";
import { GatewayProcess } from "./fixtures/gateway-process.ts";
import { temporaryFolder } from "./fixtures/temporary-folder.ts";
import { TestClient } from "./fixtures/test-client.ts";

const COMMAND = fileURLToPath(new URL("../../clients/cli/diminuendo.js", import.meta.url));
/** Well above the 16 MiB that a host holds while it has no gateway. */
const FLOOD_BYTES = 28 * 1024 * 1024;

/** Starts a gateway, and a turn of its test agent. */
async function stage(text: string, prepare: (dataDir: string) => Promise<unknown> = async () => undefined) {
  const folder = await temporaryFolder();
  const dataDir = join(folder, "data");
  await prepare(dataDir);
  const agents = join(folder, "agents.json");
  const mark = `--mark=${folder}`;
  /** Writes the agent catalogue, which a gateway reads when it starts. */
  const offer = (fields: Partial<AcpAgent> = {}) => writeFile(agents, JSON.stringify({ test: testAgentEntry([mark], fields) }));
  await offer();
  const gateway = await GatewayProcess.start({ dataDir, env: { AGENTS_FILE: agents, LOG_LEVEL: "warn" } });
  const client = await TestClient.connect(gateway.url);
  const sessionId = await client.createSession("test");
  await client.join(sessionId);
  const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text }, "ack");
  return {
    gateway,
    client,
    offer,
    sockets: () => readdir(join(dataDir, "hosts")),
    hosts: () => startedWith(dataDir),
    agents: () => startedWith(mark),
    /** Connects again, and receives the whole log. */
    async rejoin() {
      const next = await TestClient.connect(gateway.url);
      await next.join(sessionId, { afterSeq: 0 });
      return { next };
    },
    /** Reads the log up to the end of the turn. Resumes if a busy machine makes it read more slowly than the agent writes. */
    async readTurn() {
      const events: DurableEvent[] = [];
      for (;;) {
        const next = await TestClient.connect(gateway.url);
        next.send({ type: "join_session", sessionId, afterSeq: events.at(-1)?.seq ?? 0 });
        const end = await Promise.race([next.turnEnd(turnId), next.closed]);
        events.push(...next.eventsOf(sessionId));
        if ("type" in end) return { events, end };
        // Without a close frame if the client has not read up to it in time.
        expect([CLOSE_CODES.SLOW_CONSUMER, 1006]).toContain(end.code);
      }
    },
  };
}

/** Starts `diminuendo agent-host`. */
async function startHost(dataDir: string): Promise<ChildProcess> {
  const host = spawn(process.execPath, [COMMAND, "agent-host", "--data-dir", dataDir], { stdio: ["ignore", "pipe", "inherit"] });
  onTestFinished(() => void host.kill("SIGKILL"));
  await once(host.stdout as NonNullable<typeof host.stdout>, "data");
  return host;
}

/** Returns the number of bytes that a process has written. */
const writtenBy = (pid = 0) => Number(/^wchar: (\d+)/m.exec(readFileSync(`/proc/${pid}/io`, "utf8"))?.[1]);
const residentMib = (pid = 0) => Number(/^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024;

test("an agent that writes without end waits for the next gateway, and all of its text arrives", async () => {
  const { gateway, client, hosts, agents, readTurn } = await stage(`flood ${FLOOD_BYTES}`);
  await client.next("text_delta");
  await gateway.kill();
  const [agent] = agents();
  let written = 0;
  const isWaiting = () => {
    const before = written;
    written = writtenBy(agent);
    return written === before;
  };
  await expect.poll(isWaiting, { interval: 300 }).toBe(true);
  expect(written).toBeLessThan(FLOOD_BYTES);
  expect(residentMib(hosts()[0])).toBeLessThan(400);
  await gateway.restart();
  const { events, end } = await readTurn();
  expect(end.type).toBe("turn_complete");
  const lengths = events.flatMap((event) => (event.type === "text_delta" ? [event.text.length] : []));
  expect(lengths.reduce((sum, length) => sum + length, 0)).toBe(FLOOD_BYTES);
});

test("a host that is suspended delays its turn, and does not keep the next gateway from starting", async () => {
  const { gateway, client, hosts, agents, rejoin } = await stage("permission");
  await client.next("permission_requested");
  const [host] = hosts();
  // Without a process ID, the signal would go to the test itself.
  if (host === undefined) throw new Error("There is no agent host.");
  process.kill(host, "SIGSTOP");
  await gateway.kill();
  await gateway.restart();
  const { next } = await rejoin();
  expect(await next.next("turn_error")).toMatchObject({ code: "GATEWAY_RESTARTED" });
  process.kill(host, "SIGCONT");
  await expect.poll(() => [...agents(), ...hosts()]).toEqual([]);
});

test("a turn ends if the agent catalogue no longer lets its agent outlive the gateway", async () => {
  const { gateway, client, agents, offer, rejoin } = await stage("permission");
  await client.next("permission_requested");
  await gateway.kill();
  await offer({ outlivesGateway: false });
  await gateway.restart();
  const { next } = await rejoin();
  expect(await next.next("turn_error")).toMatchObject({ code: "GATEWAY_RESTARTED" });
  await expect.poll(agents).toEqual([]);
});

test("an agent whose entry has changed finishes its turn, and is then shut down", async () => {
  const { gateway, client, agents, offer, rejoin } = await stage("permission");
  const { sessionId, requestId, options } = await client.next("permission_requested");
  await gateway.kill();
  await offer({ env: { API_KEY: "replaced" } });
  await gateway.restart();
  const { next } = await rejoin();
  next.send({ type: "answer_question", sessionId, requestId, optionId: options[0]?.optionId ?? "" });
  await next.next("turn_complete");
  await next.next("session_state", ({ status }) => status === "inactive");
  await expect.poll(agents).toEqual([]);
});

test("a gateway starts its agents in `diminuendo agent-host`, and a turn survives each of them as promised", async () => {
  let host: ChildProcess | undefined;
  const { gateway, client, sockets, agents, rejoin } = await stage("permission", async (dataDir) => {
    host = await startHost(dataDir);
  });
  const { requestId } = await client.next("permission_requested");
  expect((await sockets()).filter((name) => !name.startsWith("kept-"))).toEqual([]);
  await gateway.kill();
  await gateway.restart();
  const { next } = await rejoin();
  await next.next("permission_requested", (request) => request.requestId === requestId);
  host?.kill("SIGTERM");
  expect(await next.next("turn_error")).toMatchObject({ code: "AGENT_FAILED", message: "The process that runs the agents exited." });
  // The host leaves its gateway first, and exits when its agents have ended.
  await expect.poll(() => host?.exitCode).toBe(0);
  expect(agents()).toEqual([]);
});

test("a gateway that ends leaves no agent, no host and no socket", async () => {
  const { gateway, client, sockets, hosts, agents } = await stage("permission");
  await client.next("permission_requested");
  expect(agents()).toHaveLength(1);
  expect(await sockets()).toHaveLength(3);
  expect(await gateway.end("SIGTERM")).toBe(0);
  await expect.poll(() => [...hosts(), ...agents()]).toEqual([]);
  expect(await sockets()).toEqual([]);
});
