import { spawn } from "node:child_process";
import { appendFileSync } from "node:fs";
import { createInterface } from "node:readline";

/*
 * An agent that never ends its turn, and ignores the end of its input. From its prompt on, it and a child outside of its process group
 * append lines to `ticks` in the workspace: ID of the agent's process, ID of their own, Unix time.
 */

/** The agent ends by itself after this time in ms, in case a test fails to end it. */
const LIFETIME_MS = 120_000;
const RESULTS = { initialize: { protocolVersion: 1 }, "session/new": { sessionId: "only" } };

const tick = (agent) => setInterval(() => appendFileSync("ticks", `${agent} ${process.pid} ${Date.now()}\n`), 25);

setTimeout(() => process.exit(), LIFETIME_MS);
const [, program, parent] = process.argv;
if (parent !== undefined) tick(parent);
else {
  for await (const line of createInterface({ input: process.stdin })) {
    const { id, method } = JSON.parse(line);
    if (method in RESULTS) process.stdout.write(`${JSON.stringify({ jsonrpc: "2.0", id, result: RESULTS[method] })}\n`);
    if (method !== "session/prompt") continue;
    tick(process.pid);
    spawn(process.execPath, [program, String(process.pid)], { detached: true, stdio: "ignore" });
  }
}
