import type { Check } from "../../runner/check.ts";
import { rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { isObject } from "../../trace/match.ts";
import { callAll, numberedWrites, openStream } from "./calls.ts";

const WRITERS = 6;
const ROUNDS = 15;
const WRITES = 100;

/** Checks of concurrent writers. */
export const ENTRY_CHECKS: Check[] = [
  {
    id: "concordance/entries/cas-writers",
    covers: ["CC-CAS-1", "CC-VERSION-1"],
    about: "Of concurrent writes with the same `cas` version, exactly one succeeds, on whichever node.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const nodes = [1, 2, 3];
      const connections = await Promise.all(
        Array.from({ length: WRITERS }, (_, at) => openStream(context, "CC-CAS-1", nodes[at % nodes.length])),
      );
      for (let cas = 0; cas < ROUNDS; cas += 1) {
        const answers = await Promise.all(
          connections.map((connection, at) => connection.callMethod("kv/set", { namespace, key: "k", value: at, cas }, "CC-CAS-1")),
        );
        const winners = answers.filter(({ result }) => isObject(result));
        verifyEqual(winners.length, 1, "CC-CAS-1", `Wrong number of successful writes of ${WRITERS} with version ${cas}.`);
        verifyMatch({ result: { version: cas + 1 } }, winners[0], "CC-VERSION-1");
        for (const answer of answers.filter(({ result }) => result === undefined)) {
          verifyEqual(rpcErrorCode(answer), "CAS_CONFLICT", "CC-CAS-1", "Wrong error for the other writes.");
        }
        const value = answers.findIndex(({ result }) => isObject(result));
        const params = { namespace, key: "k", consistency: "linearizable" };
        const { result } = await (connections[0] as (typeof connections)[0]).callMethod("kv/get", params, "CC-CAS-1");
        verifyEqual(
          (result as JsonObject | undefined)?.["value"],
          value,
          "CC-CAS-1",
          "The stored value is not that of the successful write.",
        );
      }
    },
  },
  {
    id: "concordance/entries/revisions",
    covers: ["CC-REVISION-1"],
    about: "Concurrent writers receive unique revisions, which increase for each writer.",
    needs: {},
    async run(context) {
      const tenant = String(context.servers.names["tenant"]);
      const connections = await Promise.all(Array.from({ length: WRITERS }, () => openStream(context, "CC-REVISION-1")));
      const written = await Promise.all(
        connections.map(async (connection, at) => {
          const answers = await callAll(connection, numberedWrites(`${tenant}/${at}`, WRITES), "CC-REVISION-1");
          return answers.map(({ result }) => Number((result as JsonObject | undefined)?.["revision"]));
        }),
      );
      const all = written.flat();
      verifyEqual(new Set(all).size, WRITERS * WRITES, "CC-REVISION-1", "Two writes received the same revision.");
      for (const revisions of written) {
        verify(
          revisions.every((one, at) => at === 0 || one > (revisions[at - 1] ?? 0)),
          "CC-REVISION-1",
          "A revision is not higher than the previous one.",
          revisions,
        );
      }
      const connection = await openStream(context, "CC-REVISION-1");
      const { result } = await connection.callMethod("kv/list", { namespace: tenant, consistency: "linearizable" }, "CC-REVISION-1");
      verify(
        Number((result as JsonObject)["revision"]) >= Math.max(...all),
        "CC-REVISION-1",
        "The revision of the store is lower than that of a write.",
        result,
      );
    },
  },
  {
    id: "concordance/entries/expiry-on-every-node",
    covers: ["CC-EXPIRY-1"],
    about: "No node returns an expired entry, even if it has not applied the expiry yet.",
    needs: { nodes: 3 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const connections = await Promise.all([1, 2, 3].map((node) => openStream(context, "CC-EXPIRY-1", node)));
      for (let round = 0; round < ROUNDS; round += 1) {
        const key = String(round);
        const [first] = connections as [(typeof connections)[0]];
        const { result } = await first.callMethod("kv/set", { namespace, key, value: round, ttlMs: 40 }, "CC-EXPIRY-1");
        const expiresAt = Number((result as JsonObject | undefined)?.["expiresAt"]);
        const deadline = performance.now() + 10_000;
        for (let isOver = false; !isOver;) {
          isOver = Date.now() >= expiresAt;
          const answers = await Promise.all(
            connections.map((connection) => connection.callMethod("kv/get", { namespace, key }, "CC-EXPIRY-1")),
          );
          if (isOver) verifyEqual(answers.map(rpcErrorCode), Array(3).fill("NOT_FOUND"), "CC-EXPIRY-1", "An expired entry was returned.");
          verify(performance.now() < deadline, "CC-EXPIRY-1", "The entry did not expire in time.", expiresAt);
        }
      }
    },
  },
];
