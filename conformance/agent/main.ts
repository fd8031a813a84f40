import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { agent, methods, ndJsonStream } from "@agentclientprotocol/sdk";
import { COMMANDS, type CommandContext } from "./commands.ts";

/*
 * Test agent of the conformance suite. Executes each line of a prompt as a command, and echoes lines that are not commands.
 * It uses the official SDK, so that an independent implementation validates what the gateway sends to agents.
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

agent({ name: "conformance-agent" })
  .onRequest(methods.agent.initialize, ({ params }) => ({
    protocolVersion: PROTOCOL_VERSION,
    agentCapabilities: { loadSession: false, promptCapabilities: { image: true, embeddedContext: true } },
    authMethods: params.clientCapabilities?.auth?.terminal ? [{ id: "code", name: "Code", type: "terminal", args: ["--sign-in"] }] : [],
  }))
  .onRequest(methods.agent.session.new, ({ params }) => {
    sessions += 1;
    const sessionId = `scripted-${sessions}`;
    folders.set(sessionId, params.cwd);
    return { sessionId };
  })
  .onNotification(methods.agent.session.cancel, ({ params }) => cancels.get(params.sessionId)?.abort())
  .onRequest(methods.agent.session.prompt, async ({ params, client }) => {
    const { sessionId, prompt } = params;
    const cancel = new AbortController();
    cancels.set(sessionId, cancel);
    const context: CommandContext = {
      client,
      sessionId,
      folder: folders.get(sessionId) ?? "",
      prompt,
      cancelled: cancel.signal,
      update: (update) => client.notify(methods.client.session.update, { sessionId, update }),
      say: (text) =>
        client.notify(methods.client.session.update, {
          sessionId,
          update: { sessionUpdate: "agent_message_chunk", content: { type: "text", text } },
        }),
    };
    for (const line of textOf(prompt).split("\n")) {
      const [word = "", rest = ""] = line.split(/ (.*)/s);
      const command = COMMANDS[word];
      const end = command === undefined ? await context.say(line) : await command(context, rest);
      if (cancel.signal.aborted) return { stopReason: "cancelled" };
      if (end) return end;
    }
    return { stopReason: "end_turn" };
  })
  .connect(ndJsonStream(Writable.toWeb(process.stdout), Readable.toWeb(process.stdin) as ReadableStream<Uint8Array>));

// Exit explicitly: a cancelled command may never finish.
process.stdin.once("end", () => void delay(0).then(() => process.exit(0)));

/** Returns the script in a prompt. A text with an audience is an addition of the server, such as the earlier conversation. */
function textOf(prompt: CommandContext["prompt"]): string {
  return prompt.flatMap((block) => (block.type === "text" && !block.annotations?.audience ? [block.text] : [])).join("\n");
}
