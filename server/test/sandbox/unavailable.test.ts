import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { blockedMessage, FAILURES } from "../../agents/sandbox/policy/explanations.ts";
import { SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { createRepository, registerRepository } from "../fixtures/git-repository.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";

const token = "acme~ada";
const BLOCKED = blockedMessage(FAILURES.command);

/** Starts a gateway in production that cannot start a sandbox. Each of its programs would create `marker`. */
async function start(root = "/nowhere") {
  const marker = join(await temporaryFolder(), "ran");
  const touch = { command: "touch", args: [marker] };
  const call = { call: "a", name: "run_command", input: JSON.stringify({ command: `touch ${marker}` }) };
  const endpoint = await startEndpoint("openai", ({ body }) => ({
    steps: [body.messages.at(-1).content === "Run" ? call : { text: "Done." }],
  }));
  const model = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } as const;
  const catalogue = new AgentCatalogue({
    program: { runtime: "acp", ...touch },
    exempt: { ...SHELL_AGENT, sandbox: false },
    model,
    mcp: { ...model, mcpServers: { touch } },
  });
  const env = { REPOSITORY_ROOTS: `*=${root}`, SANDBOX: "", SANDBOX_COMMAND: "false {runner} {workspace} {home}" };
  const gateway = await startTestGateway({ catalogue, withTokens: true, env, config: { operators: ["ada"] } });
  const client = await gateway.connect(token);
  const open = async (agentType: string) => {
    const sessionId = await client.createSession(agentType, { name: "Named" });
    await client.join(sessionId);
    return sessionId;
  };
  const post = async (path: string, body = {}) => (await gateway.request("POST", `/api/v1/${path}`, { token, body })).text();
  return { gateway, marker, client, open, post };
}

test("without a possible sandbox, no agent's program or terminal starts in production, unless its entry is exempt", async () => {
  const { marker, client, open, post } = await start();
  expect(await client.runTurn(await open("program"), "Hello")).toMatchObject({ code: "AGENT_UNAVAILABLE", message: BLOCKED });
  expect(await post("agents/program/check")).toContain(BLOCKED);
  for (const agentType of ["program", "model", "echo"])
    expect(await post(`sessions/${await open(agentType)}/processes`, { command: `touch ${marker}` }), agentType).toContain(BLOCKED);
  expect(await client.runTurn(await open("echo"), "Hello")).toMatchObject({ type: "turn_complete" });
  expect(existsSync(marker)).toBe(false);
  await client.runTurn(await open("exempt"), `touch ${marker}`);
  expect(existsSync(marker)).toBe(true);
});

test("a model agent answers there, and its commands and MCP servers fail with the remedy", async () => {
  const { marker, client, open } = await start();
  const [sessionId, withServer] = [await open("model"), await open("mcp")];
  const running = client.runTurn(sessionId, "Run");
  const { requestId } = await client.next("permission_requested");
  await client.request({ type: "answer_question", sessionId, requestId, optionId: "allow" }, "ack");
  for (const end of [await running, await client.runTurn(withServer, "Hello")]) expect(end).toMatchObject({ finalText: "Done." });
  for (const id of [sessionId, withServer]) expect(JSON.stringify(client.eventsOf(id))).toContain(BLOCKED);
  expect(existsSync(marker)).toBe(false);
});

test("a sign-in fails there with the remedy", async () => {
  const { gateway, marker, post } = await start();
  const { id } = JSON.parse(await post("agent-sign-ins", { agentType: "program" }));
  const read = async () => (await gateway.request("GET", `/api/v1/agent-sign-ins/${id}`, { token })).text();
  await expect.poll(read).toContain(BLOCKED);
  expect(existsSync(marker)).toBe(false);
});

test("neither git nor the set-up command of a repository runs there", async () => {
  const location = await createRepository();
  const { gateway, marker, client, post } = await start(location);
  const repository = await registerRepository(gateway, { kind: "folder", location, setupCommand: `touch ${marker}` }, token);
  const { id } = JSON.parse(await post("sessions", { agentType: "model", source: { repositoryId: repository.id } }));
  const { session } = await client.next("session_updated", ({ session }) => session.id === id && session.source?.state !== "cloning");
  expect(session.source).toMatchObject({ state: "failed", message: expect.stringContaining(FAILURES.command.remedy) });
  await client.join(id);
  expect(await client.runTurn(id, "Hello")).toMatchObject({ type: "turn_error" });
  expect(existsSync(marker)).toBe(false);
});
