import { expect, test } from "vitest";
import { type EndpointError, endpointLimit } from "./endpoint-limit.ts";

const NOW = Date.parse("2030-01-02T10:00:00Z");
const gemini = (quotaId: string) =>
  JSON.stringify({
    error: { message: "You exceeded your current quota.", details: [{ violations: [{ quotaId }] }, { retryDelay: "1.5s" }] },
  });
const later = "Wed, 02 Jan 2030 10:02:00 GMT";

test.each<[Partial<EndpointError>, string | null, number | null]>([
  [{ status: 429 }, "rate_limited", null],
  [{ status: 429, headers: { "retry-after": "90" } }, "rate_limited", 90_000],
  [{ status: 429, headers: { "retry-after": "2", "retry-after-ms": "1200.5" } }, "rate_limited", 1201],
  [{ status: 429, headers: { "retry-after": "soon" } }, "rate_limited", null],
  [{ status: 429, body: gemini("RequestsPerMinute") }, "rate_limited", 1500],
  [{ status: 429, body: gemini("RequestsPerDayPerProject") }, "exhausted", 1500],
  [{ status: 429, body: '{"error":{"code":"insufficient_quota"}}' }, "exhausted", null],
  [{ status: 429, body: "Your 1-week quota has been exhausted." }, "exhausted", null],
  [{ status: 429, body: "Resource has been exhausted (e.g. check quota)." }, "rate_limited", null],
  [{ status: 429, body: "Request too large for m on tokens per min" }, "exhausted", null],
  [{ status: 503, headers: { "retry-after": later } }, "overloaded", 120_000],
  [{ status: 503, headers: { "retry-after": later, date: "Wed, 02 Jan 2030 10:01:00 GMT" } }, "overloaded", 60_000],
  [{ status: 529 }, "overloaded", null],
  [{ status: 502, headers: { "retry-after": "5" } }, "overloaded", 5000],
  [{ body: '{"type":"overloaded_error"}' }, "overloaded", null],
  [{ body: '{"code":"rate_limit_exceeded"}' }, "rate_limited", null],
  [{ status: 500 }, null, null],
  [{ status: 400, body: "overloaded" }, null, null],
])("%j is %s with a delay of %s ms", (error, reason, delayMs) => {
  expect(endpointLimit({ status: undefined, headers: {}, body: "", ...error }, NOW)).toEqual(reason && { reason, delayMs });
});
