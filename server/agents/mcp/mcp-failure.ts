import type { McpServer } from "@agentclientprotocol/sdk";
import { safeMessage } from "../../core/security/error-message.ts";
import { HostNotPermittedError } from "../../core/security/restricted-fetch.ts";
import { SecretValues } from "../../core/security/secret-values.ts";
import { MissingProgramError } from "../process/sandbox.ts";
import type { AgentEvent } from "../runtime/agent-runtime.ts";
import { McpTokenError } from "./authorized-fetch.ts";
import { privatePartsOf } from "./mcp-secrets.ts";

/** The event that reports a server that did not start or connect. */
export type McpFailure = Extract<AgentEvent, { type: "mcp_server.failed" }>;

/** Explanations by the code of a system error or by HTTP status. */
const REASONS: Readonly<Record<string, string>> = {
  ENOENT: "Its program was not found (ENOENT).",
  EACCES: "Its program is not executable (EACCES).",
  ECONNREFUSED: "Nothing listens at its address (ECONNREFUSED).",
  401: "It requires authentication (HTTP 401). Check its headers, or add it to the tenant's servers with OAuth.",
  403: "It denies access (HTTP 403). Check its headers or scopes.",
  404: "It has no endpoint at this URL (HTTP 404).",
};

/** Describes why a server is not usable, without its secrets. Pure. */
export function mcpFailureOf(server: McpServer, error: unknown): McpFailure {
  if (error instanceof McpTokenError) return { type: "mcp_server.failed", name: server.name, ...error.problem };
  const reason = safeMessage(new SecretValues(privatePartsOf(server)).remove(failureReason(error)));
  return { type: "mcp_server.failed", name: server.name, reason };
}

/** Whether an error means invalid credentials. Further attempts would fail too, and could lock their account. Pure. */
export function isDenial(error: unknown): boolean {
  if (error instanceof McpTokenError) return error.problem.needsConnection === true;
  const { code, status } = Object(error) as { code?: unknown; status?: unknown };
  return [status, code].some((one) => one === 401 || one === 403);
}

/** Describes an error of a request to a server. The text can contain secrets. Pure. */
export function failureReason(error: unknown): string {
  if (error instanceof HostNotPermittedError) return `${error.message} The operator can permit a private network by WEBHOOK_ALLOW.`;
  if (error instanceof MissingProgramError) return `${REASONS[error.code]} ${error.message}`;
  if (!(error instanceof Error)) return String(error);
  const { code, status } = error as { code?: unknown; status?: unknown };
  return REASONS[String(status)] ?? REASONS[String(code)] ?? error.message;
}
