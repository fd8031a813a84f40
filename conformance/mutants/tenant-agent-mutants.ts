import type { Mutant } from "./mutant.ts";
import { onHttp } from "./tamper.ts";

const NO_CONTENT = { status: 204, headers: { "x-request-id": "mutant" }, body: null };

/** Servers that violate the requirements for the agents of tenants. */
export const TENANT_AGENT_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "agent-not-deleted", rule: "REST-TENANT-AGENT-1", about: "Confirms the deletion of an agent, and keeps it." }, () => ({
    request: (request) => (request.method === "DELETE" && request.path.startsWith("/api/v1/agents/") ? NO_CONTENT : request),
  })),
];
