import { Readable, Writable } from "node:stream";
import { setTimeout as delay } from "node:timers/promises";
import { type AgentContext, agent, methods, ndJsonStream, type SessionUpdate } from "@agentclientprotocol/sdk";

/*
 * Agent with more output than people read. A prompt is a command with numbers: `text 5000 1000` writes 5,000 words, 1,000 of them a
 * second; `tools 100 10` runs 100 tools in groups of 10, with a sentence after each group; `print 5000` runs a program that prints 5,000
 * lines.
 */

/** Words of a text with paragraphs, lists and code. */
const WORDS =
  "The **delay** follows `Retry-After` now, so no server is asked sooner than it wants.\n\n- one\n- two\n\n```ts\nconst a = 1;\n```\n\n".split(
    /(?<=\s)/,
  );
/** Time between two pieces of a text, in ms. */
const STEP_MS = 20;

type Update = (update: SessionUpdate) => Promise<void>;

const say = (update: Update, text: string) => update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text } });

async function write(update: Update, count: number, perSecond: number): Promise<void> {
  const start = performance.now();
  for (let written = 0; written < count;) {
    const due = Math.min(count, Math.ceil(((performance.now() - start + STEP_MS) / 1000) * perSecond));
    await say(update, Array.from({ length: due - written }, (_, index) => WORDS[(written + index) % WORDS.length]).join(""));
    written = due;
    await delay(STEP_MS);
  }
}

async function useTools(update: Update, count: number, group: number): Promise<void> {
  for (let index = 1; index <= count; index++) {
    const toolCallId = `tool ${index}`;
    await update({ sessionUpdate: "tool_call", toolCallId, title: `Read file-${index}.ts`, kind: "read", status: "in_progress" });
    const content = [{ type: "content", content: { type: "text", text: `export const value = ${index};` } }] as const;
    await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed", content: [...content] });
    if (index % group === 0) await say(update, `Read ${index} files so far.\n\n`);
  }
}

/** Prints numbers, one in a line. */
async function print(update: Update, client: AgentContext, sessionId: string, count: number): Promise<void> {
  const toolCallId = "print";
  const args = ["-e", `for (let line = 1; line <= ${count}; line++) console.log(line)`];
  const { terminalId } = await client.request(methods.client.terminal.create, { sessionId, command: process.execPath, args });
  const content = [{ type: "terminal", terminalId }] as const;
  await update({ sessionUpdate: "tool_call", toolCallId, title: "Print", kind: "execute", status: "in_progress", content: [...content] });
  await client.request(methods.client.terminal.waitForExit, { sessionId, terminalId });
  await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
  await client.request(methods.client.terminal.release, { sessionId, terminalId });
}

agent()
  .onRequest(methods.agent.initialize, ({ params: { protocolVersion } }) => ({ protocolVersion, agentCapabilities: {} }))
  .onRequest(methods.agent.session.new, () => ({ sessionId: "fast" }))
  .onRequest(methods.agent.session.prompt, async ({ params: { sessionId, prompt }, client }) => {
    // The gateway may put its own notes before the prompt.
    const lines = prompt.flatMap((block) => (block.type === "text" ? block.text.split("\n") : []));
    const [command, count, rate] = (lines.findLast((line) => /^\w+ \d/.test(line)) ?? "").split(" ");
    const update: Update = (change) => client.notify(methods.client.session.update, { sessionId, update: change });
    if (command === "print") await print(update, client, sessionId, Number(count));
    else await (command === "tools" ? useTools : write)(update, Number(count), Number(rate));
    return { stopReason: "end_turn" };
  })
  .connect(ndJsonStream(Writable.toWeb(process.stdout), Readable.toWeb(process.stdin) as ReadableStream<Uint8Array>));
