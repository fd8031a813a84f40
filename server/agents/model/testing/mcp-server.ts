import { createInterface } from "node:readline";
import { answerMcp, type McpMessage } from "./mcp-answers.ts";

/** An MCP server on standard input and output. Like some from before 2026, it ignores unknown methods. */
process.stderr.write("A server may log on standard error.\n");
for await (const line of createInterface({ input: process.stdin })) {
  const answer = answerMcp(JSON.parse(line) as McpMessage);
  if (answer !== undefined && !("error" in answer)) process.stdout.write(`${JSON.stringify(answer)}\n`);
}
