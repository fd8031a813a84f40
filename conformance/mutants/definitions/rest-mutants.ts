import { isObject } from "../../trace/match.ts";
import type { Mutant } from "../mutant.ts";
import {
  changed,
  confusingIdentities,
  onAnswer,
  onBody,
  onHttp,
  onRequest,
  replacedInBody,
  withError,
  withoutHeader,
  withoutParameter,
} from "../tamper.ts";

/** Servers that violate the requirements of the REST API. */
export const REST_MUTANTS: readonly Mutant[] = [
  onAnswer({ name: "errors-as-json", rule: "REST-ERROR-1", about: "Errors have the media type application/json." }, (_request, answer) =>
    answer.headers["content-type"]?.startsWith("application/problem+json")
      ? { ...answer, headers: { ...answer.headers, "content-type": "application/json" } }
      : answer,
  ),
  onAnswer({ name: "stack-in-problem", rule: "REST-ERROR-1", about: "An error contains a stack trace." }, (_request, answer) =>
    isObject(answer.body) && answer.headers["content-type"]?.startsWith("application/problem+json")
      ? { ...answer, body: { ...answer.body, detail: "Error: no\n    at handle (/srv/app/server/main.ts:12:3)" } }
      : answer,
  ),
  onBody(
    { name: "item-without-status", rule: "REST-SHAPE-1", about: "A session lacks its status." },
    / \/api\/v1\/sessions\/[^/]+$/,
    (body) => changed(body, { status: undefined }),
  ),
  onRequest({ name: "other-name-stored", rule: "REST-FLOW-1", about: "Renames an API key to another name." }, (request) =>
    replacedInBody(request, /"Nightly"/, '"Monthly"'),
  ),
  onRequest({ name: "integers-rounded", rule: "REST-INTEGERS-1", about: "Rounds 64-bit integers." }, (request) =>
    replacedInBody(request, /(?<="messageId":\d{17})\d\d/, "00"),
  ),
  onAnswer({ name: "resumes-without-pause", rule: "REST-PAUSE-1", about: "Resumes a session that is not paused." }, (request, answer) =>
    request.path.endsWith("/pause/resume") ? { status: 204, headers: {}, body: null } : answer,
  ),
  onRequest({ name: "limit-choice-lost", rule: "REST-PAUSE-2", about: "Forgets the choice for a usage limit." }, (request) =>
    replacedInBody(request, /(?<="action":")ask/, "wait"),
  ),
  onAnswer({ name: "unknown-path-is-empty", rule: "REST-ERROR-2", about: "An unknown path returns an empty body." }, (_request, answer) =>
    answer.status === 404 ? { ...answer, headers: {}, body: null } : answer,
  ),
  onAnswer({ name: "no-www-authenticate", rule: "REST-AUTH-1", about: "A 401 response lacks `WWW-Authenticate`." }, (_request, answer) =>
    withoutHeader(answer, "www-authenticate"),
  ),
  confusingIdentities({ name: "viewer-writes-by-rest", rule: "REST-ROLE-1", about: "Does not check permissions." }, { viewer: "owner" }),
  confusingIdentities(
    { name: "foreign-served-by-rest", rule: "REST-TENANT-1", about: "Returns resources of another tenant." },
    { stranger: "owner" },
  ),
  onRequest({ name: "pages-begin-again", rule: "REST-PAGE-1", about: "Always returns the first page." }, (request) =>
    withoutParameter(request, "cursor"),
  ),
  onRequest({ name: "idempotency-ignored", rule: "REST-IDEMPOTENCY-1", about: "Ignores `Idempotency-Key`." }, (request) =>
    withoutHeader(request, "idempotency-key"),
  ),
  onRequest(
    { name: "idempotency-any-body", rule: "REST-IDEMPOTENCY-2", about: "Accepts the same idempotency key for a different body." },
    (request) => {
      const key = request.headers["idempotency-key"];
      if (key === undefined) return request;
      return {
        ...request,
        headers: { ...request.headers, "idempotency-key": `${key}-${request.body.byteLength}-${request.body.at(-3) ?? 0}` },
      };
    },
  ),
  onRequest({ name: "if-match-ignored", rule: "REST-ETAG-1", about: "Ignores `If-Match`." }, (request) =>
    withoutHeader(request, "if-match"),
  ),
  onRequest({ name: "request-id-lost", rule: "REST-REQUEST-ID-1", about: "`X-Request-Id` is not echoed." }, (request) =>
    withoutHeader(request, "x-request-id"),
  ),
  onAnswer({ name: "no-retry-after", rule: "REST-RETRY-1", about: "429 and 503 responses lack `Retry-After`." }, (_request, answer) =>
    withoutHeader(answer, "retry-after"),
  ),
  onRequest({ name: "last-event-id-ignored", rule: "REST-SSE-1", about: "An event stream ignores `Last-Event-ID`." }, (request) =>
    withoutHeader(request, "last-event-id"),
  ),
  onHttp({ name: "stream-of-other-shape", rule: "REST-SHAPE-1", about: "The events of a stream have their time as a string." }, () => ({
    event: (block) => block.replace(/"ts":(\d+)/, '"ts":"$1"'),
  })),
  onHttp({ name: "stream-loses-one", rule: "REST-SSE-1", about: "An event stream omits an event." }, () => {
    let events = 0;
    return {
      event(block) {
        if (!block.includes("data:")) return block;
        events += 1;
        return events === 3 ? null : block;
      },
    };
  }),
  onAnswer(
    { name: "large-body-other-code", rule: "REST-BODY-1", about: "A body above the size limit fails with the wrong code." },
    (_request, answer) =>
      isObject(answer.body) && answer.body["code"] === "MESSAGE_TOO_LARGE" ? withError(answer, 400, "INVALID_MESSAGE") : answer,
  ),
  onRequest({ name: "null-is-kept", rule: "REST-ME-2", about: "Setting a preference to null does not remove it." }, (request) => {
    if (request.method !== "PATCH" || !request.path.startsWith("/api/v1/me/preferences")) return request;
    const { preferences, ...rest } = JSON.parse(String(request.body)) as Record<string, Record<string, unknown>>;
    const kept = Object.fromEntries(Object.entries(preferences ?? {}).filter(([, value]) => value !== null));
    return { ...request, body: Buffer.from(JSON.stringify({ ...rest, preferences: kept })) };
  }),
  onRequest({ name: "fixed-field-ignored", rule: "REST-PATCH-1", about: "Ignores `archived` in a patch." }, (request) =>
    request.method === "PATCH" ? replacedInBody(request, ',"archived":true', "") : request,
  ),
  onRequest({ name: "unknown-field-ignored", rule: "REST-FIELD-2", about: "Ignores a misspelt field." }, (request) =>
    replacedInBody(request, ',"agent_type":"echo"', ""),
  ),
  onRequest({ name: "read-resource-rejected", rule: "REST-FIELD-3", about: "Treats `createdBy` as an unknown field." }, (request) =>
    replacedInBody(request, '"createdBy":', '"creator":'),
  ),
  onRequest({ name: "time-offset-ignored", rule: "REST-TIME-1", about: "Reads every time as UTC." }, (request) =>
    replacedInBody(request, '+01:00"', 'Z"'),
  ),
  onAnswer({ name: "no-allow", rule: "REST-ERROR-3", about: "A 405 response lacks `Allow`." }, (_request, answer) =>
    withoutHeader(answer, "allow"),
  ),
];

/** Servers that violate the requirements for AG-UI and for the MCP endpoint. */
export const FRONT_END_MUTANTS: readonly Mutant[] = [
  onRequest({ name: "ag-ui-approval-rejects", rule: "REST-AGUI-1", about: "Rejects a request that the user has approved." }, (request) =>
    request.path.endsWith("/ag-ui") ? replacedInBody(request, '"approved":true', '"approved":false') : request,
  ),
  onHttp({ name: "ag-ui-message-runs-again", rule: "REST-AGUI-2", about: "Runs a turn for a message that it already has." }, () => {
    let runs = 0;
    return { request: (request) => (request.path.endsWith("/ag-ui") ? replacedInBody(request, '"m1"', `"m${++runs}"`) : request) };
  }),
  onRequest({ name: "ag-ui-threads-merged", rule: "REST-AGUI-3", about: "Gives two threads the same session." }, (request) =>
    request.path.includes("/ag-ui") ? replacedInBody(request, '"other-', '"thread-') : request,
  ),
  onRequest({ name: "ag-ui-edit-reverted", rule: "REST-AGUI-4", about: "Keeps the former text of an edited message." }, (request) =>
    request.path.includes("/ag-ui") ? replacedInBody(request, "say Edited", "say Hello") : request,
  ),
  onRequest({ name: "tool-argument-dropped", rule: "REST-TOOL-1", about: "Ignores an argument of a tool." }, (request) =>
    request.path === "/api/v1/mcp" ? replacedInBody(request, ',"name":"By a tool"', "") : request,
  ),
  onAnswer(
    { name: "tool-result-cut-silently", rule: "REST-TOOL-3", about: "Does not list the values that it has shortened." },
    ({ path }, answer) =>
      path === "/api/v1/mcp" ? { ...answer, body: JSON.stringify(answer.body).replace('"truncated":', '"other":') } : answer,
  ),
  onAnswer(
    { name: "mcp-sign-in-unnamed", rule: "REST-TOOL-4", about: "Does not name the metadata of the sign-in." },
    (_request, answer) => ({ ...answer, headers: { ...answer.headers, "www-authenticate": "Bearer" } }),
  ),
  onAnswer({ name: "tool-error-unmarked", rule: "REST-TOOL-2", about: "Reports a rejected tool call as a success." }, ({ path }, answer) =>
    path === "/api/v1/mcp" ? { ...answer, body: JSON.stringify(answer.body).replace('"isError":true', '"isError":false') } : answer,
  ),
];
