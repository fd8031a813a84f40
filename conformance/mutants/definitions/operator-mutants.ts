import type { JsonObject } from "../../trace/format.ts";
import type { Mutant, MutantRun } from "../mutant.ts";
import { changed, onHttp, onServerFrame } from "../tamper.ts";

/** Servers that violate the requirements for the list of gateways and for draining. */
export const GATEWAY_LIST_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "sessions-without-owner", rule: "REST-GATEWAYS-1", about: "Lists no claims." }, () => ({
    answer: (request, answer) =>
      request.path.startsWith("/api/v1/claims") && answer.status === 200 ? { ...answer, body: { items: [], nextCursor: null } } : answer,
  })),
  onHttp({ name: "drain-is-ignored", rule: "REST-GATEWAYS-2", about: "A gateway that is drained keeps serving." }, () => ({
    answer: (request, answer) =>
      request.path.endsWith("/drain") && answer.status === 202
        ? { ...answer, body: { ...(answer.body as JsonObject), state: "serving" } }
        : answer,
  })),
];

/** Responds with an empty list instead of an error. */
function ignoringError(code: string) {
  return () => ({
    answer: ((_request, answer) =>
      (answer.body as JsonObject | null)?.["code"] === code
        ? { status: 200, headers: { ...answer.headers, "content-type": "application/json" }, body: { items: [], nextCursor: null } }
        : answer) satisfies MutantRun["answer"],
  });
}

/** Servers that violate the requirements for tenants and flags. */
export const TENANT_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "owners-list-tenants", rule: "REST-OPERATOR-1", about: "Owners can list the tenants." }, () => ({
    answer: (request, answer) =>
      request.method === "GET" && request.path === "/api/v1/tenants" ? ignoringError("FORBIDDEN")().answer(request, answer) : answer,
  })),
  onHttp(
    { name: "suspended-tenant-reads", rule: "REST-OPERATOR-2", about: "A suspended tenant can read." },
    ignoringError("TENANT_SUSPENDED"),
  ),
  onHttp(
    { name: "archived-tenant-reads", rule: "REST-OPERATOR-3", about: "An archived tenant can read." },
    ignoringError("TENANT_ARCHIVED"),
  ),
  onHttp({ name: "purge-without-name", rule: "REST-OPERATOR-4", about: "Purges a tenant whatever the name." }, () => ({
    request: (request) => (request.path.endsWith("/purge") ? { ...request, body: Buffer.from('{"name":"Acme"}') } : request),
  })),
  onServerFrame(
    { name: "flags-stay-off", rule: "REST-OPERATOR-5", about: "Reports no flag as on to connected clients." },
    (frame, wire) => {
      if (frame["type"] !== "flags_changed") return [frame];
      wire.close(1011);
      return [changed(frame, { flags: [] })];
    },
  ),
];
