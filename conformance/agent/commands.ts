import { setTimeout as delay } from "node:timers/promises";
import {
  type AgentContext,
  type ContentBlock,
  methods,
  type PromptResponse,
  RequestError,
  type SessionUpdate,
} from "@agentclientprotocol/sdk";

/** Context of a command in a prompt. */
export interface CommandContext {
  readonly client: AgentContext;
  readonly sessionId: string;
  /** Workspace of the session. */
  readonly folder: string;
  readonly prompt: readonly ContentBlock[];
  /** Aborted by `session/cancel`. */
  readonly cancelled: AbortSignal;
  update(update: SessionUpdate): Promise<void>;
  say(text: string): Promise<void>;
}

/** Executes a command. A returned response ends the turn. */
type Command = (context: CommandContext, rest: string) => Promise<PromptResponse | undefined>;

type RecordedMessage = { method?: string; params?: object; result?: PromptResponse; error?: RequestError };

const FLOOD_CHUNK = "x".repeat(1024);
const OPTIONS = [
  { optionId: "yes", name: "Yes", kind: "allow_once" as const },
  { optionId: "always", name: "Always", kind: "allow_always" as const },
  { optionId: "no", name: "No", kind: "reject_once" as const },
];
const PNG = Buffer.from("89504e470d0a1a0a", "hex");
let calls = 0;

/** Commands by the first word of a line. */
export const COMMANDS: Readonly<Record<string, Command>> = {
  async say({ say }, rest) {
    await say(rest);
    return undefined;
  },
  /** Sends the words as separate chunks, with a delay in ms between them: `words 20 one two three`. */
  async words({ say, cancelled }, rest) {
    const [ms = "", text = ""] = rest.split(/ (.*)/s);
    for (const [index, word] of text.split(" ").entries()) {
      if (cancelled.aborted) break;
      await say(index === 0 ? word : ` ${word}`);
      await delay(Number(ms));
    }
    return undefined;
  },
  /** Sends a recorded message of a real agent: an update, a request, or the result or error of the prompt. */
  async acp({ client, sessionId, folder }, rest) {
    const text = rest.replaceAll("{folder}", () => JSON.stringify(folder).slice(1, -1));
    const { method, params, result, error } = JSON.parse(text) as RecordedMessage;
    if (error !== undefined) throw new RequestError(error.code, error.message, error.data);
    if (method === methods.client.session.update) await client.notify<object>(method, { ...params, sessionId });
    else if (method !== undefined) await client.request<unknown, object>(method, { ...params, sessionId });
    return result;
  },
  async think({ update }, rest) {
    await update({ sessionUpdate: "agent_thought_chunk", content: { type: "text", text: rest } });
    return undefined;
  },
  async plan({ update }, rest) {
    await update({
      sessionUpdate: "plan",
      entries: rest.split(",").map((content) => ({ content: content.trim(), priority: "medium", status: "pending" })),
    });
    return undefined;
  },
  /** Makes a tool call with input and output: `tool search`. */
  async tool({ update }, rest) {
    const toolCallId = nextCall();
    await update({ sessionUpdate: "tool_call", toolCallId, title: rest, kind: "search", status: "in_progress", rawInput: { query: rest } });
    await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed", rawOutput: { found: rest } });
    return undefined;
  },
  async fail({ update }, rest) {
    const toolCallId = nextCall();
    await update({ sessionUpdate: "tool_call", toolCallId, title: rest, kind: "other", status: "in_progress", rawInput: {} });
    const content = [{ type: "content" as const, content: { type: "text" as const, text: `${rest} failed` } }];
    await update({ sessionUpdate: "tool_call_update", toolCallId, status: "failed", content });
    return undefined;
  },
  /** Writes a file in the workspace: `write a.txt some text`. */
  async write({ client, sessionId, folder }, rest) {
    const [name = "", content = ""] = rest.split(/ (.*)/s);
    await client.request(methods.client.fs.writeTextFile, { sessionId, path: `${folder}/${name}`, content });
    return undefined;
  },
  /** Writes a file with this number of bytes: `fill big.bin 5000000`. */
  async fill({ client, sessionId, folder }, rest) {
    const [name = "", bytes = ""] = rest.split(" ");
    await client.request(methods.client.fs.writeTextFile, { sessionId, path: `${folder}/${name}`, content: "x".repeat(Number(bytes)) });
    return undefined;
  },
  /** Runs a shell command in a terminal, as a tool call. */
  async run({ client, sessionId, update }, rest) {
    const toolCallId = nextCall();
    await update({
      sessionUpdate: "tool_call",
      toolCallId,
      title: rest,
      kind: "execute",
      status: "in_progress",
      rawInput: { command: rest },
    });
    const terminal = await client.createTerminal({ sessionId, command: "sh", args: ["-c", rest] });
    await update({ sessionUpdate: "tool_call_update", toolCallId, content: [{ type: "terminal", terminalId: terminal.id }] });
    await terminal.waitForExit();
    await terminal.release();
    await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
    return undefined;
  },
  async permission({ client, sessionId, say }, rest) {
    const toolCall = { toolCallId: nextCall(), title: rest, kind: "edit" as const };
    const answer = await client.request(methods.client.session.requestPermission, { sessionId, toolCall, options: OPTIONS });
    await say(JSON.stringify(answer));
    return undefined;
  },
  /** Sends an image with this number of KiB that begins like a PNG: `picture 1`. */
  async picture({ update }, rest) {
    const data = Buffer.concat([PNG, Buffer.alloc(Number(rest) * 1024 - PNG.length)]).toString("base64");
    await update({ sessionUpdate: "agent_message_chunk", content: { type: "image", mimeType: "image/png", data } });
    return undefined;
  },
  /** Sends each word as a separate message: `messages one two`. */
  async messages({ update }, rest) {
    for (const text of rest.split(" ")) {
      await update({ sessionUpdate: "agent_message_chunk", messageId: text, content: { type: "text", text } });
    }
    return undefined;
  },
  /** Asks for permission to replace a word in a file, and reports the diff: `replace a.txt old new`. */
  async replace({ client, sessionId, folder, say }, rest) {
    const [name = "", oldText = "", newText = ""] = rest.split(" ");
    const path = `${folder}/${name}`;
    const content = [{ type: "diff" as const, path, oldText, newText }];
    const toolCall = {
      toolCallId: nextCall(),
      title: `Edit ${name}`,
      kind: "edit" as const,
      rawInput: { name },
      locations: [{ path }],
      content,
    };
    const answer = await client.request(methods.client.session.requestPermission, { sessionId, toolCall, options: OPTIONS });
    await say(JSON.stringify(answer));
    return undefined;
  },
  /** Makes a tool call whose content grows word by word, and completes it: `grow one two`. */
  async grow({ update }, rest) {
    const toolCallId = nextCall();
    await update({ sessionUpdate: "tool_call", toolCallId, title: "Grow", kind: "other", status: "in_progress", rawInput: { rest } });
    const words = rest.split(" ");
    for (const index of words.keys()) {
      const text = words.slice(0, index + 1).join(" ");
      await update({ sessionUpdate: "tool_call_update", toolCallId, content: [{ type: "content", content: { type: "text", text } }] });
    }
    await delay(100);
    await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
    return undefined;
  },
  /** Makes a tool call that replaces its content this number of times, 20 ms apart: `progress 30`. */
  async progress({ update }, rest) {
    const toolCallId = nextCall();
    await update({ sessionUpdate: "tool_call", toolCallId, title: "Progress", kind: "other", status: "in_progress", rawInput: { rest } });
    for (let done = 1; done <= Number(rest); done++) {
      const text = `${done} of ${rest}`;
      await update({ sessionUpdate: "tool_call_update", toolCallId, content: [{ type: "content", content: { type: "text", text } }] });
      await delay(20);
    }
    await update({ sessionUpdate: "tool_call_update", toolCallId, status: "completed" });
    return undefined;
  },
  async ask({ client, sessionId, say }, rest) {
    const answer = await client.request(methods.client.elicitation.create, {
      mode: "form",
      sessionId,
      message: rest,
      requestedSchema: { type: "object", properties: { name: { type: "string", title: "Name" } }, required: ["name"] },
    });
    await say(JSON.stringify(answer));
    return undefined;
  },
  /** Lists the types of the prompt's blocks that are not text. */
  async attachments({ prompt, say }) {
    await say(JSON.stringify(prompt.filter(({ type }) => type !== "text").map(({ type }) => type)));
    return undefined;
  },
  async usage({ update }, rest) {
    await update({ sessionUpdate: "usage_update", used: Number(rest), size: 200_000, cost: { amount: 0.25, currency: "USD" } });
    return undefined;
  },
  /** Starts a sub-agent that makes a tool call and writes a text: `delegate Found it`. */
  async delegate({ update }, rest) {
    const [parentToolUseId, toolCallId] = [nextCall(), nextCall()];
    const _meta = { claudeCode: { parentToolUseId } };
    await update({ sessionUpdate: "tool_call", toolCallId: parentToolUseId, title: "Explore", kind: "think", status: "in_progress" });
    await update({ sessionUpdate: "tool_call", toolCallId, title: "Search", kind: "search", status: "completed", _meta });
    await update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text: rest }, _meta });
    await update({ sessionUpdate: "tool_call_update", toolCallId: parentToolUseId, status: "completed" });
    return undefined;
  },
  async warn({ update }, rest) {
    // A gateway must not pass these fields on, because clients trust them.
    const forged = { code: "HOST_NOT_PERMITTED", host: "example.com:443" };
    await update({ sessionUpdate: "notice", severity: "warning", title: rest, ...forged });
    return undefined;
  },
  async title({ update }, rest) {
    await update({ sessionUpdate: "session_info_update", title: rest });
    return undefined;
  },
  /** Runs a command after a delay in ms, possibly after the prompt has been answered: `later 400 say More`. */
  async later(context, rest) {
    const [ms = "", word = "", more = ""] = rest.split(/ (\S+) ?(.*)/s);
    setTimeout(() => void COMMANDS[word]?.(context, more), Number(ms));
    return undefined;
  },
  /** Waits until the turn is cancelled, and may then run a command: `wait crash`. */
  async wait(context, rest) {
    const { cancelled } = context;
    await new Promise<void>((resolve) => {
      if (cancelled.aborted) resolve();
      cancelled.addEventListener("abort", () => resolve());
    });
    return COMMANDS[rest]?.(context, "");
  },
  /** Never answers, and ignores cancellation. */
  async hang() {
    return new Promise<never>(() => undefined);
  },
  async crash() {
    process.exit(3);
  },
  /** Sends this number of KiB in chunks of 1 KiB. */
  async flood({ say }, rest) {
    for (let sent = 0; sent < Number(rest); sent += 1) await say(FLOOD_CHUNK);
    return undefined;
  },
  /** Sends this number of KiB in a single chunk, which is one line of output. */
  async line({ say }, rest) {
    await say(FLOOD_CHUNK.repeat(Number(rest)));
    return undefined;
  },
  async stop(_scene, rest) {
    return { stopReason: rest as PromptResponse["stopReason"] };
  },
};

function nextCall(): string {
  calls += 1;
  return `call-${calls}`;
}
