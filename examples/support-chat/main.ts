import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { RestClient } from "../../clients/typescript/src/index.ts";
import { listen, pageServer } from "../shared/page-server.ts";
import { serveChatToken } from "./chat-token.ts";

/* Starts a gateway with temporary data, and serves the shop's page and its tokens. */

const here = import.meta.dirname;
const folder = mkdtempSync(join(tmpdir(), "support-chat-"));
const agentsFile = join(folder, "agents.json");
const helpdesk = { runtime: "acp", command: process.execPath, args: [join(here, "faq-agent.ts")], outlivesGateway: false };
writeFileSync(agentsFile, JSON.stringify({ helpdesk }));

const settings = { PORT: "0", DATA_DIR: join(folder, "data") };
const gateway = spawn(process.execPath, [join(here, "../../server/serve.js")], {
  env: { AGENTS_FILE: agentsFile, LOG_LEVEL: "warn", ...process.env, ...settings },
  stdio: ["ignore", "pipe", "inherit"],
  // Ctrl-C reaches only this process, which passes it on once.
  detached: true,
});
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => gateway.kill());
process.on("exit", () => {
  gateway.kill();
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});
gateway.on("exit", (code) => process.exit(code ?? 1));

const gatewayUrl = await new Promise<string>((resolve) => {
  createInterface(gateway.stdout).on("line", (line) => {
    const url = /listens on (http:\S+)/.exec(line)?.[1];
    if (url === undefined) process.stdout.write(`${line}\n`);
    else resolve(url);
  });
});
process.stdout.write(`The console shows the rooms at ${gatewayUrl}/rooms\n`);
const rest = new RestClient({ url: gatewayUrl });
await listen(
  await pageServer(
    here,
    { GATEWAY_URL: gatewayUrl },
    { "/chat-token": (request, response) => void serveChatToken(rest, request, response) },
  ),
);
