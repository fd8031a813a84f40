import type { Json, JsonObject } from "../../trace/format.ts";
import type { Mutant, PassedAnswer, PassedRequest } from "../mutant.ts";
import { changed, onBody, onHttp, onRequest, replacedInBody } from "../tamper.ts";

/** Servers that violate the requirements for webhooks. */
export const WEBHOOK_MUTANTS: readonly Mutant[] = [
  onBody(
    { name: "webhook-shows-its-secret", rule: "REST-WEBHOOK-1", about: "Everybody who reads a webhook gets its secret." },
    / \/api\/v1\/webhooks\/[^/]+$/,
    (body) => changed(body, { secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw" }),
  ),
  onRequest({ name: "webhook-inside", rule: "REST-WEBHOOK-2", about: "Accepts private addresses." }, (request) =>
    request.path === "/api/v1/webhooks" ? replacedInBody(request, "http://127.0.0.1/", "https://hooks.invalid/") : request,
  ),
  onBody({ name: "webhook-forgets-attempts", rule: "REST-WEBHOOK-3", about: "Records only the last attempt." }, /\/redeliver$/, (body) =>
    changed(body, { attempts: (body["attempts"] as JsonObject[]).slice(-1) }),
  ),
];

/** Changes the entries of the journal and the audit. */
function changedEntries(change: (entry: JsonObject) => JsonObject) {
  return () => ({
    answer(request: PassedRequest, answer: PassedAnswer): PassedAnswer {
      const items = (answer.body as { items?: Json } | null)?.items;
      if (!/^\/api\/v1\/(journal|audit)/.test(request.path) || !Array.isArray(items)) return answer;
      return { ...answer, body: changed(answer.body as JsonObject, { items: items.map((entry) => change(entry as JsonObject)) }) };
    },
  });
}

/** Servers that violate the requirements for the journal. */
export const JOURNAL_MUTANTS: readonly Mutant[] = [
  onHttp(
    { name: "journal-without-requests", rule: "REST-JOURNAL-1", about: "Entries lack the ID of their request." },
    changedEntries((entry) => changed(entry, { correlationid: undefined })),
  ),
  onHttp(
    { name: "journal-with-gaps", rule: "REST-JOURNAL-2", about: "Only every second number is used." },
    changedEntries((entry) => changed(entry, { sequence: Number(entry["sequence"]) * 2 })),
  ),
  onHttp(
    { name: "journal-shows-addresses", rule: "REST-JOURNAL-3", about: "Every member sees the addresses of the others." },
    changedEntries((entry) => changed(entry, { address: "203.0.113.7" })),
  ),
  onRequest(
    { name: "journal-stream-from-the-start", rule: "REST-JOURNAL-4", about: "Every stream begins with the oldest entry." },
    (request) =>
      request.headers["last-event-id"] === undefined ? request : { ...request, headers: { ...request.headers, "last-event-id": "0" } },
  ),
  onHttp(
    { name: "audit-without-differences", rule: "REST-JOURNAL-5", about: "Entries have no JSON Patch." },
    changedEntries((entry) => changed(entry, { diff: undefined })),
  ),
];
