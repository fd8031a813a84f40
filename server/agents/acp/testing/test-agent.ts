import { appendFileSync } from "node:fs";
import { Readable, Writable } from "node:stream";
import {
  type AgentContext,
  agent,
  methods,
  ndJsonStream,
  type PromptRequest,
  type PromptResponse,
  RequestError,
  type SessionConfigOption,
  type SessionModeState,
  type SessionUpdate,
} from "@agentclientprotocol/sdk";
import { FAULT_COMMANDS } from "./test-commands/fault-commands.ts";
import { OUTPUT_COMMANDS } from "./test-commands/output-commands.ts";
import { REQUEST_COMMANDS } from "./test-commands/request-commands.ts";
import { never, notification, raw, type Scene } from "./test-commands/scene.ts";
import { TIMING_COMMANDS } from "./test-commands/timing-commands.ts";

/*
 * Agent for tests, based on the official SDK. The first word of a prompt is the command to run, the rest is its argument.
 * Command-line flags control how the agent starts.
 */

const [, , ...args] = process.argv;
const has = (flag: string) => args.includes(flag);

/** File in which the agent lists the sessions that it forks and deletes. It announces both only with the flag `--keeps`. */
const kept = args.find((arg) => arg.startsWith("--keeps="))?.slice("--keeps=".length);

const COMMANDS = { ...OUTPUT_COMMANDS, ...REQUEST_COMMANDS, ...TIMING_COMMANDS, ...FAULT_COMMANDS };

const cancels = new Map<string, AbortController>();
let cwd = "";
let mcpServers: unknown = null;
let clientCapabilities: unknown = null;
let isSignedIn = false;
let sessions = 0;

/** Settings that the agent returns, valid or not, as given by the flag `--setup`. */
const setup = JSON.parse(args.find((arg) => arg.startsWith("--setup="))?.slice("--setup=".length) ?? "{}") as {
  modes?: SessionModeState;
  configOptions?: SessionConfigOption[];
  /** Updates sent immediately after the response. */
  updates?: SessionUpdate[];
};
const setupAnswer = () => ({
  ...(setup.modes === undefined ? {} : { modes: setup.modes }),
  ...(setup.configOptions === undefined ? {} : { configOptions: setup.configOptions }),
});

function needSignIn(): void {
  if (has("--auth") && !isSignedIn) throw RequestError.authRequired();
}

async function play(client: AgentContext, { sessionId, prompt }: PromptRequest): Promise<PromptResponse> {
  const nextCancel = () => {
    const cancel = new AbortController();
    cancels.set(sessionId, cancel);
    return cancel.signal;
  };
  // Content for the agent only is conversation history.
  const text = prompt.flatMap((block) => (block.type === "text" && !block.annotations ? [block.text] : [])).join("\n");
  const [command = "", rest = ""] = text.split(/\s(.*)/s);
  const update = (item: SessionUpdate) => client.notify(methods.client.session.update, { sessionId, update: item });
  const say = (said: string) => update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text: said } });
  const run = async (name: string, argument: string): Promise<unknown> => COMMANDS[name]?.({ ...scene, rest: argument });
  const session = { client, sessionId, cwd, mcpServers, clientCapabilities };
  const scene: Scene = { ...session, rest, prompt, cancelled: nextCancel(), nextCancel, run, update, say };
  return (COMMANDS[command] ?? COMMANDS["say"] ?? never)(scene);
}

if (has("--exit")) process.exit(3);
if (has("--farewell")) process.on("exit", () => void process.stderr.write("farewell\n"));
if (has("--stubborn")) {
  process.on("SIGTERM", () => undefined);
  setInterval(() => undefined, 1000);
}
if (has("--deaf")) {
  process.stderr.write(`${process.pid}\n`);
  setInterval(() => undefined, 1000);
} else {
  const initialized = () => ({
    protocolVersion: has("--version-2") ? 2 : 1,
    agentCapabilities: {
      ...(has("--mcp-http") ? { mcpCapabilities: { http: true } } : {}),
      loadSession: has("--load"),
      ...(has("--resume") ? { sessionCapabilities: { resume: {} } } : {}),
      ...(kept === undefined ? {} : { sessionCapabilities: { fork: {}, delete: {} } }),
      promptCapabilities: { image: has("--image"), audio: has("--audio"), embeddedContext: has("--embedded") },
    },
    ...(has("--steering") ? { _meta: { steering: { supported: true } } } : {}),
    authMethods: [
      { id: "key", name: "An API key" },
      { id: "browser", name: "A terminal", type: "terminal" as const, args: [] },
    ],
  });
  /** Sends the updates that follow a response immediately. */
  const follow = (sessionId: string) => {
    const updates = (setup.updates ?? []).map((update) => notification(sessionId, update)).join("");
    if (has("--late-updates")) setTimeout(() => void raw(updates), 200).unref();
    else if (updates !== "") setImmediate(() => void raw(updates));
  };
  const app = agent({ name: "test-agent" })
    .onRequest(
      methods.agent.initialize,
      // The library's parser drops the capabilities of drafts.
      (params) => params as { clientCapabilities?: unknown },
      async ({ params }) => {
        clientCapabilities = params.clientCapabilities;
        return initialized();
      },
    )
    .onRequest(methods.agent.authenticate, async ({ params }) => {
      if (params.methodId !== "key") throw RequestError.invalidParams();
      isSignedIn = true;
    })
    .onRequest(methods.agent.session.new, async ({ params }) => {
      needSignIn();
      ({ cwd, mcpServers } = params);
      const sessionId = `session-${process.pid}-${++sessions}`;
      follow(sessionId);
      return { sessionId, ...setupAnswer() };
    })
    .onRequest(methods.agent.session.load, async ({ params, client }) => {
      needSignIn();
      if (has("--fragile")) process.exit(5);
      if (has("--forgetful")) throw RequestError.sessionNotFound(params.sessionId);
      ({ cwd, mcpServers } = params);
      for (const text of ["old ", "words"]) {
        const update = { sessionUpdate: "agent_message_chunk" as const, content: { type: "text" as const, text } };
        await client.notify(methods.client.session.update, { sessionId: params.sessionId, update });
      }
      follow(params.sessionId);
      return setupAnswer();
    })
    .onRequest(methods.agent.session.resume, async ({ params }) => {
      ({ cwd } = params);
      mcpServers = params.mcpServers;
      return setupAnswer();
    })
    .onRequest(
      "session/fork",
      (params) => params as { sessionId: string },
      async ({ params }) => {
        appendFileSync(kept ?? "", `fork ${params.sessionId}\n`);
        return { sessionId: `session-${process.pid}-${++sessions}` };
      },
    )
    .onRequest(methods.agent.session.delete, async ({ params }) => {
      appendFileSync(kept ?? "", `delete ${params.sessionId}\n`);
      return {};
    })
    .onRequest(methods.agent.session.setMode, async ({ params }) => {
      if (params.modeId === "broken") throw new RequestError(-32603, "The mode is broken.");
      if (params.modeId === "deadly") process.exit(1);
      return {};
    })
    .onRequest(methods.agent.session.setConfigOption, async ({ params }) => {
      const { configId, value } = params;
      if (configId === "silent") return {} as never;
      setup.configOptions = (setup.configOptions ?? []).map((option) =>
        option.id === configId && configId !== "fixed" ? ({ ...option, currentValue: value } as SessionConfigOption) : option,
      );
      return { configOptions: setup.configOptions };
    })
    .onRequest(
      "_session/steering",
      (params) => params,
      async () => ({ outcome: "injected" }),
    )
    .onNotification(methods.agent.session.cancel, ({ params }) => cancels.get(params.sessionId)?.abort())
    .onRequest(methods.agent.session.prompt, ({ params, client }) => play(client, params));
  app.connect(ndJsonStream(Writable.toWeb(process.stdout), Readable.toWeb(process.stdin) as ReadableStream<Uint8Array>));
}
