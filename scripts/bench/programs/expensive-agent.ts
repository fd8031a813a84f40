import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { LIMITS } from "../../../generated/gateway/limits.ts";

/* An agent of the Agent Client Protocol whose output is expensive for the gateway. The prompt names one of `ACTIONS`. */

const LINE = LIMITS.agentLineBytes - 1024;

const send = (message: object) => console.log(JSON.stringify({ jsonrpc: "2.0", ...message }));
const update = (fields: object) => send({ method: "session/update", params: { sessionId: "s", update: fields } });
const call = (fields: object) => update({ sessionUpdate: "tool_call", toolCallId: "c", title: "Run", kind: "execute", ...fields });
const print = (data: string) =>
  update({ sessionUpdate: "tool_call_update", toolCallId: "c", _meta: { terminal_output_delta: { terminal_id: "t", data } } });

const ACTIONS: Readonly<Record<string, () => void>> = {
  objects: () => call({ rawInput: Array(Math.floor(LINE / 3)).fill({}) }),
  values: () => call({ rawInput: Array.from({ length: LIMITS.bulkJsonValues / 2 - 20 }, (_, index) => ({ [`a${index}`]: 0 })) }),
  text: () => update({ sessionUpdate: "agent_message_chunk", content: { type: "text", text: "word ".repeat(LINE / 5) } }),
  lines: () => writeFileSync("lines.txt", readFileSync("lines.txt", "utf8").toUpperCase()),
  terminal() {
    call({ _meta: { terminal_info: { terminal_id: "t" } } });
    print(Array.from({ length: 4000 }, (_, index) => `\u001b[38;2;${index >> 8};${index & 255};0ma\r`).join(""));
    print("a\r".repeat(32 * 1024));
    print("a\r".repeat(1024 * 1024));
  },
  gitignore() {
    writeFileSync(".gitignore", `${"**/a/".repeat(12)}b\n${Array.from({ length: 8000 }, (_, index) => `*a${index}\n`).join("")}`);
    mkdirSync("a/".repeat(60), { recursive: true });
    for (let index = 0; index < 20; index++) mkdirSync(`${"a".repeat(250)}${index}x`);
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line) as { id?: number; method: string; params: { prompt: { text: string }[] } };
  if (method === "initialize") send({ id, result: { protocolVersion: 1, agentCapabilities: {} } });
  else if (method === "session/new") send({ id, result: { sessionId: "s" } });
  else if (method === "session/prompt") {
    ACTIONS[params.prompt.at(-1)?.text ?? ""]?.();
    send({ id, result: { stopReason: "end_turn" } });
  } else if (id !== undefined) send({ id, error: { code: -32601, message: "Unknown method." } });
}
