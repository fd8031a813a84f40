import { randomUUID } from "node:crypto";
import { setTimeout as delay } from "node:timers/promises";
import type { AgentCommand, HostClientAbilities, HostedAgent, ModelUsage } from "../../../generated/gateway/types.ts";
import { type DrivenAgent, drivenAgent } from "../../agents/driven-agent.ts";
import type { ModelClient } from "../../agents/model/requests/model-client.ts";
import type { PodiumAccess } from "../../agents/podium/podium.ts";
import type { PodiumClient } from "../../agents/podium/podium-client.ts";
import type {
  AgentInstance,
  AgentRuntime,
  BackgroundResult,
  ConfigResponse,
  Conversation,
  McpToken,
} from "../../agents/runtime/agent-runtime.ts";
import type { AgentSettings } from "../../agents/runtime/agent-settings.ts";
import type { TurnHost } from "../../agents/runtime/turn-host.ts";
import type { SandboxSharing } from "../../agents/sandbox/sandbox-sharing.ts";
import type { AcceptedTurn } from "../../core/storage/accepted-turn.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { keepFileOfAgent } from "../../files/workspace/kept-files.ts";
import { AgentDriver, type AgentEnvironment } from "../agent/agent-driver.ts";
import { MemoryFile, transcriptFiles } from "../agent/agent-files.ts";
import type { Input } from "../state/session-machine.ts";
import { callOutcome, OpenCalls, remoteHost } from "./calls.ts";
import { HeldInputs, type SendInput } from "./held-inputs.ts";
import { type Call, END_AGENT, type FromHost, type SentEnvironment, type StartOrder, type ToHost } from "./host-protocol.ts";
import { entryDigest, isolationDigest } from "./start-digests.ts";
import { UsageRecord } from "./usage-record.ts";

/** Interval of checks whether an agent that was killed has ended, in ms. */
const END_MS = 10;
const NO_GATEWAY = { kind: "other", code: "INTERNAL", message: "No gateway is connected." } as const;

/** Connections that all agents of the agent host share. */
export interface HostServices {
  readonly models: ModelClient;
  /** Null if no agents run on Podium. */
  readonly podium: PodiumClient | null;
}

export interface HostedSessionOptions {
  readonly sessionId: string;
  readonly order: StartOrder;
  readonly layout: Layout;
  readonly services: HostServices;
  readonly sharing: SandboxSharing;
  readonly send: (message: FromHost) => void;
  readonly sendInput: SendInput;
}

/** Messages of the gateway about one session. */
export type SessionMessage = Exclude<ToHost, { type: "start" | "end" | "permit" | "process_call" }>;

/** The agent of a session in the agent host. Drives it as the gateway would, and passes everything that it reports to the gateway. */
export class HostedSession {
  readonly #options: HostedSessionOptions;
  readonly #driver: AgentDriver;
  readonly #inputs: HeldInputs;
  readonly #usage: UsageRecord;
  readonly #calls = new OpenCalls();
  readonly #clients = new Map<string, HostClientAbilities>();
  readonly #asking = new Set<string>();
  /** The agent that starts next. The catalogue of each gateway may have another entry for it. */
  readonly #agent: DrivenAgent;
  #order: StartOrder;
  #settings: AgentSettings | null = null;
  #commands: readonly AgentCommand[] = [];
  #turnId: string | null = null;
  #isStopping = false;
  #isOutdated = false;
  #isolation: string | undefined;
  #steered = 0;
  /** Whether the agent has reported usage since the gateway was asked for credits. */
  #hasUsed = false;
  /** Agents that are starting, running or being shut down. */
  #living = 0;

  constructor(options: HostedSessionOptions) {
    const { sessionId, layout, sendInput } = options;
    this.#options = options;
    this.#order = options.order;
    this.#inputs = new HeldInputs(sendInput);
    this.#usage = new UsageRecord(layout.usageRecord(sessionId), this.#inputs, (error) => this.#warn("recording usage failed", error));
    this.#agent = this.#agentOf(options.order);
    this.#driver = new AgentDriver({
      agent: this.#agent,
      log: this.#inputs,
      sharing: options.sharing,
      prepareWorkspace: (signal) => this.#prepare(signal),
      mcpServers: () => this.#order.mcpServers,
      hostOf: (turnId) => this.#hostOf(turnId),
      state: () => ({ settings: this.#settings, commands: this.#commands, queue: [] }),
      isFunded: () => !this.#hasUsed,
      whenFunded: (turnId, next) => this.#whenFunded(turnId, next),
      cover: (turnId, need) => this.#call("cover", [turnId, need]) as Promise<number>,
      // The gateway appends the events about files by itself.
      files: {
        captureAll: async (stop) => void (await this.#call("captureAll", [], stop)),
        captureOne: async (path) => {
          await this.#call("captureOne", [path]);
          return null;
        },
      },
      pathOf: (hash) => layout.blob(sessionId, hash),
      report: (input) => this.#report(input),
      warn: (message, error) => this.#warn(message, error),
    });
  }

  /** Whether an agent is starting, running or being shut down. */
  get isRunning(): boolean {
    return this.#living > 0;
  }

  /** Whether an agent is running, or the gateway has not yet committed all of an agent's output and requests. */
  get isInUse(): boolean {
    return this.#living > 0 || !this.#inputs.isEmpty || this.#calls.unanswered.length > 0;
  }

  get summary(): HostedAgent {
    return {
      sessionId: this.#options.sessionId,
      turnId: this.#turnId,
      isRunning: this.isRunning,
      isStopping: this.#isStopping,
      ...(this.#isOutdated ? { isOutdated: true } : {}),
      ...(this.#isolation === undefined ? {} : { isolation: this.#isolation }),
      entry: entryDigest(this.#order.entry, process.env),
      steered: this.#steered,
      asking: [...this.#asking],
    };
  }

  /** Starts another agent, after the former one has exited. */
  start(order: StartOrder): void {
    this.#order = order;
    this.#isOutdated = false;
    Object.assign(this.#agent, this.#agentOf(order));
    this.#inputs.start();
    this.#living++;
    void this.#driver.activate().finally(() => {
      this.#living--;
    });
  }

  receive(message: SessionMessage): void {
    switch (message.type) {
      case "command":
        this.#run(message.name, message.args);
        break;
      case "call":
        void this.#answer(message);
        break;
      case "result":
        this.#calls.settle(message.id, message.outcome);
        break;
      case "taken":
        this.#inputs.taken(message);
        break;
      case "committed":
        this.#inputs.committed(message.n);
        break;
      case "client":
        if (message.client === null) this.#clients.delete(message.turnId);
        else this.#clients.set(message.turnId, message.client);
        break;
      case "resume":
        // The clients of the former gateway are gone.
        this.#clients.clear();
        this.#inputs.resume(message.seq);
        if (this.isRunning) this.#driver.reportBackground();
        for (const call of this.#calls.unanswered) this.#options.send({ type: "call", sessionId: this.#options.sessionId, ...call });
        break;
      case "discard":
        this.kill();
        this.#inputs.discard();
        break;
    }
  }

  /** The gateway is gone. */
  detach(): void {
    this.#inputs.detach();
    if (!this.#inputs.isEmpty) void this.#usage.save();
  }

  /** Ends the agent, as no gateway needs it any more. */
  kill(): void {
    this.#driver.abandon();
    this.#driver.kill();
    this.#calls.fail(NO_GATEWAY);
  }

  #run(name: string, args: readonly unknown[]): void {
    const driver = this.#driver;
    switch (name) {
      case "abandon":
        driver.abandon();
        break;
      case "prompt": {
        const [turn] = args as [AcceptedTurn];
        this.#turnId = turn.turnId;
        this.#isStopping = false;
        this.#steered = 0;
        void driver.prompt(turn);
        break;
      }
      case "reportUnpromptedActivity":
        driver.reportUnpromptedActivity();
        break;
      case "finishSoon":
        driver.finishSoon();
        break;
      case "cancel":
        this.#isStopping = true;
        driver.cancel(...(args as Parameters<AgentDriver["cancel"]>));
        break;
      case "steer":
        this.#steered++;
        driver.steer(...(args as Parameters<AgentDriver["steer"]>));
        break;
      case "answer": {
        const [requestId, answer] = args as Parameters<AgentDriver["answer"]>;
        this.#asking.delete(requestId);
        driver.answer(requestId, answer);
        break;
      }
      case "outdate":
        this.#isOutdated = true;
        break;
      case "deactivate":
        driver.deactivate();
        break;
      case "kill":
        driver.kill();
        break;
    }
  }

  async #answer({ id, method, args }: Call): Promise<void> {
    const outcome = await callOutcome(async () => {
      if (method === "hasBackgroundWork") return this.#driver.hasBackgroundWork();
      if (method === "flush") await this.#driver.flush(args[0] === true);
      else if (method === END_AGENT.method) await this.#end();
      else if (method === "setMode") await this.#driver.setMode(...(args as Parameters<AgentDriver["setMode"]>));
      else await this.#driver.setOption(...(args as Parameters<AgentDriver["setOption"]>));
      return undefined;
    });
    this.#options.send({ type: "result", sessionId: this.#options.sessionId, id, outcome });
  }

  async #end(): Promise<void> {
    this.#inputs.discard();
    this.kill();
    while (this.isRunning) {
      await delay(END_MS);
      // No gateway answers the calls that it makes while it ends.
      this.#calls.fail(NO_GATEWAY);
    }
  }

  /** Asks the gateway for credits after each report of usage, which is what turns are charged by. */
  async #whenFunded(turnId: string, next?: ModelUsage): Promise<void> {
    if (!this.#hasUsed && next === undefined) return;
    this.#hasUsed = false;
    // Fails only if the agent is being killed. It must not fail otherwise because of that.
    await this.#call("whenFunded", [turnId, next]).catch((error: unknown) => this.#warn("asking for credits failed", error));
  }

  #report(input: Input): void {
    // The key proxy has reserved the credits before its requests.
    if (input.kind === "update" && input.event.type === "usage.updated" && !input.event.meteredByProxy) this.#hasUsed = true;
    if (input.kind === "settings") this.#settings = input.settings;
    else if (input.kind === "commands") this.#commands = input.commands;
    else if (input.kind === "ask") this.#asking.add(input.request.requestId);
    this.#inputs.add(input);
    if (input.kind === "update" && input.event.type === "usage.updated" && input.event.meteredByProxy !== undefined) {
      this.#usage.update(input.event.turnId, input.event);
    }
  }

  #agentOf({ entry }: StartOrder): DrivenAgent {
    const { services } = this.#options;
    const podium = services.podium && { client: services.podium, records: this.#instances() };
    const { runtime, ...limits } = drivenAgent(entry, { ...services, podium });
    return { ...limits, runtime: this.#counted(runtime) };
  }

  /** Adds an entry to the log of the gateway. */
  #warn(message: string, error: unknown): void {
    const { sessionId, send } = this.#options;
    send({ type: "warn", sessionId, message, detail: error instanceof Error ? error.message : error });
  }

  #call(method: string, args: unknown[], signal?: AbortSignal): Promise<unknown> {
    const { sessionId, send } = this.#options;
    // The next gateway gets all calls that have no result.
    const sendCall = (call: Call) => {
      if (this.#inputs.isAttached) send({ type: "call", sessionId, ...call });
    };
    return this.#calls.make(method, args, sendCall, signal, (id) => send({ type: "abort", sessionId, id }));
  }

  /** The gateway records the instances on Podium, and deletes those that no session needs. */
  #instances(): PodiumAccess["records"] {
    const record =
      (method: keyof PodiumAccess["records"]) =>
      async (...ids: string[]) =>
        void (await this.#call("instances", [method, ...ids]));
    return {
      deleteFormer: record("deleteFormer"),
      add: record("add"),
      release: record("release"),
      releaseSession: record("releaseSession"),
    };
  }

  #hostOf(turnId: string): TurnHost | null {
    const client = this.#clients.get(turnId);
    return client === undefined
      ? null
      : remoteHost(client, (method, args, signal) => this.#call("client", [turnId, method, ...args], signal));
  }

  async #prepare(signal: AbortSignal): Promise<AgentEnvironment> {
    const { sessionId, layout } = this.#options;
    const { workspace, provisions: launchSettings, chosenSettings } = (await this.#call("prepareWorkspace", [], signal)) as SentEnvironment;
    this.#isolation = isolationDigest(launchSettings.isolation);
    const ask =
      (method: keyof Conversation) =>
      (...args: unknown[]) =>
        this.#call("conversation", [method, ...args]);
    const file = async (url: string) => {
      const content = (await ask("file")(url)) as string | null;
      return content === null ? null : Buffer.from(content, "base64");
    };
    const conversation = { count: ask("count"), newest: ask("newest"), events: ask("events"), cost: ask("cost"), file } as Conversation;
    return {
      sessionId,
      launchSettings,
      workspace,
      chosenSettings,
      signal,
      memory: new MemoryFile(layout, sessionId),
      transcripts: transcriptFiles(layout, sessionId),
      conversation,
      startInBackground: (command) => this.#call("startInBackground", [randomUUID(), command]) as Promise<BackgroundResult>,
      mcpToken: (request) => this.#call("mcpToken", [request]) as Promise<McpToken>,
      readConfig: (key) => this.#call("readConfig", [key]) as Promise<ConfigResponse>,
      isAllowed: (...args) => this.#call("isAllowed", args) as Promise<boolean>,
      keepFile: (bytes) => keepFileOfAgent(layout, sessionId, bytes, (message, error) => this.#warn(message, error)),
      warn: (message, detail, level) => this.#options.send({ type: "warn", sessionId, message, detail, ...(level && { level }) }),
    };
  }

  /** Counts the agents of a runtime that have not exited. */
  #counted(runtime: AgentRuntime): AgentRuntime {
    return {
      start: async (context): Promise<AgentInstance> => {
        this.#living++;
        let instance: AgentInstance;
        try {
          instance = await runtime.start(context);
        } catch (error) {
          this.#living--;
          throw error;
        }
        void instance.exited.finally(() => {
          this.#living--;
        });
        return instance;
      },
    };
  }
}
