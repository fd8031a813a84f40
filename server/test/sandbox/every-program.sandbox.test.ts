import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { MCP_TOKEN, REVEAL_PROGRAM } from "../../agents/mcp/testing/reveal-server.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { startedWith } from "../../agents/process/testing/processes.ts";
import { SHELL_AGENT } from "../../agents/sandbox/testing/shell-agent-entry.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { startTestGateway } from "../fixtures/test-gateway.ts";

const MARK = `800.${process.pid}`;

/** Returns a program that writes what it can reach to `reached`, and leaves a process behind that has a fixed port. */
function probeSource(paths: readonly string[], gatewayUrl: string): string {
  return `
    import { spawn } from "node:child_process";
    import * as fs from "node:fs";
    import { createServer, get } from "node:http";
    const read = (path) => { try { return fs.readFileSync(path, "utf8"); } catch { return ""; } };
    const reached = ${JSON.stringify(paths)}.filter((path) => fs.existsSync(path));
    if (fs.readdirSync("/proc").some((id) => read("/proc/" + id + "/environ").includes("VITEST"))) reached.push("environment");
    if (process.env.HOME === ${JSON.stringify(process.env["HOME"])}) reached.push("home");
    const status = await new Promise((done) => get("${gatewayUrl}/health", { agent: false }, (reply) => done(reply.statusCode)).on("error", done));
    if (status === 200) reached.push("gateway");
    const server = createServer();
    await new Promise((done) => server.on("error", () => done(reached.push("port"))).listen(4000, "127.0.0.1", done));
    spawn("sleep", ["${MARK}"], { detached: true, stdio: ["ignore", "ignore", "ignore", server._handle?.fd ?? "ignore"] });
    fs.writeFileSync("reached", JSON.stringify(reached));
    process.exit(reached.length);`;
}

test("every kind of program is kept from other sessions and the gateway, has its own ports, and ends with its session", async () => {
  const folder = await temporaryFolder();
  const probe = `${process.execPath} ${join(folder, "probe.mjs")}`;
  const afterProbe = ({ command, args }: { command: string; args: string[] }) => ({
    command: "sh",
    args: ["-c", `${probe} && exec ${command} "$0"`, ...args],
  });
  const call = { call: "a", name: "run_command", input: JSON.stringify({ command: probe }) };
  const endpoint = await startEndpoint("openai", ({ body }) => ({
    steps: [body.messages.at(-1).content === "Run" ? call : { text: "Done." }],
  }));
  const model = { runtime: "ensemble", api: "openai", url: endpoint.url, model: "m" } as const;
  const catalogue = new AgentCatalogue({
    agent: { ...SHELL_AGENT, ...afterProbe(SHELL_AGENT) },
    terminal: SHELL_AGENT,
    command: model,
    mcp: { ...model, mcpServers: { probe: { ...afterProbe(REVEAL_PROGRAM), env: { MCP_TOKEN } } } },
  });
  const read = [folder, ...SHELL_AGENT.args, ...REVEAL_PROGRAM.args];
  const gateway = await startTestGateway({ catalogue, withTokens: true, env: { SANDBOX: "required", SANDBOX_READ: read.join(",") } });
  const layout = new Layout(gateway.dataDir);
  const [ada, bob] = await Promise.all([gateway.connect("acme~ada"), gateway.connect("globex~bob")]);

  const other = await bob.createSession("terminal");
  const secrets = [join(layout.workspace(other), "plan"), join(gateway.dataDir, "note"), join(await temporaryFolder(), "note")];
  await bob.join(other);
  await bob.runTurn(other, "touch plan");
  await Promise.all(secrets.map((path) => writeFile(path, "secret")));
  const source = probeSource(secrets, gateway.url);
  await writeFile(join(folder, "probe.mjs"), source);
  await bob.runTurn(other, probe);
  const reachedIn = async (sessionId: string) => JSON.parse(await readFile(join(layout.workspace(sessionId), "reached"), "utf8"));
  expect(await reachedIn(other)).toEqual([secrets[0]]);

  const prompts = { agent: "true", terminal: `terminal ${probe}`, command: "Run", mcp: "Hello", "coding-agent": "Write" };
  for (const [agentType, text] of Object.entries(prompts)) {
    const sessionId = await ada.createSession(agentType, { name: "Named" });
    await ada.join(sessionId);
    const running = ada.runTurn(sessionId, text);
    if (agentType === "command" || agentType === "coding-agent") {
      const { requestId } = await ada.next("permission_requested", (event) => event.sessionId === sessionId);
      // The program of the demonstration agent.
      await writeFile(join(layout.workspace(sessionId), "hello.mjs"), source);
      await ada.request({ type: "answer_question", sessionId, requestId, optionId: "allow" }, "ack");
    }
    if (agentType === "coding-agent") {
      const { requestId } = await ada.next("question_requested");
      await ada.request({ type: "answer_question", sessionId, requestId, dismissed: true }, "ack");
    }
    expect(await running, agentType).toMatchObject({ type: "turn_complete" });
    expect(await reachedIn(sessionId), agentType).toEqual([]);
    expect(startedWith(MARK), agentType).toHaveLength(agentType === "coding-agent" ? 1 : 2);
    await gateway.request("DELETE", `/api/v1/sessions/${sessionId}`, { token: "acme~ada" });
    await expect.poll(() => startedWith(MARK)).toHaveLength(1);
  }

  // The agent starts only if its probe has reached nothing.
  const check = await gateway.request("POST", "/api/v1/agents/agent/check", { token: "acme~ada" });
  expect(await check.json()).toMatchObject({ ready: true });
  expect(startedWith(MARK)).toHaveLength(1);
  await gateway.close();
  await expect.poll(() => startedWith(MARK)).toEqual([]);
});
