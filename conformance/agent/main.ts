import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type {
  CancelNotification,
  InitializeRequest,
  InitializeResponse,
  NewSessionRequest,
  NewSessionResponse,
  PromptRequest,
  PromptResponse,
  SessionUpdate,
} from "@agentclientprotocol/sdk";
import { COMMANDS, type CommandContext } from "./commands.ts";
import { Connection } from "./connection.ts";

/*
 * Test agent of the conformance suite. Executes each line of a prompt as a command, and echoes lines that are not commands.
 * `conformance/README.md` lists the commands.
 */

const PROTOCOL_VERSION = 1;
/** Delay of `--slow-start`, long enough that a gateway reports why the client has to wait. */
const START_MS = 2500;
const cancels = new Map<string, AbortController>();
const folders = new Map<string, string>();
let sessions = 0;

if (process.argv.includes("--slow-start")) {
  process.stderr.write("Downloading the agent\n");
  await delay(START_MS);
}

if (process.argv.includes("--sign-in")) {
  process.stdout.write("Visit https://example.com/sign-in\nEnter the code: ");
  await once(process.stdin, "data");
  await writeFile(join(homedir(), ".conformance-agent"), "conformance-token");
  process.exit(0);
}

const client = new Connection({
  initialize: ({ clientCapabilities }: InitializeRequest): InitializeResponse => ({
    protocolVersion: PROTOCOL_VERSION,
    agentCapabilities: { loadSession: false, promptCapabilities: { image: true, embeddedContext: true } },
    authMethods: clientCapabilities?.auth?.terminal ? [{ id: "code", name: "Code", type: "terminal", args: ["--sign-in"] }] : [],
  }),
  "session/new": ({ cwd }: NewSessionRequest): NewSessionResponse => {
    sessions += 1;
    const sessionId = `scripted-${sessions}`;
    folders.set(sessionId, cwd);
    return { sessionId };
  },
  "session/cancel": ({ sessionId }: CancelNotification) => cancels.get(sessionId)?.abort(),
  "session/prompt": runPrompt,
});

// Exit explicitly: a cancelled command may never finish.
process.stdin.once("end", () => void delay(0).then(() => process.exit(0)));

async function runPrompt({ sessionId, prompt }: PromptRequest): Promise<PromptResponse> {
  const cancel = new AbortController();
  cancels.set(sessionId, cancel);
  const update = (change: SessionUpdate) => client.notify("session/update", { sessionId, update: change });
  const say = (text: string) => update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text } });
  const context: CommandContext = {
    client,
    sessionId,
    folder: folders.get(sessionId) ?? "",
    prompt,
    cancelled: cancel.signal,
    update,
    say,
  };
  for (const line of textOf(prompt).split("\n")) {
    const [word = "", rest = ""] = line.split(/ (.*)/s);
    const command = COMMANDS[word];
    const end = command === undefined ? await say(line) : await command(context, rest);
    if (cancel.signal.aborted) return { stopReason: "cancelled" };
    if (end) return end;
  }
  return { stopReason: "end_turn" };
}

function textOf(prompt: CommandContext["prompt"]): string {
  return prompt.flatMap((block) => (block.type === "text" ? [block.text] : [])).join("\n");
}
