import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { AcpAgent } from "../../../../generated/gateway/types.ts";
import { testAgentEntry } from "../../../agents/acp/testing/start-test-agent.ts";

/** An adapter whose terminal interface creates a file for each line, and logs that as Claude Code does. */
const ADAPTER = `
import { appendFileSync, mkdirSync } from "node:fs";
import { createInterface } from "node:readline";
if (!process.argv.includes("--cli")) await import(${JSON.stringify(testAgentEntry().args?.[0])});
else {
  const [folder, sessionId] = [process.env.HOME + "/.claude/projects/p/", crypto.randomUUID()];
  mkdirSync(folder, { recursive: true });
  for await (const content of createInterface({ input: process.stdin })) {
    appendFileSync(content, "new");
    for (const type of ["user", "assistant"]) {
      const line = { type, sessionId, uuid: crypto.randomUUID(), cwd: process.cwd(), timestamp: new Date(), message: { content } };
      appendFileSync(folder + sessionId + ".jsonl", JSON.stringify(line) + "\\n");
    }
    console.log(process.env.ANTHROPIC_API_KEY, process.argv.at(-1), "wrote " + content);
  }
}`;

/** Returns the entry of an agent that stands in for Claude Code. */
export async function terminalAgentEntry(home: string): Promise<AcpAgent> {
  const adapter = join(home, "claude-agent-acp.mjs");
  await writeFile(adapter, ADAPTER);
  return testAgentEntry([], { args: [adapter], env: { HOME: home, ANTHROPIC_API_KEY: "sk-made-up-key" } });
}
