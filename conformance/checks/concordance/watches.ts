import { setTimeout as delay } from "node:timers/promises";
import type { Check } from "../../runner/check.ts";
import { awaitedLater } from "../../runner/check.ts";
import { type Connection, callForResult, rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { Json, JsonObject } from "../../trace/format.ts";
import { callAll, nextChange, numberedWrites, openStream } from "./calls.ts";

const WATCHERS = 8;
const WRITES = 600;
/** Upper bound for the socket buffers, which absorb data for a client that does not read. Linux lets that of a proxy grow to 32 MiB. */
const SYSTEM_BUFFER_BYTES = 48 * 2 ** 20;

/** Returns the values of the next changes of a subscription. */
async function valuesOf(connection: Connection, count: number, rule: string): Promise<Json[]> {
  const values: Json[] = [];
  while (values.length < count) values.push((await nextChange(connection, rule))["value"] as Json);
  return values;
}

/** Checks of subscriptions during writes. */
export const WATCH_CHECKS: Check[] = [
  {
    id: "concordance/watch/joined-midway",
    covers: ["CC-WATCH-1", "CC-WATCH-2"],
    about: "A subscriber that joins during writes receives every change since its revision once and in order.",
    needs: {},
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const writer = await openStream(context, "CC-WATCH-2");
      const { revision = 0 } = await callForResult(writer, "kv/list", { namespace, consistency: "linearizable" }, "CC-WATCH-2");
      const watchers = await Promise.all(Array.from({ length: WATCHERS }, () => openStream(context, "CC-WATCH-2")));
      const written = callAll(writer, numberedWrites(namespace, WRITES), "CC-WATCH-2", 30_000);
      const wanted = Array.from({ length: WRITES }, (_, at) => at);
      const seen = watchers.map(async (connection, at) => {
        await delay(at * 10);
        await callForResult(connection, "watch/subscribe", { namespace, sinceRevision: revision }, "CC-WATCH-2");
        verifyEqual(
          await valuesOf(connection, WRITES, "CC-WATCH-2"),
          wanted,
          "CC-WATCH-2",
          "A watcher received wrong changes, or in the wrong order.",
        );
      });
      await Promise.all([written, ...seen]);
    },
  },
  {
    id: "concordance/watch/subscriptions-limit",
    covers: ["CC-WATCH-6"],
    about: "A connection can have the maximum number of subscriptions, and another one only after it has unsubscribed.",
    needs: {},
    async run(context) {
      const tenant = String(context.servers.names["tenant"]);
      const connection = await openStream(context, "CC-WATCH-6");
      const max = context.limit("subscriptionsPerConnection");
      const subscribe = (at: number) => ({ method: "watch/subscribe", params: { namespace: `${tenant}/${at}` } });
      const answers = await callAll(
        connection,
        Array.from({ length: max }, (_, at) => subscribe(at)),
        "CC-WATCH-6",
        30_000,
      );
      verifyEqual(
        answers.filter((answer) => rpcErrorCode(answer) !== null),
        [],
        "CC-WATCH-6",
        "A subscription within the limit was rejected.",
      );
      const tooMany = { error: { code: -32016, data: { code: "TOO_MANY_SUBSCRIPTIONS" } } };
      verifyMatch(tooMany, (await callAll(connection, [subscribe(max)], "CC-WATCH-6"))[0], "CC-WATCH-6");
      // Subscribing again to the same namespace does not count.
      await callForResult(connection, "watch/subscribe", subscribe(0).params, "CC-WATCH-6");
      const ended = await callForResult(connection, "watch/unsubscribe", { namespace: `${tenant}/1` }, "CC-WATCH-6");
      verifyEqual(ended["unsubscribed"], true, "CC-WATCH-6", "The subscription did not exist.");
      await callForResult(connection, "watch/subscribe", subscribe(max).params, "CC-WATCH-6");
      await callForResult(connection, "kv/set", { namespace: `${tenant}/${max}`, key: "k", value: 1 }, "CC-WATCH-6");
      await callForResult(connection, "kv/set", { namespace: `${tenant}/2`, key: "k", value: 2 }, "CC-WATCH-6");
      await callForResult(connection, "kv/set", { namespace: `${tenant}/1`, key: "k", value: 3 }, "CC-WATCH-5");
      const received = connection.frames
        .filter(({ method }) => method === "watch/change")
        .map(({ params }) => (params as JsonObject)["value"]);
      if (received.length < 2) received.push(...(await valuesOf(connection, 2 - received.length, "CC-WATCH-6")));
      verifyEqual(received, [1, 2], "CC-WATCH-6", "The subscriptions received the wrong changes.");
    },
  },
  {
    id: "concordance/watch/slow-reader",
    covers: ["CC-WATCH-1", "CC-WATCH-2"],
    about: "A subscriber that does not read is closed with 4408, does not delay others, and resumes from its last revision without loss.",
    needs: { nodes: 1 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const [sleeper, reader, writer] = await Promise.all([1, 2, 3].map(() => openStream(context, "CC-WATCH-1")));
      if (!sleeper || !reader || !writer) throw new Error("Expected three connections.");
      for (const connection of [sleeper, reader]) await callForResult(connection, "watch/subscribe", { namespace }, "CC-WATCH-1");
      sleeper.peer.pause();
      const value = "x".repeat(context.limit("valueBytes") / 2);
      const count = Math.ceil((context.limit("subscriberBufferBytes") + SYSTEM_BUFFER_BYTES) / value.length);
      const keys = Array.from({ length: count }, (_, at) => String(at));
      for (const key of keys) await callForResult(writer, "kv/set", { namespace, key, value }, "CC-WATCH-1");
      const read: Json[] = [];
      while (read.length < count) read.push((await nextChange(reader, "CC-WATCH-1"))["key"] as Json);
      verifyEqual(read, keys, "CC-WATCH-1", "Another subscriber received the wrong changes.");
      sleeper.peer.resume();
      verifyEqual(
        (await sleeper.closed("CC-WATCH-1", 30_000)).code,
        4408,
        "CC-WATCH-1",
        "Wrong close code for a client that does not read.",
      );
      const had = sleeper.frames.filter(({ method }) => method === "watch/change").map(({ params }) => params as JsonObject);
      verify(had.length < count, "CC-WATCH-1", "A client that did not read received every change.");
      const again = await openStream(context, "CC-WATCH-2");
      await callForResult(again, "watch/subscribe", { namespace, sinceRevision: had.at(-1)?.["revision"] ?? 0 }, "CC-WATCH-2");
      const all = had.map(({ key }) => key);
      while (all.length < count) all.push((await nextChange(again, "CC-WATCH-2"))["key"]);
      verifyEqual(all, keys, "CC-WATCH-2", "The changes before and after reconnecting are not complete.");
    },
  },
  {
    id: "concordance/rest/long-poll",
    covers: ["CC-REST-4"],
    about: "A long poll returns when a change arrives, or at its timeout.",
    needs: {},
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const connection = await openStream(context, "CC-REST-4");
      const { revision } = await callForResult(connection, "kv/set", { namespace, key: "k", value: 0 }, "CC-REST-4");
      const poll = (waitMs: number) =>
        context.request({
          service: "concordance",
          method: "GET",
          path: `/api/v1/changes?namespace=${namespace}&since=${revision}&waitMs=${waitMs}`,
        });
      const began = performance.now();
      const waiting = awaitedLater(poll(context.limit("longPoll")));
      await callForResult(connection, "kv/set", { namespace: `${namespace}-other`, key: "k", value: 0 }, "CC-REST-4");
      await delay(300);
      await callForResult(connection, "kv/set", { namespace, key: "k", value: 1 }, "CC-REST-4");
      verifyMatch({ status: 200, body: { changes: [{ value: 1 }] } }, await waiting, "CC-REST-4");
      verify(performance.now() - began < context.limit("longPoll"), "CC-REST-4", "The long poll did not return at the change.");
      const { revision: last } = await callForResult(connection, "kv/get", { namespace, key: "k" }, "CC-REST-4");
      const quiet = performance.now();
      const path = `/api/v1/changes?namespace=${namespace}&since=${String(last)}&waitMs=1000`;
      const answer = await context.request({ service: "concordance", method: "GET", path });
      verifyMatch({ status: 200, body: { changes: [], revision: { $min: Number(last) } } }, answer, "CC-REST-4");
      verify(performance.now() - quiet >= 900, "CC-REST-4", "The long poll returned before its timeout.");
    },
  },
];
