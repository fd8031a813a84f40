import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { appendFileSync, existsSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";

/*
 * An agent that stores its conversations and its key in the home folder, where Codex does. It runs the last line of a prompt in a shell,
 * and answers with the output.
 */

interface Params {
  readonly sessionId: string;
  readonly prompt: readonly { readonly text: string }[];
}

const folder = process.env["CODEX_HOME"] ?? join(homedir(), ".codex");
const fileOf = (sessionId: string) => join(folder, "sessions", sessionId);
const send = (message: object) => process.stdout.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);

function create(original?: string) {
  if (original !== undefined) statSync(fileOf(original));
  const sessionId = randomUUID();
  writeFileSync(fileOf(sessionId), "");
  return { sessionId };
}

const handlers: Record<string, (params: Params) => unknown> = {
  initialize: () => ({ protocolVersion: 1, agentCapabilities: { sessionCapabilities: { resume: {}, fork: {}, delete: {} } } }),
  "session/new": () => create(),
  "session/fork": ({ sessionId }) => create(sessionId),
  "session/resume": ({ sessionId }) => void statSync(fileOf(sessionId)),
  "session/delete": ({ sessionId }) => rmSync(fileOf(sessionId), { force: true }),
  "session/prompt"({ sessionId, prompt }) {
    const text = prompt.map((block) => block.text).join("\n");
    appendFileSync(fileOf(sessionId), text);
    const { stdout } = spawnSync(text.split("\n").at(-1) ?? "", { shell: true, encoding: "utf8" });
    const update = { sessionUpdate: "agent_message_chunk", content: { type: "text", text: stdout } };
    send({ method: "session/update", params: { sessionId, update } });
    return { stopReason: "end_turn" };
  },
};

mkdirSync(join(folder, "sessions"), { recursive: true });
const key = process.env["OPENAI_API_KEY"];
if (key !== undefined && !existsSync(join(folder, "auth.json"))) writeFileSync(join(folder, "auth.json"), key.slice(-3));

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line) as { id?: number; method: string; params: Params };
  try {
    if (id !== undefined) send({ id, result: handlers[method]?.(params) ?? {} });
  } catch {
    send({ id, error: { code: -32002, message: "Resource not found" } });
  }
}
