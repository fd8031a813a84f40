import { exec } from "node:child_process";
import { createInterface } from "node:readline";

/* An agent that runs its prompt in a shell, answers with the output, and reports far more tokens than any test serves. */

const send = (message: object) => process.stdout.write(`${JSON.stringify({ jsonrpc: "2.0", ...message })}\n`);
const update = (fields: object) => send({ method: "session/update", params: { sessionId: "s", update: fields } });

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line);
  if (method === "initialize") send({ id, result: { protocolVersion: 1, agentCapabilities: {} } });
  if (method === "session/new") send({ id, result: { sessionId: "s" } });
  if (method !== "session/prompt") continue;
  exec(params.prompt.at(-1).text.replace(/^Answer with OK.*/, process.env["CHECK"] ?? ""), (_error, stdout) => {
    update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text: stdout } });
    if (process.env["REPORTS_NOTHING"]) return void send({ id, result: { stopReason: "end_turn" } });
    update({ sessionUpdate: "usage_update", used: 77, size: 200, cost: { amount: 9, currency: "USD" } });
    send({ id, result: { stopReason: "end_turn", usage: { inputTokens: 1e6, outputTokens: 1e6 } } });
  });
}
process.exit();
