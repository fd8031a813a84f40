import { execSync } from "node:child_process";
import { once } from "node:events";
import { appendFileSync } from "node:fs";
import { type IncomingMessage, request } from "node:http";
import { createInterface } from "node:readline";

/*
 * An agent of the Agent Client Protocol that measures from where it runs, and answers with the time in ms. Prompts: `files` works on files
 * in the workspace; `edit` changes five files; `token` asks the model of `OPENAI_BASE_URL`. It imports no package, so that it starts
 * quickly.
 */

const FILES = `mkdir work && cd work && for i in $(seq 2000); do echo "line $i" >$i; done && grep -r 77 . && cp -r . ../copy && cd .. && rm -r work copy`;
const BODY = JSON.stringify({ model: "m", stream: true, messages: [{ role: "user", content: "word ".repeat(4_000) }] });

async function firstToken(): Promise<number> {
  const headers = { authorization: `Bearer ${process.env["OPENAI_API_KEY"]}`, "content-type": "application/json" };
  const began = performance.now();
  const sent = request(`${process.env["OPENAI_BASE_URL"]}/chat/completions`, { method: "POST", headers }).end(BODY);
  const [response] = (await once(sent, "response")) as [IncomingMessage];
  const ended = once(response, "end");
  const [first] = await once(response, "data");
  const elapsed = performance.now() - began;
  if (response.statusCode !== 200) throw new Error(`The model answered with ${response.statusCode}: ${first}`);
  await ended;
  return elapsed;
}

async function measure(prompt: string): Promise<number> {
  if (prompt === "token") return firstToken();
  const began = performance.now();
  if (prompt === "files") execSync(FILES);
  if (prompt === "edit") for (let file = 0; file < 5; file++) appendFileSync(`src/0/${file}.txt`, `${began}\n`);
  return performance.now() - began;
}

const send = (message: object) => console.log(JSON.stringify({ jsonrpc: "2.0", ...message }));
for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line) as { id?: number; method: string; params: { prompt: { text: string }[] } };
  if (method === "initialize") send({ id, result: { protocolVersion: 1, agentCapabilities: {} } });
  else if (method === "session/new") send({ id, result: { sessionId: "s" } });
  else if (method === "session/prompt") {
    const content = { type: "text", text: String(await measure(params.prompt.at(-1)?.text ?? "")) };
    send({ method: "session/update", params: { sessionId: "s", update: { sessionUpdate: "agent_message_chunk", content } } });
    send({ id, result: { stopReason: "end_turn" } });
  } else if (id !== undefined) send({ id, error: { code: -32601, message: "Unknown method." } });
}
