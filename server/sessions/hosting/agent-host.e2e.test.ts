import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { testAgentEntry } from "../../agents/acp/testing/start-test-agent.ts";
import { ModelClient } from "../../agents/model/requests/model-client.ts";
import { runningWith } from "../../agents/process/testing/processes.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { AgentHost, CHECK_MS } from "./agent-host.ts";
import { HostLink, type HostMessage } from "./host-link.ts";
import { HOST_PROTOCOL } from "./host-protocol.ts";

const SESSION = "00000000-0000-4000-8000-000000000000";

async function openHost(waitMs: number, isKept = false) {
  const dataDir = await temporaryFolder();
  const socket = join(dataDir, "host.sock");
  const done = Promise.withResolvers<void>();
  const host = new AgentHost({
    socket,
    dataDir,
    waitMs,
    isKept,
    services: { models: new ModelClient(), podium: null },
    onDone: done.resolve,
  });
  await host.listen();
  return { dataDir, socket, host, done: done.promise };
}

/** Connects as a gateway, and starts an agent whose command line has a mark. Resolves when the agent is ready. */
async function startAgent(socket: string, workspace: string, mark: string, preparationMs = 0): Promise<HostLink> {
  const link = (await HostLink.open(socket)) as HostLink;
  const isReady = Promise.withResolvers<void>();
  link.listen(SESSION, {
    hostEnded: () => undefined,
    receive(messages: readonly HostMessage[]) {
      for (const message of messages) {
        if (message.type === "call") {
          const value = { workspace, provisions: { environment: {}, instructions: "", secrets: [] } };
          void delay(preparationMs).then(() => link.send({ type: "result", sessionId: SESSION, id: message.id, outcome: { value } }));
        }
        if (message.type === "input" && message.input.kind === "activated") isReady.resolve();
      }
    },
  });
  link.send({ type: "start", sessionId: SESSION, entry: testAgentEntry([`--mark=${mark}`]), mcpServers: [] });
  await isReady.promise;
  return link;
}

/** Returns the number of agents that wait for a gateway. */
async function leftAgents(socket: string): Promise<number> {
  const link = (await HostLink.open(socket)) as HostLink;
  link.leave();
  return link.former.size;
}

test("agents whose gateway does not come back in time are ended, and the host with them", async () => {
  const { dataDir, socket, done } = await openHost(300);
  const link = await startAgent(socket, dataDir, "left-alone");
  expect(runningWith("--mark=left-alone")).toHaveLength(1);
  link.leave();
  await done;
  expect(runningWith("--mark=left-alone")).toEqual([]);
  expect(existsSync(socket)).toBe(false);
});

test("an agent starts even if the gateway takes long to prepare its workspace", async () => {
  const { dataDir, socket, done } = await openHost(0);
  const link = await startAgent(socket, dataDir, "prepared-slowly", 3 * CHECK_MS);
  expect(runningWith("--mark=prepared-slowly")).toHaveLength(1);
  link.leave();
  await done;
});

test("a gateway that is gone before the workspace is prepared does not keep the host", async () => {
  const { socket, done } = await openHost(0);
  const link = (await HostLink.open(socket)) as HostLink;
  const asked = Promise.withResolvers<void>();
  link.listen(SESSION, { hostEnded: () => undefined, receive: () => asked.resolve() });
  link.send({ type: "start", sessionId: SESSION, entry: testAgentEntry(), mcpServers: [] });
  await asked.promise;
  link.leave();
  await done;
});

test("a host whose data folder was removed ends, as no gateway can find it", async () => {
  const { dataDir, socket, done } = await openHost(600_000);
  const link = await startAgent(socket, dataDir, "removed");
  link.leave();
  await rm(socket);
  await done;
  expect(runningWith("--mark=removed")).toEqual([]);
});

test("a host that is kept outlives its agents and gateways, until it is told to end", async () => {
  const { dataDir, socket, host, done } = await openHost(0, true);
  for (const mark of ["kept-first", "kept-second"]) {
    const link = await startAgent(socket, dataDir, mark);
    expect(runningWith(`--mark=${mark}`)).toHaveLength(1);
    link.leave();
    await expect.poll(() => leftAgents(socket)).toBe(0);
    expect(runningWith(`--mark=${mark}`)).toEqual([]);
  }
  const link = await startAgent(socket, dataDir, "kept-last");
  host.end();
  await link.closed;
  await done;
  expect(runningWith("--mark=kept-last")).toEqual([]);
  expect(await HostLink.open(socket)).toBeNull();
});

test("a host that speaks another version is told to end, and one that does not answer is not waited for", async () => {
  const folder = await temporaryFolder();
  for (const [name, hello] of [
    ["newer", { type: "hello", protocol: HOST_PROTOCOL + 1, agents: [], version: "9.0.0", processes: [] }],
    ["incomplete", { type: "hello", protocol: HOST_PROTOCOL, agents: [] }],
    ["silent", null],
  ] as const) {
    const told = Promise.withResolvers<string>();
    const server = createServer((socket) => {
      if (hello !== null) socket.write(`${JSON.stringify(hello)}\n`);
      socket.on("data", (data) => told.resolve(String(data)));
    });
    const socket = join(folder, name);
    await new Promise<void>((listening) => server.listen(socket, listening));
    onTestFinished(() => void server.close());
    expect(await HostLink.open(socket, 100)).toBeNull();
    expect(await told.promise).toBe('{"type":"end"}\n');
  }
});

test("the agents of a gateway that has ended them are not waited for", async () => {
  const { socket, done } = await openHost(600_000);
  const link = (await HostLink.open(socket)) as HostLink;
  link.send({ type: "end" });
  await done;
  expect(await HostLink.open(socket)).toBeNull();
});
