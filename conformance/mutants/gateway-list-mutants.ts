import type { JsonObject } from "../trace/format.ts";
import type { Mutant } from "./mutant.ts";
import { onHttp } from "./tamper.ts";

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
