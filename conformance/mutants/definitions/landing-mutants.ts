import { isObject } from "../../trace/match.ts";
import type { Mutant } from "../mutant.ts";
import { onAnswer, onRequest, replacedInBody, withError } from "../tamper.ts";

/** Servers that violate the requirements for landings and the test runs of sessions. */
export const LANDING_MUTANTS: readonly Mutant[] = [
  onAnswer(
    { name: "landing-wrong-error", rule: "REST-LANDING-1", about: "Reports a conflict for a missing repository." },
    ({ path }, answer) => (path.endsWith("/landings") && answer.status === 409 ? withError(answer, 409, "CONFLICT") : answer),
  ),
  onRequest({ name: "lands-untested", rule: "REST-LANDING-2", about: "Runs no tests before it merges." }, (request) =>
    request.path.endsWith("/repositories") ? replacedInBody(request, "sh tests/value.sh", "true") : request,
  ),
  onRequest({ name: "landing-ignores-stop", rule: "REST-LANDING-3", about: "Answers a stop, and leaves the landing held." }, (request) =>
    /\/landings\/[^/]+\/stop$/.test(request.path) ? { ...request, method: "GET", path: request.path.replace(/\/stop$/, "") } : request,
  ),
  onAnswer({ name: "landed-elsewhere", rule: "REST-LANDING-4", about: "Reports a commit that the base lacks." }, (_request, answer) =>
    isObject(answer.body) && answer.body["state"] === "landed" ? { ...answer, body: { ...answer.body, commit: "1".repeat(40) } } : answer,
  ),
  onRequest({ name: "landing-ignores-retry", rule: "REST-LANDING-5", about: "Answers a retry of a held landing." }, (request) =>
    /\/landings\/[^/]+\/retry$/.test(request.path) ? { ...request, method: "GET", path: request.path.replace(/\/retry$/, "") } : request,
  ),
  onAnswer({ name: "tests-never-outdated", rule: "REST-TESTS-1", about: "Reports an old test run as current." }, ({ path }, answer) =>
    path.endsWith("/tests") && isObject(answer.body) ? { ...answer, body: { ...answer.body, isOutdated: false } } : answer,
  ),
];
