import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { folderIdOf } from "../../../clients/cli/acp/folder-id.ts";
import { type AgentSettings, DiminuendoClient, RestClient, type SettingValues } from "../../../clients/typescript/src/index.ts";
import type { AcpAgent } from "../../../generated/gateway/types.ts";
import { REVEAL_PROGRAM } from "../../../server/agents/mcp/testing/reveal-server.ts";
import { GatewayProcess } from "../../../server/test/fixtures/gateway-process.ts";
import { API_KEY } from "../model/model-api.ts";
import { ScriptedModel } from "../model/scripted-model.ts";
import { AGENTS, type AgentName, type AgentSetup } from "./agents.ts";
import { isIsolated } from "./isolation.ts";
import { ScriptedSession } from "./scripted-session.ts";

const WIRETAP = fileURLToPath(new URL("wiretap.ts", import.meta.url));
const KEYS = { ANTHROPIC_API_KEY: API_KEY, OPENAI_API_KEY: API_KEY, GEMINI_API_KEY: API_KEY };
/** Time limit of a call. Some wait for an agent to start, or for the gateway to restart, on a busy machine. */
const CALL_LIMIT_MS = 150_000;

/** Entry of the same agent that is shut down after `IDLE_MS` without a turn. */
export const SHORT_IDLE_AGENT = "impatient";
export const IDLE_MS = 1000;

/** Entry of Claude Code beside the rig's agent, for comparisons and reviews. */
export const SECOND_AGENT = "second";

/** Entry of Claude Code with the token of a subscription. With a key, it treats a usage limit as a passing 429. Codex needs no such entry. */
export const SUBSCRIBED_CLAUDE = "subscribed";

export interface RigOptions {
  readonly agent: AgentName;
  /** An empty folder for the gateway's data and the agent's home. */
  readonly folder: string;
  readonly isSandboxed: boolean;
  /** Further paths that sandboxes can read. */
  readonly readablePaths?: readonly string[];
  /** Records the agent's messages in `messages.log` of its home folder. */
  readonly recordsMessages: boolean;
}

/** A gateway with one real agent, the agent's model, and a client. It runs until its process exits. */
export class Rig {
  readonly model: ScriptedModel;
  readonly gateway: GatewayProcess;
  readonly client: DiminuendoClient;
  readonly isSandboxed: boolean;
  readonly #agent: AgentName;
  readonly #setup: AgentSetup;

  private constructor(agent: AgentName, setup: AgentSetup, model: ScriptedModel, gateway: GatewayProcess, isSandboxed: boolean) {
    this.isSandboxed = isSandboxed;
    this.#agent = agent;
    this.#setup = setup;
    this.model = model;
    this.gateway = gateway;
    this.client = new DiminuendoClient({
      url: gateway.url,
      requestTimeoutMs: CALL_LIMIT_MS,
      silenceGraceMs: CALL_LIMIT_MS,
      reconnect: { maxDelayMs: 500 },
    });
  }

  /** @throws Error if this process has a network */
  static async start({ agent, folder, isSandboxed, recordsMessages, readablePaths = [] }: RigOptions): Promise<Rig> {
    if (!isIsolated()) throw new Error("Real agents must run without a network. Use npm run verify:agents.");
    const model = await ScriptedModel.start();
    const setup = AGENTS[agent](model.url);
    const env = {
      ...KEYS,
      // A sandbox does not show the programs that members name, such as the MCP server of the checks.
      ...(isSandboxed ? { SANDBOX: "required", SANDBOX_READ: [...REVEAL_PROGRAM.args, ...readablePaths].join(",") } : { SANDBOX: "off" }),
      INTEGRATION_NETWORKS: "127.0.0.1",
      SHELL: "/bin/bash",
      HOME: join(folder, "home"),
      TMPDIR: join(folder, "tmp"),
    };
    for (const path of [env.HOME, env.TMPDIR]) await mkdir(path);
    for (const [path, content] of Object.entries(setup.files ?? {})) {
      await mkdir(dirname(join(env.HOME, path)), { recursive: true });
      await writeFile(join(env.HOME, path), content);
    }
    const { command, args = [] } = setup.entry;
    const tapped = recordsMessages ? { command: process.execPath, args: [WIRETAP, command, ...args] } : {};
    const entry: AcpAgent = { runtime: "acp", ...setup.entry, ...tapped };
    const agentsFile = join(folder, "agents.json");
    const second: AcpAgent = { runtime: "acp", ...AGENTS.claude(model.url).entry };
    const subscribed: AcpAgent = { ...second, passEnv: [], env: { ...second.env, CLAUDE_CODE_OAUTH_TOKEN: API_KEY } };
    await writeFile(
      agentsFile,
      JSON.stringify({
        [agent]: entry,
        [SHORT_IDLE_AGENT]: { ...entry, idleMs: IDLE_MS },
        [SECOND_AGENT]: second,
        [SUBSCRIBED_CLAUDE]: subscribed,
      }),
    );
    const gateway = await GatewayProcess.startWithoutEnd({ dataDir: join(folder, "data"), env: { ...env, AGENTS_FILE: agentsFile } });
    const rig = new Rig(agent, setup, model, gateway, isSandboxed);
    await rig.client.connect();
    return rig;
  }

  get agent(): AgentName {
    return this.#agent;
  }

  /** The home folder of the gateway's user. */
  get home(): string {
    return join(dirname(this.gateway.dataDir), "home");
  }

  get rest(): RestClient {
    return new RestClient({ url: this.gateway.url });
  }

  /** Creates a session in which the agent asks for permission. */
  async createSession(agentType: string = this.#agent, mcpServerNames: string[] = []): Promise<ScriptedSession> {
    const { id } = (await this.client.createSession({ agentType, mcpServerNames })).session;
    const session = await this.#join(id);
    // Checks write files before the first turn, which would create the folder.
    await mkdir(session.workspace, { recursive: true });
    const isClaude = agentType === SECOND_AGENT || agentType === SUBSCRIBED_CLAUDE;
    const { askingMode } = isClaude ? AGENTS.claude(this.model.url) : this.#setup;
    if (askingMode !== undefined) await this.client.setMode({ sessionId: id, modeId: askingMode });
    return session;
  }

  /** Registers a repository with the files that a shell script writes. Returns the source of its sessions. */
  async createRepository(script: string, testCommand: string): Promise<{ repositoryId: string }> {
    const location = await mkdtemp(join(dirname(this.gateway.dataDir), "project-"));
    const commit = "git init -q -b main; git add -A; git -c user.name=Test -c user.email=test@example.com commit -qm First";
    execFileSync("sh", ["-ec", `${script}; ${commit}`], { cwd: location });
    return { repositoryId: (await this.rest.repositories.create({ body: { kind: "folder", location, testCommand } })).body.id };
  }

  /** Creates a session with a clone of a repository. */
  async createSessionOn(source: { repositoryId: string; pullRequest?: number }, agentType: string = this.#agent): Promise<ScriptedSession> {
    return this.#join((await this.client.createSession({ agentType, source })).session.id);
  }

  /** Creates a session as an editor does, for a new folder beside the gateway's data. */
  async createSessionInPlace(): Promise<ScriptedSession> {
    const cwd = await mkdtemp(join(dirname(this.gateway.dataDir), "project-"));
    const socket = new WebSocket(new URL("/acp", this.gateway.url.replace(/^http/, "ws")));
    await once(socket, "open");
    const call = (method: string, params: object) =>
      new Promise<{ sessionId: string }>((resolve, reject) => {
        socket.addEventListener("message", ({ data }) => {
          const { id, result, error } = JSON.parse(data);
          if (id === method && error !== undefined) reject(new Error(error.message));
          else if (id === method) resolve(result);
        });
        socket.send(JSON.stringify({ jsonrpc: "2.0", id: method, method, params }));
      });
    try {
      await call("initialize", { protocolVersion: 1 });
      const { sessionId } = await call("session/new", {
        cwd,
        mcpServers: [],
        _meta: { agentType: this.#agent, folderId: folderIdOf(cwd) },
      });
      if (this.askingMode !== undefined) await this.client.setMode({ sessionId, modeId: this.askingMode });
      return new ScriptedSession(await this.client.join(sessionId), this.model, cwd);
    } finally {
      socket.close();
    }
  }

  /** A mode that asks for permission, if the agent's default mode does not. */
  get askingMode(): string | undefined {
    return this.#setup.askingMode;
  }

  /** Creates a session with values that a function chooses among the settings on offer. */
  async createSessionWith(choose: (offered: AgentSettings) => SettingValues): Promise<ScriptedSession> {
    const agentType = this.#agent;
    const { body } = await this.rest.agents.settings({ agentType });
    return this.#join((await this.client.createSession({ agentType, settings: choose(body) })).session.id);
  }

  async fork({ id }: ScriptedSession): Promise<ScriptedSession> {
    const fork = await this.rest.sessions.fork({ sessionId: id, body: {} });
    return this.#join(fork.body.id);
  }

  /** Imports the log of a coding agent as a session of this one. */
  async import(log: string): Promise<ScriptedSession> {
    const { rest } = this;
    const { id: fileId } = await rest.uploadFile(new File([log], "log.jsonl"), { purpose: "import" });
    const started = await rest.imports.create({ body: { fileId, agentType: this.#agent } });
    const { body } = await rest.imports.wait({ importId: started.body.id });
    return this.#join(body.report?.sessionIds[0] ?? "");
  }

  /** Deletes all sessions, which ends their agents. */
  async deleteSessions(): Promise<void> {
    for (const { id } of (await this.client.listSessions()).sessions) await this.client.deleteSession({ sessionId: id });
  }

  /** Restarts the gateway, and waits until the client has reconnected. `SIGTERM` also ends the agent; after `SIGKILL` it continues. */
  async restart(signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    await this.gateway.end(signal);
    await this.gateway.restart();
    await this.client.listSessions();
  }

  async #join(id: string): Promise<ScriptedSession> {
    const workspace = join(this.gateway.dataDir, "sessions", id, "workspace");
    return new ScriptedSession(await this.client.join(id), this.model, workspace);
  }
}
