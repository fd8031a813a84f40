import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";

/** TypeScript in a checkout, JavaScript in the published package. */
const AGENT = fileURLToPath(
  import.meta.url.endsWith(".ts") ? new URL("../agent/main.ts", import.meta.url) : new URL("../agent/main.js", import.meta.url),
);

/**
 * Returns the agent catalogue of a started gateway, in addition to its built-in agents: one agent that executes the commands in
 * its prompt, and some that fail in ways a prompt cannot ask for.
 *
 * @param modelUrl address of a `LimitedModel`; null to leave out the agent that needs one
 */
export function agentsFile(modelUrl: string | null, script: string = AGENT): Record<string, unknown> {
  // What follows a restart of the server is a requirement for agents that end with it.
  const program = { runtime: "acp", outlivesGateway: false };
  const scripted = { ...program, command: process.execPath, args: [script] };
  return {
    scripted: { ...scripted, title: "Executes the commands in its prompt" },
    lasting: { ...scripted, outlivesGateway: true, title: "Executes the commands in its prompt, and outlives the server" },
    silent: { ...scripted, title: "Times out after one second of silence", silenceMs: 1000 },
    missing: { ...program, command: "/nonexistent/agent", title: "Fails to start" },
    "never-ready": {
      ...program,
      command: process.execPath,
      args: ["-e", "process.stdin.resume()"],
      title: "Starts, but never answers",
      startMs: 5000,
    },
    "slow-start": { ...scripted, args: [script, "--slow-start"], title: "Reports a download, then becomes ready" },
    ...(modelUrl !== null && {
      "rate-limited": {
        runtime: "ensemble",
        api: "openai",
        url: modelUrl,
        model: "limited",
        models: [{ model: "larger" }],
        title: "Waits for its model",
      },
    }),
    // The model agent would otherwise become the default.
    "coding-agent": { runtime: "demo", script: "coding-agent", title: "Coding agent (demo)", default: true },
    costly: { runtime: "demo", script: "echo", title: "Costs credits", pricing: { reserve: "5", turn: "5" } },
  };
}

/** Endpoint of a model that rejects every request with status 429, and asks for a retry after five minutes. */
export interface LimitedModel {
  readonly url: string;
  end(): Promise<void>;
}

/** Starts the endpoint on a free loopback port. */
export async function startLimitedModel(): Promise<LimitedModel> {
  const server = createServer((request, response) => {
    request.resume();
    response.writeHead(429, { "content-type": "application/json", "retry-after": "300" });
    response.end(JSON.stringify({ error: { message: "Too many requests." } }));
  });
  await once(server.listen(0, "127.0.0.1").unref(), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/v1`,
    async end() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
}
