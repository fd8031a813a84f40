import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AgentPage } from "../../generated/gateway/types.ts";
import { findProgram } from "../agents/agent-problems.ts";
import { isMachineRoot } from "../agents/sandbox/launchers/root-gateway.ts";
import { readConfig } from "../core/config/environment.ts";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { GatewayProcess } from "../test/fixtures/gateway-process.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { TestClient } from "../test/fixtures/test-client.ts";
import { checkSandbox } from "./commands/doctor/check-sandbox.ts";

/** An agent that ends its turn normally if it can read the address or path in the prompt, and otherwise refuses. */
const READER = `
  const read = (place) => (place.startsWith("/") ? require("fs").promises.stat(place) : fetch(place));
  require("readline").createInterface({ input: process.stdin }).on("line", async (line) => {
    const { id, method, params } = JSON.parse(line);
    const stopReason = method === "session/prompt" && (await read(params.prompt.at(-1).text).then(() => "end_turn", () => "refusal"));
    const result = stopReason ? { stopReason } : { protocolVersion: 1, sessionId: "s" };
    if (id !== undefined) console.log(JSON.stringify({ jsonrpc: "2.0", id, result }));
  });`;

test("an old installation gets full sandboxes at the next turn, and never falls back", async () => {
  const [dataDir, tools] = [await temporaryFolder(), await temporaryFolder()];
  const AGENTS_FILE = join(await temporaryFolder(), "agents.json");
  await writeFile(AGENTS_FILE, JSON.stringify({ reader: { runtime: "acp", command: process.execPath, args: ["-e", READER] } }));
  const bwrap = await findProgram("bwrap", process.env["PATH"] ?? "");
  await writeFile(join(tools, "bwrap"), `#!/bin/sh\nexec ${bwrap} "$@"\n`, { mode: 0o755 });
  const env = { AGENTS_FILE, PATH: `${tools}:${process.env["PATH"]}`, SANDBOX: "off" };
  const gateway = await GatewayProcess.start({ dataDir, env });
  const sessionId = await (await TestClient.connect(gateway.url)).createSession("reader");
  const read = async (place: string, id = sessionId) => {
    const client = await TestClient.connect(gateway.url);
    await client.join(id);
    const end = await client.runTurn(id, place);
    return end.type === "turn_complete" ? end.stopReason === "end_turn" : end.type;
  };
  const layout = new Layout(dataDir);
  expect(await read(layout.journal)).toBe(true);

  // The idle agent outlives this gateway.
  await gateway.kill();
  await writeFile(join(dataDir, "sandbox-defaults"), "compatible\n");
  env.SANDBOX = "auto";
  await gateway.restart();
  expect([await read(layout.journal), await read(`${gateway.url}/health`)]).toEqual([false, false]);
  const { items } = (await (await fetch(`${gateway.url}/api/v1/agents`)).json()) as AgentPage;
  expect(items.at(-1)?.sandbox).toMatchObject({ state: "active", exceptions: [] });
  expect(gateway.output.filter((line) => line.includes("sandboxes have an exception"))).toHaveLength(0);
  const findings = await checkSandbox(readConfig({ ...env, DATA_DIR: dataDir }));
  expect(findings.map(({ status }) => status)).toEqual(["ok", "ok", "ok", ...(isMachineRoot() ? ["warning"] : [])]);
  expect(findings[1]?.message).toContain("no delegated cgroup");

  await writeFile(join(tools, "bwrap"), "#!/bin/sh\nexit 1\n");
  expect(await read(layout.journal, await (await TestClient.connect(gateway.url)).createSession("reader"))).toBe("turn_error");
  await gateway.end("SIGTERM");
});
