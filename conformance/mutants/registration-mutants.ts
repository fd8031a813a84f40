import type { Mutant } from "./mutant.ts";
import { onHttp, replacedInBody } from "./tamper.ts";

/** Servers that violate the requirements for registering repositories. */
export const REGISTRATION_MUTANTS: readonly Mutant[] = [
  onHttp({ name: "repository-with-password", rule: "REST-REPOSITORY-1", about: "Accepts a URL with a password." }, () => ({
    request: (request) => replacedInBody(request, /(?<=https:\/\/)[^/"@]+@/, ""),
  })),
  onHttp({ name: "repository-stays", rule: "REST-REPOSITORY-3", about: "Ignores a new location." }, () => ({
    request: (request) => (request.method === "PATCH" ? replacedInBody(request, /"location":"[^"]*"/, "") : request),
  })),
];
