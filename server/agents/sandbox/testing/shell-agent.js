import { exec } from "node:child_process";
import { createInterface } from "node:readline";

/* An agent that runs its prompt in a shell and answers with the output. After `terminal `, it asks the gateway to run it. */

/** With `LOADS_SESSION`, the first prompt after a restart does not begin with the earlier conversation. */
const abilities = process.env.LOADS_SESSION ? { agentCapabilities: { loadSession: true } } : {};
const RESULTS = { initialize: { protocolVersion: 1, ...abilities }, "session/new": { sessionId: "only" }, "session/load": {} };
/** Runs instead of each prompt, which it gets as `PROMPT`. */
const { SCRIPT } = process.env;
const waiting = new Map();
let isCancelled = false;
let cancel = () => undefined;

const send = (message) => process.stdout.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);

function ask(method, params) {
  const id = waiting.size;
  send({ id, method, params: { sessionId: "only", ...params } });
  return new Promise((resolve) => waiting.set(id, resolve));
}

async function run(text) {
  if (!text.startsWith("terminal ")) {
    const env = { ...process.env, ...(SCRIPT && { PROMPT: text }) };
    // A prompt in prose can happen to start a program that reads its input.
    return new Promise((resolve) => exec(SCRIPT ?? text, { env }, (_, stdout, stderr) => resolve(stdout + stderr)).stdin.end());
  }
  const terminal = await ask("terminal/create", { command: text.slice("terminal ".length) });
  await ask("terminal/wait_for_exit", terminal);
  return (await ask("terminal/output", terminal))?.output;
}

async function prompt(id, text) {
  isCancelled = false;
  const output = await Promise.race([run(text), new Promise((resolve) => (cancel = resolve))]);
  const update = { sessionUpdate: "agent_message_chunk", content: { type: "text", text: output || "No output." } };
  send({ method: "session/update", params: { sessionId: "only", update } });
  send({ id, result: { stopReason: isCancelled ? "cancelled" : "end_turn" } });
}

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params, result } = JSON.parse(line);
  if (method === undefined) waiting.get(id)(result);
  else if (method in RESULTS) send({ id, result: RESULTS[method] });
  else if (method === "session/prompt") void prompt(id, params.prompt.findLast(({ type }) => type === "text").text);
  else if (method === "session/cancel") {
    isCancelled = true;
    cancel();
  }
}
process.exit();
