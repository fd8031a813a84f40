import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { type Connection, callForResult, rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import { nested } from "../../trace/expand.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { allChanges, allEntries, callAll, numberedWrites, openStream } from "./calls.ts";

const RULE = "CC-LIMIT-1";
/** Size of the quotes around a text in JSON. */
const QUOTES = 2;

/** Returns a text with this number of UTF-8 bytes. It ends with a two-byte character if it is long enough. */
function bytes(count: number): string {
  return count < 2 ? "x".repeat(count) : `${"x".repeat(count - 2)}é`;
}

/** Sends the same write over `/stream` and REST, and checks that both return this error code, or null for success. */
async function writes(
  context: CheckContext,
  connection: Connection,
  entry: { namespace: string; key: string } & JsonObject,
  code: string | null,
) {
  const answer = await connection.callMethod("kv/set", entry, RULE);
  verifyEqual(rpcErrorCode(answer), code, RULE, "Wrong result of the write over /stream.");
  const { namespace, key, ...body } = entry;
  const path = `/api/v1/kv/${encodeURIComponent(namespace)}/${encodeURIComponent(key)}`;
  const response = await context.request({ service: "concordance", method: "PUT", path, body });
  const received = isObject(response.body) && isObject(response.body["error"]) ? response.body["error"]["code"] : null;
  verifyEqual(received, code, RULE, "Wrong result of the write over REST.");
}

/** Returns operations with a total JSON size of exactly `total` bytes, none of them with a value above the limit. */
function operationsOf(namespace: string, total: number, valueBytes: number): JsonObject[] {
  const count = Math.ceil(total / valueBytes) + 1;
  const bare = Array.from({ length: count }, (_, at): JsonObject => ({ op: "set", namespace, key: String(at), value: "" }));
  const rest = total - Buffer.byteLength(JSON.stringify(bare));
  const share = Math.floor(rest / count);
  return bare.map((one, at) => ({ ...one, value: "x".repeat(at === 0 ? rest - share * (count - 1) : share) }));
}

/** Checks that all sizes are accepted at their limit and rejected one above it. */
export const LIMIT_CHECKS: Check[] = [
  {
    id: "concordance/limits/names",
    covers: [RULE],
    about: "Namespace, key, prefix and actor are accepted at their limit, in the units of the spec, and rejected one above it.",
    needs: {},
    async run(context) {
      const connection = await openStream(context, RULE);
      const tenant = String(context.servers.names["tenant"]);
      const long = `${tenant}/${"x".repeat(context.limit("namespaceBytes") - tenant.length - 1)}`;
      await writes(context, connection, { namespace: long, key: "k", value: 1 }, null);
      await writes(context, connection, { namespace: `${long}x`, key: "k", value: 1 }, "INVALID_REQUEST");
      await writes(context, connection, { namespace: tenant, key: bytes(context.limit("keyBytes")), value: 1 }, null);
      await writes(context, connection, { namespace: tenant, key: bytes(context.limit("keyBytes") + 1), value: 1 }, "INVALID_REQUEST");
      await writes(context, connection, { namespace: tenant, key: "", value: 1 }, "INVALID_REQUEST").catch((error: unknown) => {
        // Over REST, an empty key yields the path of the namespace, which does not support PUT.
        if (!String(error).includes("REST")) throw error;
      });
      const actor = "é".repeat(context.limit("actorLength"));
      await writes(context, connection, { namespace: tenant, key: "k", value: 1, actor }, null);
      await writes(context, connection, { namespace: tenant, key: "k", value: 1, actor: `${actor}é` }, "INVALID_REQUEST");
      const prefix = bytes(context.limit("keyBytes"));
      verifyMatch({ items: [{ key: prefix }] }, await callForResult(connection, "kv/list", { namespace: tenant, prefix }, RULE), RULE);
      const longer = await connection.callMethod("kv/list", { namespace: tenant, prefix: bytes(context.limit("keyBytes") + 1) }, RULE);
      verifyEqual(rpcErrorCode(longer), "INVALID_REQUEST", RULE, "Wrong result for a prefix above the limit.");
    },
  },
  {
    id: "concordance/limits/values",
    covers: [RULE],
    about: "The size of a value and the nesting of JSON are accepted at their limit and rejected above it.",
    needs: {},
    async run(context) {
      const connection = await openStream(context, RULE);
      const place = { namespace: String(context.servers.names["tenant"]), key: "k" };
      const value = bytes(context.limit("valueBytes") - QUOTES);
      await writes(context, connection, { ...place, value }, null);
      verifyMatch({ value, version: 2 }, await callForResult(connection, "kv/get", place, RULE), RULE);
      await writes(context, connection, { ...place, value: `x${value}` }, "TOO_LARGE");
      const operation = { op: "set", ...place, value: `x${value}` };
      const batch = await connection.callMethod("kv/batch", { operations: [operation] }, RULE);
      verifyEqual(rpcErrorCode(batch), "TOO_LARGE", RULE, "Wrong result for a batch with a value above the limit.");
      const levels = context.limit("jsonNesting");
      // The frame and its `params` are two levels, the body of a request is one.
      const deep = await connection.callMethod("kv/set", { ...place, value: nested(levels - 2) }, RULE);
      verifyEqual(rpcErrorCode(deep), null, RULE, "A frame with the maximum nesting was rejected.");
      connection.send({ jsonrpc: "2.0", id: "deeper", method: "kv/set", params: { ...place, value: nested(levels - 1) } });
      verifyMatch({ id: null, error: { data: { code: "INVALID_JSON" } } }, await connection.next(RULE), RULE);
      const path = `/api/v1/kv/${place.namespace}/${place.key}`;
      const put = (body: JsonObject) => context.request({ service: "concordance", method: "PUT", path, body });
      verifyMatch({ status: 200 }, await put({ value: nested(levels - 1) }), RULE);
      const rejected = await put({ value: nested(levels) });
      verifyMatch({ status: 400, body: { error: { code: "INVALID_JSON" } } }, rejected, RULE);
    },
  },
  {
    id: "concordance/limits/batches",
    covers: [RULE, "CC-REST-3"],
    about: "A batch is accepted with the maximum number of operations and bytes, and rejected with one more.",
    needs: {},
    async run(context) {
      const connection = await openStream(context, RULE);
      const tenant = String(context.servers.names["tenant"]);
      const apply = (operations: JsonObject[]) =>
        context.request({ service: "concordance", method: "POST", path: "/api/v1/batch", body: { operations } });
      const max = context.limit("batchOperations");
      const sets = (count: number) =>
        Array.from({ length: count }, (_, at): JsonObject => ({ op: "set", namespace: tenant, key: `few-${at}`, value: at }));
      verifyMatch({ results: { $size: max } }, await callForResult(connection, "kv/batch", { operations: sets(max) }, RULE), RULE);
      verifyMatch({ status: 200, body: { results: { $size: max } } }, await apply(sets(max)), RULE);
      const many = sets(max + 1);
      verifyEqual(
        rpcErrorCode(await connection.callMethod("kv/batch", { operations: many }, RULE)),
        "INVALID_REQUEST",
        RULE,
        "Wrong result for a batch with one operation too many.",
      );
      const tooMany = await apply(many);
      verifyMatch({ status: 400, body: { error: { code: "INVALID_REQUEST" } } }, tooMany, RULE);
      const [total, valueBytes] = [context.limit("batchBytes"), context.limit("valueBytes")];
      const full = operationsOf(tenant, total, valueBytes);
      verifyEqual(Buffer.byteLength(JSON.stringify(full)), total, RULE, "The check built a batch of the wrong size.");
      verifyEqual(
        rpcErrorCode(await connection.callMethod("kv/batch", { operations: full }, RULE)),
        null,
        RULE,
        "The largest allowed batch was rejected.",
      );
      verifyMatch({ status: 200 }, await apply(full), RULE);
      const larger = operationsOf(tenant, total + 1, valueBytes);
      verifyEqual(
        rpcErrorCode(await connection.callMethod("kv/batch", { operations: larger }, RULE)),
        "TOO_LARGE",
        RULE,
        "Wrong result for a batch that is one byte too large.",
      );
      verifyMatch({ status: 413, body: { error: { code: "TOO_LARGE" } } }, await apply(larger), RULE);
    },
  },
  {
    id: "concordance/limits/frames",
    covers: [RULE],
    about: "A frame and a body are accepted at their limit; a larger body fails with 413, a larger frame closes the connection with 1009.",
    needs: {},
    async run(context) {
      const tenant = String(context.servers.names["tenant"]);
      const max = context.limit("frameBytes");
      const filled = (bare: JsonObject, size: number) =>
        JSON.stringify({ ...bare, pad: "x".repeat(size - Buffer.byteLength(JSON.stringify({ ...bare, pad: "" }))) });
      const put = (size: number) =>
        context.request({
          service: "concordance",
          method: "PUT",
          path: `/api/v1/kv/${tenant}/k`,
          headers: { "content-type": "application/json" },
          text: filled({ value: 1 }, size),
        });
      verifyMatch({ status: 200 }, await put(max), RULE);
      verifyMatch({ status: 413, body: { error: { code: "TOO_LARGE" } } }, await put(max + 1), RULE);
      const connection = await openStream(context, RULE);
      const call = { jsonrpc: "2.0", id: 1, method: "kv/get", params: { namespace: tenant, key: "k" } };
      connection.sendText(filled(call, max), call);
      verifyMatch({ id: 1, result: { value: 1, version: 1 } }, await connection.next(RULE), RULE);
      connection.sendText(filled({ ...call, id: 2 }, max + 1), { ...call, id: 2 });
      verifyEqual((await connection.closed(RULE)).code, 1009, RULE, "Wrong close code.");
    },
  },
  {
    id: "concordance/limits/pages",
    covers: [RULE, "CC-REST-2", "CC-REST-4"],
    about: "Pages of entries and changes respect their limits, and together contain everything.",
    needs: {},
    async run(context) {
      const connection = await openStream(context, RULE);
      const tenant = String(context.servers.names["tenant"]);
      const max = context.limit("listLimit");
      await callAll(connection, numberedWrites(tenant, max + 1), RULE);
      const page = await callForResult(connection, "kv/list", { namespace: tenant }, RULE);
      verify(Array.isArray(page["items"]) && page["items"].length === max, RULE, "A page has the wrong number of entries.", page["items"]);
      const wanted = Array.from({ length: max + 1 }, (_, at) => at);
      const entries = await allEntries(context, tenant, RULE);
      verifyEqual(
        entries.map(({ value }) => value),
        wanted,
        "CC-REST-2",
        "The pages do not contain all entries in key order.",
      );
      const changes = await allChanges(context, tenant, 0, RULE);
      verifyEqual(
        changes.map(({ value }) => value),
        wanted,
        "CC-REST-4",
        "The pages do not contain all changes in order.",
      );
      const path = `/api/v1/changes?namespace=${tenant}&since=0`;
      const { body } = await context.request({ service: "concordance", method: "GET", path });
      verifyMatch({ changes: { $size: context.limit("changesLimit") } }, body, "CC-REST-4");
      const keys = (count: number): JsonObject[] => Array.from({ length: count }, () => ({ namespace: tenant, key: "none" }));
      const several = await callForResult(connection, "kv/mget", { keys: keys(context.limit("mgetKeys")) }, RULE);
      verifyMatch({ items: { $size: context.limit("mgetKeys"), $each: null } }, several, RULE);
      const tooMany = await connection.callMethod("kv/mget", { keys: keys(context.limit("mgetKeys") + 1) }, RULE);
      verifyEqual(rpcErrorCode(tooMany), "INVALID_REQUEST", RULE, "Wrong result for a read with one key too many.");
    },
  },
  {
    id: "concordance/limits/page-bytes",
    covers: [RULE, "CC-REST-2"],
    about: "A page with large values ends before its item limit, and a read without pages is rejected if it is too large.",
    needs: {},
    async run(context) {
      const connection = await openStream(context, RULE);
      const namespace = String(context.servers.names["tenant"]);
      const value = "x".repeat(context.limit("valueBytes") - QUOTES);
      const count = Math.ceil(context.limit("pageBytes") / context.limit("valueBytes")) + 2;
      const keys = Array.from({ length: count }, (_, at): { namespace: string; key: string } => ({ namespace, key: String(at) }));
      for (const place of keys) await callForResult(connection, "kv/set", { ...place, value }, RULE);
      const page = await callForResult(connection, "kv/list", { namespace }, RULE);
      verify(typeof page["nextCursor"] === "string", RULE, "A page exceeds the size limit.", (page["items"] as Json[]).length);
      const entries = await allEntries(context, namespace, "CC-REST-2");
      verifyEqual(
        entries.map(({ key }) => key),
        keys.map(({ key }) => key),
        "CC-REST-2",
        "The pages do not contain all entries.",
      );
      const changes = await allChanges(context, namespace, 0, "CC-REST-4");
      verifyEqual(changes.length, count, RULE, "The pages do not contain all changes.");
      const fitting = context.limit("pageBytes") / context.limit("valueBytes");
      const some = await connection.callMethod("kv/mget", { keys: keys.slice(0, fitting) }, RULE);
      verifyEqual(rpcErrorCode(some), null, RULE, "A read of the maximum size was rejected.");
      const all = await connection.callMethod("kv/mget", { keys }, RULE);
      verifyEqual(rpcErrorCode(all), "TOO_LARGE", RULE, "Wrong result for a read above the size limit.");
    },
  },
];
