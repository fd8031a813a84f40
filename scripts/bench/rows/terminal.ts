import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { GatewayClient } from "../gateway-client.ts";
import { startGateway } from "../gateway-process.ts";
import { inTemporaryFolder } from "../processes.ts";
import { percentile, report } from "../result.ts";

/* Measures the time from a key to its echo by the shell, through gateway, agent host, sandbox and terminal. */

const KEYS = 500;
const hasSandbox = spawnSync("bwrap", ["--version"]).status === 0;

await inTemporaryFolder(async (folder) => {
  const gateway = await startGateway(join(folder, "data"), 0, { SANDBOX: hasSandbox ? "required" : "off" });
  const client = await GatewayClient.connect(gateway.port);
  const sessionId = await client.createSession("echo");
  await client.request({ type: "join_session", sessionId });
  const began = performance.now();
  const response = await fetch(`http://127.0.0.1:${gateway.port}/api/v1/sessions/${sessionId}/processes`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ command: "exec bash --norc", columns: 1000 }),
  });
  if (!response.ok) throw new Error(await response.text());
  const target = { sessionId, processId: ((await response.json()) as { id: string }).id };
  const shown = (text: RegExp) => client.event("process.screen", ({ data }) => text.test(String(data)));
  await Promise.all([shown(/bash-/), client.request({ type: "attach_process", ...target })]);
  const opening = performance.now() - began;

  const echoes: number[] = [];
  for (let key = 0; key < KEYS; key++) {
    const pressed = performance.now();
    await Promise.all([shown(/x/), client.request({ type: "write_process", ...target, data: "x" })]);
    echoes.push(performance.now() - pressed);
  }
  client.close();
  gateway.child.kill("SIGTERM");
  await new Promise((resolve) => gateway.child.once("exit", resolve));
  const note = `${KEYS} keys, ${hasSandbox ? "in" : "without"} a sandbox`;
  report({
    row: "terminal",
    figures: [
      { name: "key to its echo, p50", value: percentile(echoes, 0.5), unit: "ms", target: { at: "most", value: 20 }, note },
      { name: "key to its echo, p99", value: percentile(echoes, 0.99), unit: "ms" },
      { name: "first terminal to its prompt", value: opening, unit: "ms", note: "includes the start of the agent host" },
    ],
  });
});
process.exit(0);
