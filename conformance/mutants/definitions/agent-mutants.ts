import type { Mutant } from "../mutant.ts";
import { changed, onAnswer, onRequest, onServerFrame, replacedInBody } from "../tamper.ts";

/** Servers that violate the requirements for the start of agent processes, and for their models. */
export const AGENT_START_MUTANTS: readonly Mutant[] = [
  onServerFrame(
    {
      name: "context-pretended",
      rule: "WS-CONTEXT-1",
      about: "Reports that an agent continued its session although it started a new one.",
    },
    (frame) => (frame["type"] === "context.restored" ? changed(frame, { how: "loaded" }) : frame),
  ),
  onServerFrame({ name: "start-unexplained", rule: "WS-START-1", about: "Omits the output of an agent that is starting." }, (frame) =>
    frame["type"] === "agent.starting" ? changed(frame, { output: undefined }) : frame,
  ),
  onServerFrame({ name: "models-hidden", rule: "WS-MODELS-1", about: "Offers no option for the models of an agent." }, (frame) =>
    frame["type"] === "settings.updated" && JSON.stringify(frame).includes('"larger"') ? changed(frame, { options: [] }) : frame,
  ),
  onServerFrame(
    { name: "acp-start-unexplained", rule: "ACP-NOTICE-1", about: "Does not report on `/acp` that an agent is starting." },
    (frame) => (frame["method"] === "session/update" && JSON.stringify(frame).includes('"notice":') ? null : frame),
  ),
];

/** Servers that violate the requirements for the reports of agents. */
export const AGENT_REPORT_MUTANTS: readonly Mutant[] = [
  onServerFrame({ name: "subagent-unmarked", rule: "WS-REPORT-1", about: "Omits which sub-agent makes a tool call." }, (frame) =>
    frame["type"] === "tool_call_start" ? changed(frame, { parentToolCallId: undefined }) : frame,
  ),
  onServerFrame({ name: "context-size-forgotten", rule: "WS-REPORT-2", about: "Omits the size of the context from snapshots." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { context: undefined }) : frame,
  ),
  onServerFrame({ name: "notice-played-down", rule: "WS-REPORT-3", about: "Reports the warnings of an agent as information." }, (frame) =>
    frame["type"] === "agent.notice" ? changed(frame, { severity: "info" }) : frame,
  ),
  onServerFrame({ name: "notice-forged", rule: "WS-REPORT-5", about: "Passes the code of an agent's notice on." }, (frame) =>
    frame["type"] === "agent.notice" ? changed(frame, { code: "HOST_NOT_PERMITTED" }) : frame,
  ),
  onServerFrame({ name: "title-ignored", rule: "WS-REPORT-4", about: "Does not announce the title that an agent reports." }, (frame) =>
    frame["type"] === "session_activity" && JSON.stringify(frame).includes('"Login repair"') ? null : frame,
  ),
];

const INTERRUPTED = { code: "GATEWAY_RESTARTED", message: "The gateway was restarted while the turn ran.", retryable: true };

/** Servers that violate the requirements for turns of agents that outlive them. */
export const OUTLIVING_MUTANTS: readonly Mutant[] = [
  {
    name: "outliving-turn-ends",
    rule: "WS-OUTLIVE-1",
    about: "Ends the turn of an agent that has outlived the server.",
    service: "gateway",
    begin() {
      let isRestarted = false;
      return {
        restarted() {
          isRestarted = true;
        },
        socket: () => ({
          toClient: (frame) =>
            isRestarted && frame["type"] === "turn_complete"
              ? changed(frame, { type: "turn_error", ...INTERRUPTED, finalText: undefined, stopReason: undefined })
              : frame,
        }),
      };
    },
  },
  onServerFrame({ name: "questions-forgotten", rule: "WS-OUTLIVE-2", about: "Omits the open questions of a session." }, (frame) =>
    frame["type"] === "state_snapshot" ? changed(frame, { pendingRequests: [] }) : frame,
  ),
];

const NO_CONTENT = { status: 204, headers: { "x-request-id": "mutant" }, body: null };

/** Servers that violate the requirements for the agents of tenants. */
export const TENANT_AGENT_MUTANTS: readonly Mutant[] = [
  onRequest(
    { name: "agent-not-deleted", rule: "REST-TENANT-AGENT-1", about: "Confirms the deletion of an agent, and keeps it." },
    (request) => (request.method === "DELETE" && request.path.startsWith("/api/v1/agents/") ? NO_CONTENT : request),
  ),
];

/** Servers that violate the requirements for MCP servers. */
export const MCP_MUTANTS: readonly Mutant[] = [
  onAnswer({ name: "mcp-state-unchecked", rule: "REST-MCP-OAUTH-1", about: "Completes a sign-in with any state." }, ({ path }, answer) =>
    /\/mcp-connections\/[^/]+\/complete$/.test(path)
      ? {
          ...answer,
          status: 200,
          headers: { ...answer.headers, "content-type": "application/json" },
          body: '{"name":"docs","status":"connected"}',
        }
      : answer,
  ),
  onAnswer(
    { name: "mcp-servers-forgotten", rule: "REST-MCP-1", about: "Lists no MCP servers for a session." },
    ({ method, path }, answer) =>
      method === "GET" && answer.status === 200 && /\/sessions\/[^/]+\/mcp-servers$/.test(path)
        ? { ...answer, body: JSON.stringify({ items: [], nextCursor: null }) }
        : answer,
  ),
  onRequest(
    { name: "mcp-server-unasked", rule: "REST-MCP-3", about: "Gives a session a server of the tenant that it does not name." },
    (request) =>
      request.path === "/api/v1/sessions" ? replacedInBody(request, /"scripted"\}/, '"scripted","mcpServerNames":["docs"]}') : request,
  ),
  onServerFrame(
    { name: "mcp-failure-misnamed", rule: "REST-MCP-2", about: "Names another MCP server than the one that has failed." },
    (frame) => (frame["type"] === "mcp_server.failed" ? { ...frame, name: "another" } : frame),
  ),
];
