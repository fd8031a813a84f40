import { spawn } from "node:child_process";
import { openSync } from "node:fs";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { DiminuendoClient, type JoinedSession, RestClient } from "../../../clients/typescript/src/index.ts";
import { GatewayProcess } from "../../../server/test/fixtures/gateway-process.ts";
import { API_KEY } from "../model/model-api.ts";
import { LLAMA_SERVER, MODEL_FILE } from "./install.ts";

const TEMPLATE = fileURLToPath(new URL("chat-template.jinja", import.meta.url));
/** Always free, because the rig has its own network namespace. */
const PORT = "8080";
const URL_OF_SERVER = `http://127.0.0.1:${PORT}`;
const POLL_MS = 100;
export const CONTEXT_TOKENS = 2048;

/** Entries of the agent catalogue. Only the server knows the size of the context. */
const ENTRY = { runtime: "ensemble", api: "llama.cpp", url: `${URL_OF_SERVER}/v1`, model: "SmolLM2", apiKey: "LLAMA_API_KEY" };
const AGENTS = {
  "with-tools": { ...ENTRY, outputTokens: 60 },
  "without-tools": { ...ENTRY, tools: [], outputTokens: 20 },
  "without-limit": { ...ENTRY, tools: [] },
  "wrong-key": { ...ENTRY, apiKey: "WRONG_API_KEY" },
};

/** A gateway whose model agents use a real `llama-server`, and a client. It runs until its process exits. */
export class LlamaRig {
  readonly gateway: GatewayProcess;
  readonly client: DiminuendoClient;
  readonly rest: RestClient;
  readonly #logFile: string;

  private constructor(gateway: GatewayProcess, logFile: string) {
    this.#logFile = logFile;
    this.gateway = gateway;
    this.client = new DiminuendoClient({ url: gateway.url, reconnect: { maxDelayMs: 500 } });
    this.rest = new RestClient({ url: gateway.url });
  }

  /** @param folder an empty folder for the gateway's data and the server's log */
  static async start(folder: string): Promise<LlamaRig> {
    const logFile = join(folder, "llama-server.log");
    await startServer(logFile);
    const env = { AGENTS_FILE: join(folder, "agents.json"), LLAMA_API_KEY: API_KEY, WRONG_API_KEY: "wrong-key" };
    await writeFile(env.AGENTS_FILE, JSON.stringify(AGENTS));
    const rig = new LlamaRig(await GatewayProcess.startWithoutEnd({ dataDir: join(folder, "data"), env }), logFile);
    await rig.client.connect();
    return rig;
  }

  /** Creates a session. It has a name, so that the model is not asked for one. @param files contents by name */
  async createSession(agentType: keyof typeof AGENTS, files: Readonly<Record<string, string>> = {}): Promise<JoinedSession> {
    const { id } = (await this.client.createSession({ agentType, name: "Check" })).session;
    const workspace = join(this.gateway.dataDir, "sessions", id, "workspace");
    await mkdir(workspace, { recursive: true });
    for (const [name, content] of Object.entries(files)) await writeFile(join(workspace, name), content);
    return this.client.join(id);
  }

  serverLog(): Promise<string> {
    return readFile(this.#logFile, "utf8");
  }

  /** Whether the server is working on a request. */
  async isGenerating(): Promise<boolean> {
    const response = await fetch(`${URL_OF_SERVER}/slots`, { headers: { authorization: `Bearer ${API_KEY}` } });
    return ((await response.json()) as { is_processing: boolean }[]).some((slot) => slot.is_processing);
  }
}

async function startServer(logFile: string): Promise<void> {
  const log = openSync(logFile, "w");
  const args = [
    ...["--model", MODEL_FILE, "--jinja", "--chat-template-file", TEMPLATE, "--ctx-size", String(CONTEXT_TOKENS)],
    ...["--port", PORT, "--api-key", API_KEY, "--parallel", "1", "--threads", "1", "--temp", "0"],
  ];
  const server = spawn(LLAMA_SERVER, args, { stdio: ["ignore", log, log] });
  while (!(await fetch(`${URL_OF_SERVER}/health`).catch(() => null))?.ok) {
    if (server.exitCode !== null || server.signalCode !== null) throw new Error("llama-server has exited. Run with --keep for its log.");
    await sleep(POLL_MS);
  }
}
