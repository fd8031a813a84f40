import { isObject } from "../../trace/match.ts";
import type { Mutant, PassedAnswer } from "../mutant.ts";
import { onAnswer, onHttp, onRequest, replacedInBody } from "../tamper.ts";

/** Servers that violate the requirements for comparisons and reviews. */
export const COMPARISON_MUTANTS: readonly Mutant[] = [
  onRequest(
    { name: "attempt-with-another-agent", rule: "REST-COMPARISON-1", about: "Replaces the unknown agent of an attempt." },
    (request) => (request.path.endsWith("/comparisons") ? replacedInBody(request, "no-such-agent", "echo") : request),
  ),
  onRequest({ name: "attempts-with-one-agent", rule: "REST-COMPARISON-2", about: "Runs every attempt with the same agent." }, (request) =>
    request.path.endsWith("/comparisons") ? replacedInBody(request, '"echo"', '"scripted"') : request,
  ),
  onRequest(
    { name: "keep-only-stops", rule: "REST-COMPARISON-3", about: "Stops a comparison instead of keeping an attempt." },
    (request) => ({ ...request, path: request.path.replace(/(?<=\/comparisons\/[^/]+\/)keep$/, "stop") }),
  ),
  onRequest(
    { name: "comparison-ignores-stop", rule: "REST-COMPARISON-4", about: "Answers a stop, and lets the attempts continue." },
    (request) =>
      /\/comparisons\/[^/]+\/stop$/.test(request.path) ? { ...request, method: "GET", path: request.path.replace(/\/stop$/, "") } : request,
  ),
  onAnswer(
    { name: "unproven-failures", rule: "REST-COMPARISON-5", about: "Reports a failure for an attempt that has none." },
    (_request, answer) => ({
      ...answer,
      body: JSON.parse(JSON.stringify(answer.body).replaceAll('"provenFailures":[]', '"provenFailures":["base"]')),
    }),
  ),
  onRequest({ name: "review-with-another-agent", rule: "REST-REVIEW-1", about: "Replaces the unknown agent of a review." }, (request) =>
    request.path.endsWith("/reviews") ? replacedInBody(request, "no-such-agent", "echo") : request,
  ),
  onAnswer(
    { name: "author-reviews-itself", rule: "REST-REVIEW-2", about: "Names the author's session as that of the reviewer." },
    (_request, answer) =>
      isObject(answer.body) && "reviewerSessionId" in answer.body
        ? { ...answer, body: { ...answer.body, reviewerSessionId: answer.body["sessionId"] ?? null } }
        : answer,
  ),
  onHttp({ name: "attempts-stay-readable", rule: "REST-PRIVATE-2", about: "Lets those who have read an attempt continue to." }, () => {
    const read = new Map<string, PassedAnswer>();
    return {
      answer({ method, path }, answer) {
        if (method !== "GET") return answer;
        if (isObject(answer.body) && "attemptOf" in answer.body) read.set(path, answer);
        return read.get(path) ?? answer;
      },
    };
  }),
  onRequest(
    { name: "attempt-shared-alone", rule: "REST-PRIVATE-3", about: "Reports an invitation to an attempt of a hidden session." },
    (request) =>
      request.method === "PUT" && /\/sessions\/[^/]+\/members\//.test(request.path)
        ? { ...request, method: "GET", path: request.path.replace(/\/members\/.*/, "") }
        : request,
  ),
];
