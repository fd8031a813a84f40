import type { JsonObject } from "../../trace/format.ts";
import type { Mutant, PassedAnswer } from "../mutant.ts";
import { changed, JSON_TYPE, onAnswer, onBody, onRequest, onServerFrame } from "../tamper.ts";

/** Servers that violate the requirements for the list of gateways and for draining. */
export const GATEWAY_LIST_MUTANTS: readonly Mutant[] = [
  onAnswer({ name: "sessions-without-owner", rule: "REST-GATEWAYS-1", about: "Lists no claims." }, (request, answer) =>
    request.path.startsWith("/api/v1/claims") && answer.status === 200 ? { ...answer, body: { items: [], nextCursor: null } } : answer,
  ),
  onBody(
    { name: "drain-is-ignored", rule: "REST-GATEWAYS-2", about: "A gateway that is drained keeps serving." },
    /\/drain$/,
    (body) => changed(body, { state: "serving" }),
    202,
  ),
];

/** Responds with an empty list instead of an error. */
function ignoringError(answer: PassedAnswer, code: string): PassedAnswer {
  if ((answer.body as JsonObject | null)?.["code"] !== code) return answer;
  return { status: 200, headers: { ...answer.headers, ...JSON_TYPE }, body: { items: [], nextCursor: null } };
}

/** Servers that violate the requirements for tenants and flags. */
export const TENANT_MUTANTS: readonly Mutant[] = [
  onAnswer({ name: "owners-list-tenants", rule: "REST-OPERATOR-1", about: "Owners can list the tenants." }, (request, answer) =>
    request.method === "GET" && request.path === "/api/v1/tenants" ? ignoringError(answer, "FORBIDDEN") : answer,
  ),
  onAnswer({ name: "suspended-tenant-reads", rule: "REST-OPERATOR-2", about: "A suspended tenant can read." }, (_request, answer) =>
    ignoringError(answer, "TENANT_SUSPENDED"),
  ),
  onAnswer({ name: "archived-tenant-reads", rule: "REST-OPERATOR-3", about: "An archived tenant can read." }, (_request, answer) =>
    ignoringError(answer, "TENANT_ARCHIVED"),
  ),
  onRequest({ name: "purge-without-name", rule: "REST-OPERATOR-4", about: "Purges a tenant whatever the name." }, (request) =>
    request.path.endsWith("/purge") ? { ...request, body: Buffer.from('{"name":"Acme"}') } : request,
  ),
  onServerFrame(
    { name: "flags-stay-off", rule: "REST-OPERATOR-5", about: "Reports no flag as on to connected clients." },
    (frame, wire) => {
      if (frame["type"] !== "flags_changed") return [frame];
      wire.close(1011);
      return [changed(frame, { flags: [] })];
    },
  ),
];
