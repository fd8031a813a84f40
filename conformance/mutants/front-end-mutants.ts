import type { Mutant } from "./mutant.ts";
import { onHttp, replacedInBody } from "./tamper.ts";

/** Servers that violate the requirements for AG-UI and for the MCP endpoint. */
export const FRONT_END_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "ag-ui-approval-rejects", rule: "REST-AGUI-1", about: "Rejects a request that the user has approved." }, () => ({
    request: (request) => (request.path.endsWith("/ag-ui") ? replacedInBody(request, '"approved":true', '"approved":false') : request),
  })),
  onHttp({ name: "ag-ui-message-runs-again", rule: "REST-AGUI-2", about: "Runs a turn for a message that it already has." }, () => {
    let runs = 0;
    return { request: (request) => (request.path.endsWith("/ag-ui") ? replacedInBody(request, '"m1"', `"m${++runs}"`) : request) };
  }),
  onHttp({ name: "tool-argument-dropped", rule: "REST-TOOL-1", about: "Ignores an argument of a tool." }, () => ({
    request: (request) => (request.path === "/api/v1/mcp" ? replacedInBody(request, ',"name":"By a tool"', "") : request),
  })),
  onHttp({ name: "tool-error-unmarked", rule: "REST-TOOL-2", about: "Reports a rejected tool call as a success." }, () => ({
    answer: ({ path }, answer) =>
      path === "/api/v1/mcp" ? { ...answer, body: JSON.stringify(answer.body).replace('"isError":true', '"isError":false') } : answer,
  })),
];
