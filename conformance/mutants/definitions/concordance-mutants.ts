import { ERROR_CODES } from "../../../generated/concordance/error-codes.ts";
import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { jsonOrText } from "../../wire/body.ts";
import type { FrameHandlers, Mutant, PassedRequest } from "../mutant.ts";
import {
  changed,
  confusingIdentities,
  ignoringParameter,
  JSON_TYPE,
  onAnswer,
  onClientFrame,
  onHttp,
  onRequest,
  onServerFrame,
  onSocket,
  withoutHeader,
  withoutParameter,
} from "../tamper.ts";

/** `*` or a list of entity tags. */
const CONDITION = /^(\*|(W\/)?"[^"]*"(\s*,\s*(W\/)?"[^"]*")*)$/;

/** Changes the JSON body of a request. */
function withBody(request: PassedRequest, change: (body: JsonObject) => JsonObject): PassedRequest {
  const body = jsonOrText(request.body);
  return isObject(body) ? { ...request, body: Buffer.from(JSON.stringify(change(body))) } : request;
}

/** Drops or repeats changes sent to subscribers. `count` numbers them from 1. */
function watched(tamper: (frame: JsonObject, count: number) => JsonObject | readonly JsonObject[] | null): FrameHandlers {
  let count = 0;
  return {
    toClient(frame) {
      if (frame["method"] !== "watch/change") return frame;
      count += 1;
      return tamper(frame, count);
    },
  };
}

/** Concordance servers that each violate a requirement. */
export const CONCORDANCE_MUTANTS: readonly Mutant[] = [
  onRequest({ name: "cas-ignored", rule: "CC-CAS-1", about: "`cas` is ignored." }, (request) =>
    withBody(request, ({ cas: _cas, ...body }) => body),
  ),
  onRequest({ name: "store-if-match-ignored", rule: "CC-CONDITION-1", about: "Writes despite an outdated `If-Match`." }, (request) =>
    withoutHeader(request, "if-match"),
  ),
  onRequest({ name: "store-overwrites", rule: "CC-CONDITION-2", about: "Overwrites an entry despite `If-None-Match: *`." }, (request) =>
    request.method === "GET" ? request : withoutHeader(request, "if-none-match"),
  ),
  onRequest({ name: "store-sends-again", rule: "CC-CONDITION-3", about: "Sends an entry that the client has already." }, (request) =>
    request.method === "GET" ? withoutHeader(request, "if-none-match") : request,
  ),
  onRequest({ name: "store-writes-despite-cas", rule: "CC-CONDITION-4", about: "Ignores `cas` in the query of a PUT." }, (request) =>
    request.method === "PUT" ? withoutParameter(request, "cas") : request,
  ),
  onRequest({ name: "store-reads-despite-cas", rule: "CC-CONDITION-4", about: "Ignores `cas` in the query of a GET." }, (request) =>
    request.method === "GET" ? withoutParameter(request, "cas") : request,
  ),
  onRequest(
    { name: "store-skips-malformed-conditions", rule: "CC-CONDITION-5", about: "Ignores conditions that are not entity tags." },
    (request) =>
      ["if-match", "if-none-match"]
        .filter((name) => !CONDITION.test(request.headers[name] ?? "*"))
        .reduce((passed, name) => withoutHeader(passed, name), request),
  ),
  onHttp({ name: "version-begins-again", rule: "CC-VERSION-1", about: "The version of a key restarts at 1 after a deletion." }, () => {
    const deleted = new Set<string>();
    return {
      answer(request, answer) {
        if (request.method === "DELETE") deleted.add(request.path);
        if (request.method !== "PUT" || !deleted.has(request.path) || !isObject(answer.body)) return answer;
        return { ...answer, body: { ...answer.body, version: 1 } };
      },
    };
  }),
  onHttp({ name: "revision-stays", rule: "CC-REVISION-1", about: "Every write returns the revision of the first one." }, () => {
    let first: number | null = null;
    return {
      answer(_request, answer) {
        if (!isObject(answer.body) || typeof answer.body["revision"] !== "number") return answer;
        first ??= answer.body["revision"];
        return { ...answer, body: { ...answer.body, revision: first } };
      },
    };
  }),
  onHttp({ name: "expiry-ignored-by-store", rule: "CC-EXPIRY-1", about: "Entries do not expire." }, () => ({
    request: (request) => withBody(request, ({ ttlMs: _ttlMs, expiresAt: _expiresAt, ...body }) => body),
    answer: (_request, answer) => answer,
  })),
  onAnswer(
    { name: "prefix-by-text", rule: "CC-NAMESPACE-1", about: "A namespace includes others whose names begin with the same text." },
    (request, answer) => {
      if (!request.path.startsWith("/api/v1/changes") || !isObject(answer.body) || !Array.isArray(answer.body["changes"])) return answer;
      const [first] = answer.body["changes"];
      if (!isObject(first)) return answer;
      const foreign = { ...first, namespace: `${String(first["namespace"]).split("/")[0]}2/settings` };
      return { ...answer, body: { ...answer.body, changes: [...answer.body["changes"], foreign] } };
    },
  ),
  onRequest({ name: "delete-wants-body", rule: "CC-HTTP-1", about: "Rejects a DELETE with a JSON content type and no body." }, (request) =>
    request.method === "DELETE" && request.headers["content-type"] !== undefined && request.body.byteLength === 0
      ? { status: 400, headers: JSON_TYPE, body: { error: { code: "INVALID_JSON", message: "No body." } } }
      : request,
  ),
  onRequest(
    { name: "other-upgrades-not-found", rule: "CC-HTTP-2", about: "Does not find what a client with HTTP/2 asks for." },
    (request) =>
      request.headers["http2-settings"] === undefined
        ? request
        : {
            status: 404,
            headers: JSON_TYPE,
            body: { error: { code: "NOT_FOUND", message: "No such path." } },
          },
  ),
  onRequest({ name: "delete-keeps", rule: "CC-REST-1", about: "Does not delete entries." }, (request) =>
    request.method === "DELETE" ? { status: 200, headers: JSON_TYPE, body: { deleted: true, version: 2, revision: 1_000_000 } } : request,
  ),
  onRequest({ name: "list-prefix-ignored", rule: "CC-REST-2", about: "Listing entries ignores `prefix`." }, (request) =>
    withoutParameter(request, "prefix"),
  ),
  onRequest({ name: "batch-checks-nothing", rule: "CC-REST-3", about: "A batch ignores its checks." }, (request) =>
    request.path === "/api/v1/batch"
      ? withBody(request, (body) => ({
          ...body,
          operations: Array.isArray(body["operations"])
            ? body["operations"].flatMap((one) => {
                if (!isObject(one) || one["op"] === "check") return [];
                const { cas: _cas, ...rest } = one;
                return [rest];
              })
            : [],
        }))
      : request,
  ),
  onAnswer({ name: "changes-lose-one", rule: "CC-REST-4", about: "The list of changes omits the last one." }, (request, answer) =>
    request.path.startsWith("/api/v1/changes") && isObject(answer.body) && Array.isArray(answer.body["changes"])
      ? { ...answer, body: { ...answer.body, changes: answer.body["changes"].slice(0, -1) } }
      : answer,
  ),
  confusingIdentities({ name: "any-key", rule: "CC-AUTH-1", about: "Accepts an unknown key." }, { unknown: "full" }),
  confusingIdentities({ name: "agents-write", rule: "CC-AUTH-2", about: "The agent key can write." }, { agent: "full" }),
  onAnswer(
    { name: "missing-other-status", rule: "CC-ERROR-1", about: "Reading a missing entry returns the wrong status." },
    (_request, answer) => (answer.status === 404 ? { ...answer, status: 410 } : answer),
  ),
  ignoringParameter({ name: "stream-cas-ignored", rule: "CC-CAS-1", about: "`kv/set` ignores `cas`." }, "kv/set", "cas"),
  onServerFrame(
    { name: "stream-other-number", rule: "CC-STREAM-2", about: "An unknown method fails with the error number of invalid parameters." },
    (frame) =>
      isObject(frame["error"]) && frame["error"]["code"] === ERROR_CODES.METHOD_NOT_FOUND.rpcCode
        ? changed(frame, { error: { ...frame["error"], code: ERROR_CODES.INVALID_REQUEST.rpcCode } })
        : frame,
  ),
  onServerFrame({ name: "stream-id-lost", rule: "CC-STREAM-3", about: "A response does not have the id of its call." }, (frame) =>
    frame["id"] === undefined || frame["id"] === null ? frame : changed(frame, { id: "other" }),
  ),
  onSocket({ name: "watch-loses-one", rule: "CC-WATCH-1", about: "A subscriber misses one change." }, () =>
    watched((frame, count) => (count === 2 ? null : frame)),
  ),
  onSocket({ name: "watch-tells-twice", rule: "CC-WATCH-1", about: "A subscriber receives a change twice." }, () =>
    watched((frame, count) => (count === 2 ? [frame, frame] : frame)),
  ),
  ignoringParameter(
    { name: "watch-forgets-missed", rule: "CC-WATCH-2", about: "`sinceRevision` is ignored." },
    "watch/subscribe",
    "sinceRevision",
  ),
  ignoringParameter(
    { name: "watch-takes-any-cursor", rule: "CC-CURSOR-1", about: "Accepts a revision of another cluster." },
    "watch/subscribe",
    "clusterId",
  ),
  ignoringParameter(
    { name: "lists-all-namespaces", rule: "CC-NAMESPACES-1", about: "Lists namespaces outside of the given one." },
    "kv/namespaces",
    "namespace",
  ),
  onServerFrame({ name: "no-progress", rule: "CC-WATCH-4", about: "An idle subscriber receives no progress." }, (frame) =>
    frame["method"] === "watch/progress" ? null : frame,
  ),
  onClientFrame({ name: "unsubscribe-stays", rule: "CC-WATCH-5", about: "Sends changes after `watch/unsubscribe`." }, (frame, wire) => {
    if (frame["method"] !== "watch/unsubscribe") return frame;
    wire.answer({ jsonrpc: "2.0", id: frame["id"] ?? null, result: { unsubscribed: true } });
    return null;
  }),
  onRequest(
    { name: "follower-answers-itself", rule: "CC-CLUSTER-2", about: "A follower forwards a request despite `forward=false`." },
    (request) => withoutParameter(request, "forward"),
  ),
  onAnswer(
    { name: "ready-without-leader", rule: "CC-HEALTH-1", about: "A node without a leader reports that it is ready." },
    (request, answer) => (request.path === "/api/v1/ready" ? { ...answer, status: 200, body: { ok: true } } : answer),
  ),
  onAnswer(
    { name: "backup-without-leader", rule: "CC-SNAPSHOT-2", about: "A node without a leader serves a backup." },
    ({ path }, answer) =>
      path === "/api/v1/snapshot" && answer.status === 503
        ? { status: 200, headers: { "content-type": "application/vnd.sqlite3" }, body: "SQLite format 3\0" }
        : answer,
  ),
].map((mutant): Mutant => ({ ...mutant, service: "concordance" }));
