import { expect } from "vitest";
import { GatewayProcess, shareGateway } from "../../testing/gateway-process.ts";
import { faultOfMessage } from "./acp-schema.ts";
import { BridgeProcess, type Message } from "./bridge-process.ts";

export const CWD = "/project";
/** A client that can do nothing. */
export const BARE = { protocolVersion: 1, clientCapabilities: {} };

export type Fields = Record<string, unknown>;

/** An agent as the kit sees it. */
export class Agent {
  readonly bridge: BridgeProcess;
  readonly #methods = new Map<unknown, string>();
  #initialized: Fields = {};

  private constructor(bridge: BridgeProcess) {
    this.bridge = bridge;
  }

  /** Starts it, and begins. @param agentType what answers prompts: `echo`, or `coding-agent`, which asks */
  static async start(agentType: string, initialize: object, gateway: Promise<GatewayProcess>): Promise<Agent> {
    const agent = new Agent(new BridgeProcess((await gateway).url, { args: ["--agent", agentType] }));
    agent.#initialized = await agent.ask("initialize", initialize);
    return agent;
  }

  /** Starts it on a gateway without other sessions. */
  static startAlone(): Promise<Agent> {
    return Agent.start("echo", BARE, GatewayProcess.start());
  }

  /** Result of `initialize`. */
  get initialized(): Fields {
    return this.#initialized;
  }

  get capabilities(): Fields {
    return this.#initialized["agentCapabilities"] as Fields;
  }

  get sessionCapabilities(): Fields {
    return this.capabilities["sessionCapabilities"] as Fields;
  }

  async call(method: string, params?: unknown): Promise<Message> {
    const message = await this.bridge.call(method, params);
    this.#methods.set(message.id, method);
    return message;
  }

  async ask(method: string, params?: unknown): Promise<Fields> {
    const message = await this.call(method, params);
    if (message.error !== undefined) throw new Error(`${method} failed: ${JSON.stringify(message.error)}`);
    return message.result as Fields;
  }

  async newSession(more: object = {}): Promise<Fields & { sessionId: string }> {
    return (await this.ask("session/new", { cwd: CWD, mcpServers: [], ...more })) as Fields & { sessionId: string };
  }

  prompt(sessionId: string, text = "Hello", more: object[] = []): Promise<Message> {
    return this.call("session/prompt", { sessionId, prompt: [{ type: "text", text }, ...more] });
  }

  /** Messages of this method so far. */
  told(method: string): Message[] {
    return this.messages.filter((message) => message.method === method);
  }

  get messages(): Message[] {
    return this.bridge.lines.map((line) => JSON.parse(line) as Message);
  }

  /** Ends it, and checks everything that it has written. */
  async finish(): Promise<void> {
    expect(await this.bridge.finish()).toBe(0);
    for (const message of this.messages) {
      const fault = faultOfMessage(message, message.method === undefined ? this.#methods.get(message.id) : undefined);
      if (fault !== null) throw new Error(`${fault}: ${JSON.stringify(message)}`);
    }
  }
}

/** Answers permissions as a person does who allows everything, until the test ends. */
export async function allowEverything(agent: Agent): Promise<void> {
  for (;;) {
    const { id } = await agent.bridge.request("session/request_permission");
    agent.bridge.send({ id, result: { outcome: { outcome: "selected", optionId: "allow" } } });
  }
}

/** A turn that waits for a permission. */
export async function busy(agent: Agent): Promise<{ sessionId: string; turn: Promise<Message>; permission: Message }> {
  const { sessionId } = await agent.newSession();
  const turn = agent.prompt(sessionId);
  return { sessionId, turn, permission: await agent.bridge.request("session/request_permission") };
}

export async function cancelled(agent: Agent): Promise<Message> {
  const { sessionId, turn, permission } = await busy(agent);
  agent.bridge.notify("session/cancel", { sessionId });
  agent.bridge.send({ id: permission.id, result: { outcome: { outcome: "cancelled" } } });
  return turn;
}

function updatesOf(agent: Agent, sessionUpdate: string): Fields[] {
  return agent
    .told("session/update")
    .map(({ params }) => params?.["update"] as Fields)
    .filter((update) => update["sessionUpdate"] === sessionUpdate);
}

export function textOf(agent: Agent, sessionUpdate = "agent_message_chunk"): string {
  return updatesOf(agent, sessionUpdate)
    .map(({ content }) => (content as Fields)["text"])
    .join("");
}

/** Returns a function that starts an agent, by default on the one gateway of a test file. */
export function shareAgents() {
  const shared = shareGateway();
  return (agentType = "echo", initialize: object = BARE, gateway = shared()) => Agent.start(agentType, initialize, gateway);
}

/** Shares a gateway that asks for a token, which nobody here can make. */
export function shareStrictGateway(): () => Promise<GatewayProcess> {
  return shareGateway({ DEV_MODE: "false", AUTH_URL: "http://127.0.0.1:9/", AUTH_AUDIENCE: "diminuendo" });
}
