import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { callForResult, rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { newSession, openAcp, textPrompt } from "./clients.ts";

const HTTP_IDLE_RULE = "ACP-HTTP-1";
/** Additional wait after a timeout, so that a busy gateway has noticed it. */
const HTTP_IDLE_SLACK_MS = 10_000;

/** Serializes a message to exactly `bytes` bytes, padded with spaces after the JSON. */
function filled(message: Json, bytes: number): string {
  const text = JSON.stringify(message);
  return text + " ".repeat(bytes - Buffer.byteLength(text));
}

/** Checks of size, rate and count limits on `/acp`. */
export const LIMIT_CHECKS: Check[] = [
  {
    id: "acp/limits/frame",
    covers: ["ACP-SIZE-1"],
    about: "A message of acpFrameBytes bytes is answered; one that is a byte larger closes the connection.",
    needs: {},
    async run(context) {
      const connection = await openAcp(context, "ACP-SIZE-1");
      const max = context.limit("acpFrameBytes");
      const call = (id: string) => ({ jsonrpc: "2.0", id, method: "session/list", params: {} });
      connection.sendText(filled(call("largest"), max), call("largest"));
      verifyMatch({ id: "largest", result: { sessions: [] } }, await connection.next("ACP-SIZE-1", 30_000), "ACP-SIZE-1");
      connection.sendText(filled(call("larger"), max + 1), call("larger"));
      verifyEqual((await connection.closed("ACP-SIZE-1", 30_000)).code, 1009, "ACP-SIZE-1", "Wrong close code.");
    },
  },
  {
    id: "acp/limits/body",
    covers: ["ACP-SIZE-1", "ACP-HTTP-1"],
    about: "Over HTTP a message of acpFrameBytes bytes is accepted; one that is a byte larger fails with 413.",
    needs: {},
    async run(context) {
      const max = context.limit("acpFrameBytes");
      const initialize = { jsonrpc: "2.0", id: 0, method: "initialize", params: { protocolVersion: 1 } };
      const post = (bytes: number) =>
        context.request({ method: "POST", path: "/acp", headers: { "content-type": "application/json" }, text: filled(initialize, bytes) });
      verifyMatch({ status: 200, body: { result: { protocolVersion: 1 } } }, await post(max), "ACP-SIZE-1");
      verifyMatch({ status: 413, body: { code: "MESSAGE_TOO_LARGE" } }, await post(max + 1), "ACP-SIZE-1");
    },
  },
  {
    id: "acp/limits/session-calls",
    covers: ["ACP-RATE-1"],
    about: "One session/new or session/prompt call above the limit per window fails with RATE_LIMITED, and succeeds later.",
    needs: {},
    async run(context) {
      const connection = await openAcp(context, "ACP-RATE-1");
      const began = performance.now();
      const sessionId = await newSession(connection, "echo", "ACP-RATE-1");
      const max = context.limit("acpSessionCallsPerWindow");
      const prompt = (id: string) =>
        connection.send({
          jsonrpc: "2.0",
          id,
          method: "session/prompt",
          params: { sessionId, prompt: textPrompt("x"), _meta: { whenBusy: "reject" } },
        });
      for (let count = 2; count <= max + 1; count += 1) prompt(`p${count}`);
      const answers = new Map<string, JsonObject>();
      while (answers.size < max) {
        const frame = await connection.next("ACP-RATE-1");
        if (frame["method"] === undefined) answers.set(String(frame["id"]), frame);
      }
      const isWithinWindow = performance.now() - began < context.limit("messageWindow");
      for (let count = 2; count <= max; count += 1) {
        const code = rpcErrorCode(answers.get(`p${count}`) ?? {});
        verify(code === null || code === "TURN_IN_PROGRESS", "ACP-RATE-1", `Call ${count} of ${max} was rejected.`, code);
      }
      if (isWithinWindow) {
        const limited = {
          error: { code: -32010, data: { code: "RATE_LIMITED", retryAfterMs: { $min: 1, $max: context.limit("messageWindow") } } },
        };
        verifyMatch(limited, answers.get(`p${max + 1}`), "ACP-RATE-1");
      }
      // Other methods do not count.
      await callForResult(connection, "session/list", {}, "ACP-RATE-1");
      const other = await openAcp(context, "ACP-RATE-1");
      await newSession(other, "echo", "ACP-RATE-1");
      const error = answers.get(`p${max + 1}`)?.["error"];
      const wait = isObject(error) && isObject(error["data"]) ? Number(error["data"]["retryAfterMs"]) : 0;
      await delay(wait + 100);
      await newSession(connection, "echo", "ACP-RATE-1");
    },
  },
  {
    id: "acp/limits/config",
    covers: ["ACP-FIELD-1", "ACP-CONFIG-5"],
    about: "Keys, values and batches of config/* are accepted at their limit and rejected above it.",
    needs: {},
    async run(context) {
      const rule = "ACP-FIELD-1";
      const connection = await openAcp(context, rule);
      const sizes = new Map(context.spec.concordance.limits.map(({ name, value }) => [name, value]));
      const limit = (name: string) => sizes.get(name) ?? 0;
      const set = async (key: string, value: Json) =>
        rpcErrorCode(await connection.callMethod("config/set", { scope: "user", key, value }, rule));
      const key = `${"k".repeat(limit("keyBytes") - 2)}é`;
      verifyEqual(await set(key, 1), null, rule, "The longest allowed key was rejected.");
      verifyEqual(await set(`k${key}`, 1), "INVALID_MESSAGE", rule, "Wrong result for a key above the limit.");
      const value = "v".repeat(limit("valueBytes") - 2);
      verifyEqual(await set("value", value), null, rule, "The largest allowed value was rejected.");
      verifyEqual(await set("value", `${value}v`), "INVALID_MESSAGE", rule, "Wrong result for a value above the limit.");
      const operations = (count: number) =>
        Array.from({ length: count }, (_, at): JsonObject => ({ op: "set", scope: "user", key: String(at), value: at }));
      const batch = async (count: number) =>
        rpcErrorCode(await connection.callMethod("config/batch", { operations: operations(count) }, rule));
      verifyEqual(await batch(limit("batchOperations")), null, "ACP-CONFIG-5", "The largest allowed batch was rejected.");
      verifyEqual(
        await batch(limit("batchOperations") + 1),
        "INVALID_MESSAGE",
        "ACP-CONFIG-5",
        "Wrong result for a batch above the limit.",
      );
    },
  },
  {
    id: "acp/limits/subscriptions",
    covers: ["ACP-CONFIG-6"],
    about: "A connection can subscribe to the maximum number of scopes, and to another one after it has unsubscribed.",
    needs: {},
    async run(context) {
      const rule = "ACP-CONFIG-6";
      const connection = await openAcp(context, rule);
      const max = context.limit("configSubscriptions");
      const target = (at: number) => ({ scope: "device", deviceId: `d${at}` });
      const group = 100;
      for (let from = 0; from < max; from += group) {
        for (let at = from; at < from + group; at += 1)
          connection.send({ jsonrpc: "2.0", id: at, method: "config/subscribe", params: target(at) });
        for (let count = 0; count < group; count += 1)
          verifyMatch({ result: { subscribed: true } }, await connection.next(rule, 30_000), rule);
      }
      verifyEqual(
        rpcErrorCode(await connection.callMethod("config/subscribe", target(max), rule)),
        "INVALID_STATE",
        rule,
        "Wrong result for a subscription above the limit.",
      );
      verifyEqual(
        rpcErrorCode(await connection.callMethod("config/subscribe", target(0), rule)),
        null,
        rule,
        "Subscribing again to the same scope was rejected.",
      );
      await callForResult(connection, "config/unsubscribe", target(1), rule);
      verifyMatch({ subscribed: true }, await callForResult(connection, "config/subscribe", target(max), rule), rule);
    },
  },
];

/** Checks of the idle timeout of `/acp` over HTTP. */
export const HTTP_CHECKS: Check[] = [
  {
    id: "acp/http/idle",
    covers: [HTTP_IDLE_RULE],
    about: "An HTTP connection without a request or an open stream is closed after acpHttpIdle; one with a stream stays open.",
    needs: {},
    async run(context) {
      const post = (message: JsonObject, headers: Record<string, string> = {}) =>
        context.request({ method: "POST", path: "/acp", headers, body: { jsonrpc: "2.0", ...message } });
      const open = async () => {
        const { headers } = await post({ id: 0, method: "initialize", params: { protocolVersion: 1 } });
        return { "acp-connection-id": headers["acp-connection-id"] ?? "" };
      };
      const [idle, watched] = [await open(), await open()];
      const stream = await context.open({ path: "/acp", sse: true, headers: watched }, HTTP_IDLE_RULE);
      await delay(context.limit("acpHttpIdle") + HTTP_IDLE_SLACK_MS);
      const list = { id: 1, method: "session/list", params: {} };
      verifyMatch({ status: 404, body: { code: "NOT_FOUND" } }, await post(list, idle), HTTP_IDLE_RULE);
      verifyMatch({ status: 202 }, await post(list, watched), HTTP_IDLE_RULE);
      await stream.until({ data: { id: 1, result: { sessions: [] } } }, HTTP_IDLE_RULE);
    },
  },
];
