import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import { type Connection, callForResult, rpcErrorCode, verify, verifyEqual } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { openAcp } from "./clients.ts";

const SUBSCRIBERS = 6;
const WRITERS = 4;
const CHANGES = 200;
const TIMEOUT_MS = 60_000;

/** Reads the next configuration updates of a connection. */
async function updates(connection: Connection, count: number, rule: string): Promise<JsonObject[]> {
  const found: JsonObject[] = [];
  while (found.length < count) {
    const { params } = await connection.until({ method: "config/update" }, rule, new Map(), TIMEOUT_MS);
    found.push(params as JsonObject);
  }
  return found;
}

/** Checks of configuration with many concurrent subscribers and writers. */
export const CONFIG_CHECKS: Check[] = [
  {
    id: "acp/config/cas-writers",
    covers: ["ACP-CONFIG-3", "ACP-CONFIG-1"],
    about: "Concurrent compare-and-swap writes lose no update: exactly one of the writes with the same version succeeds.",
    needs: {},
    async run(context) {
      const connections = await Promise.all(Array.from({ length: WRITERS }, () => openAcp(context, "ACP-CONFIG-3")));
      for (let cas = 0; cas < 15; cas += 1) {
        const answers = await Promise.all(
          connections.map((connection, value) =>
            connection.callMethod("config/set", { scope: "tenant", key: "count", value, cas }, "ACP-CONFIG-3"),
          ),
        );
        const codes = answers.map(rpcErrorCode);
        verifyEqual(
          codes.filter((code) => code === null).length,
          1,
          "ACP-CONFIG-3",
          `Wrong number of successful writes with version ${cas}.`,
        );
        verifyEqual(
          codes.filter((code) => code === "VERSION_CONFLICT").length,
          WRITERS - 1,
          "ACP-CONFIG-3",
          "Wrong number of writes that failed with a conflict.",
        );
        const read = await callForResult(connections[0] as Connection, "config/get", { scope: "tenant", key: "count" }, "ACP-CONFIG-1");
        verifyEqual(read, { value: codes.indexOf(null), version: cas + 1 }, "ACP-CONFIG-1", "Wrong value after the write.");
      }
    },
  },
  {
    id: "acp/config/joined-midway",
    covers: ["ACP-CONFIG-6"],
    about: "A subscriber that joins during writes receives every change since its revision once and in order.",
    needs: {},
    async run(context) {
      const writer = await openAcp(context, "ACP-CONFIG-6");
      const { revision = 0 } = await callForResult(writer, "config/list", { scope: "tenant" }, "ACP-CONFIG-6");
      const writing = awaitedLater(
        (async () => {
          for (let value = 0; value < CHANGES; value += 1) {
            await callForResult(writer, "config/set", { scope: "tenant", key: `k${value % 7}`, value }, "ACP-CONFIG-6");
          }
        })(),
      );
      const wanted = Array.from({ length: CHANGES }, (_, at) => at);
      await Promise.all(
        Array.from({ length: SUBSCRIBERS }, async (_, at) => {
          await delay(at * 20);
          const connection = await openAcp(context, "ACP-CONFIG-6", at % 2 === 0 ? "owner" : "member");
          // Updates may arrive before the response, so do not wait for it.
          connection.send({ jsonrpc: "2.0", id: "subscribe", method: "config/subscribe", params: { scope: "tenant", since: revision } });
          const received = (await updates(connection, CHANGES, "ACP-CONFIG-6")).map(({ value }) => value);
          verifyEqual(received, wanted, "ACP-CONFIG-6", "A subscriber received wrong changes, or in the wrong order.");
        }),
      );
      await writing;
    },
  },
  {
    id: "acp/config/leader-killed",
    covers: ["ACP-CONFIG-6", "ACP-CONFIG-9", "ACP-CONFIG-1"],
    about:
      "After the leader of the store is killed during writes, every subscriber receives each change once and in order, and no acknowledged write is lost.",
    needs: { nodes: 3 },
    async run(context) {
      const rule = "ACP-CONFIG-6";
      const connections = await Promise.all(Array.from({ length: SUBSCRIBERS }, () => openAcp(context, rule)));
      for (const connection of connections) await callForResult(connection, "config/subscribe", { scope: "tenant" }, rule);
      const writer = await openAcp(context, rule);
      const deadline = performance.now() + TIMEOUT_MS;
      for (let cas = 0; cas < CHANGES;) {
        if (cas === CHANGES / 2) await context.servers.control("kill", "concordance", "leader");
        const answer = await writer.callMethod("config/set", { scope: "tenant", key: "k", value: cas, cas }, rule, 30_000);
        const code = rpcErrorCode(answer);
        const current = (answer["error"] as { data?: JsonObject } | undefined)?.data?.["currentVersion"];
        // The version identifies each write, so a write with an unknown outcome can be retried.
        if (code === null || (code === "VERSION_CONFLICT" && current === cas + 1)) cas += 1;
        else verifyEqual(code, "CONFIG_UNAVAILABLE", "ACP-CONFIG-9", "Wrong error for a write while the store has no leader.");
        verify(performance.now() < deadline, "ACP-CONFIG-9", "Configuration cannot be written after the death of the leader.");
      }
      const wanted = Array.from({ length: CHANGES }, (_, at) => [at, at + 1]);
      for (const connection of connections) {
        const received = await updates(connection, CHANGES, rule);
        verifyEqual(
          received.map(({ value, version }) => [value, version]),
          wanted,
          rule,
          "A subscriber received wrong changes, or in the wrong order.",
        );
      }
      const read = await callForResult(writer, "config/get", { scope: "tenant", key: "k" }, "ACP-CONFIG-1");
      verifyEqual(read["version"], CHANGES, "ACP-CONFIG-1", "Wrong version after all writes.");
    },
  },
  {
    id: "acp/config/expiry-in-time",
    covers: ["ACP-CONFIG-10"],
    about: "A key exists until its expiry time and no longer, and subscribers are notified of the expiry.",
    needs: {},
    async run(context) {
      const rule = "ACP-CONFIG-10";
      const connection = await openAcp(context, rule);
      const reader = await openAcp(context, rule);
      await callForResult(connection, "config/subscribe", { scope: "user" }, rule);
      const expiresAt = Date.now() + 1500;
      await callForResult(connection, "config/set", { scope: "user", key: "k", value: 1, expiresAt }, rule);
      const early = await reader.callMethod("config/get", { scope: "user", key: "k" }, rule);
      if (Date.now() < expiresAt) verifyEqual(rpcErrorCode(early), null, rule, "The key cannot be read before its expiry.");
      await delay(Math.max(0, expiresAt - Date.now()) + 1);
      const late = await reader.callMethod("config/get", { scope: "user", key: "k" }, rule);
      verifyEqual(rpcErrorCode(late), "NOT_FOUND", rule, "The key can still be read after its expiry.");
      const expire = connection.frames.find(({ params }) => (params as JsonObject | undefined)?.["op"] === "expire");
      if (expire === undefined)
        await connection.until({ method: "config/update", params: { key: "k", op: "expire", value: null, version: 2 } }, rule);
    },
  },
];
