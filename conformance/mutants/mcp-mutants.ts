import type { Mutant } from "./mutant.ts";
import { onHttp, onServerFrame, replacedInBody } from "./tamper.ts";

/** Servers that violate the requirements for MCP servers. */
export const MCP_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "mcp-servers-forgotten", rule: "REST-MCP-1", about: "Lists no MCP servers for a session." }, () => ({
    answer: ({ method, path }, answer) =>
      method === "GET" && answer.status === 200 && /\/sessions\/[^/]+\/mcp-servers$/.test(path)
        ? { ...answer, body: JSON.stringify({ items: [], nextCursor: null }) }
        : answer,
  })),
  onHttp(
    { name: "mcp-server-unasked", rule: "REST-MCP-3", about: "Gives a session a server of the tenant that it does not name." },
    () => ({
      request: (request) =>
        request.path === "/api/v1/sessions" ? replacedInBody(request, /"scripted"\}/, '"scripted","mcpServerNames":["docs"]}') : request,
    }),
  ),
  onServerFrame(
    { name: "mcp-failure-misnamed", rule: "REST-MCP-2", about: "Names another MCP server than the one that has failed." },
    (frame) => (frame["type"] === "mcp_server.failed" ? { ...frame, name: "another" } : frame),
  ),
];
