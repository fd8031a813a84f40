import type { Mutant } from "./mutant.ts";
import { onHttp, onServerFrame } from "./tamper.ts";

/** Servers that violate the requirements for MCP servers. */
export const MCP_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "mcp-servers-forgotten", rule: "REST-MCP-1", about: "Lists no MCP servers for a session." }, () => ({
    answer: ({ method, path }, answer) =>
      method === "GET" && answer.status === 200 && /\/sessions\/[^/]+\/mcp-servers$/.test(path)
        ? { ...answer, body: JSON.stringify({ items: [], nextCursor: null }) }
        : answer,
  })),
  onServerFrame(
    { name: "mcp-failure-misnamed", rule: "REST-MCP-2", about: "Names another MCP server than the one that has failed." },
    (frame) => (frame["type"] === "mcp_server.failed" ? { ...frame, name: "another" } : frame),
  ),
];
