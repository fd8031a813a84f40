import type { Check } from "../../runner/check.ts";
import { callForResult, rpcErrorCode, verify, verifyEqual, verifyMatch } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { allChanges, callAll, nextChange, openStream } from "./calls.ts";

/** Number of concurrent batches. */
const AT_ONCE = 40;

/** Checks of the compaction of the change log. */
export const CHANGE_LOG_CHECKS: Check[] = [
  {
    id: "concordance/changes/compacted",
    covers: ["CC-REST-5", "CC-WATCH-3", "CC-WATCH-4"],
    about:
      "The change log keeps the number of changes in the spec. Older revisions fail with COMPACTED and the revision to continue from, and idle subscriptions receive progress.",
    needs: { nodes: 1 },
    async run(context) {
      const namespace = String(context.servers.names["tenant"]);
      const [writer, quiet] = [await openStream(context, "CC-REST-5"), await openStream(context, "CC-WATCH-4")];
      await callForResult(quiet, "watch/subscribe", { namespace: `${namespace}-quiet` }, "CC-WATCH-4");
      const size = context.limit("batchOperations");
      const kept = context.limit("changeLogChanges");
      const batches = Math.ceil(kept / size) + AT_ONCE;
      for (let done = 0; done < batches; done += AT_ONCE) {
        const calls = Array.from({ length: Math.min(AT_ONCE, batches - done) }, (_, batch) => ({
          method: "kv/batch",
          params: {
            operations: Array.from(
              { length: size },
              (__, at): JsonObject => ({ op: "set", namespace, key: String(at), value: done + batch }),
            ),
          },
        }));
        const answers = await callAll(writer, calls, "CC-REST-5", 60_000);
        verifyEqual(
          answers.map(rpcErrorCode),
          calls.map(() => null),
          "CC-REST-5",
          "A batch was rejected.",
        );
      }
      const read = (since: number) =>
        context.request({ service: "concordance", method: "GET", path: `/api/v1/changes?namespace=${namespace}&since=${since}` });
      const { body } = await read(0);
      verifyMatch({ error: { code: "COMPACTED", compactedTo: { $min: 1 } } }, body, "CC-REST-5");
      const compactedTo = Number(((body as JsonObject)["error"] as JsonObject)["compactedTo"]);
      verifyMatch({ status: 410, body: { error: { compactedTo } } }, await read(compactedTo - 1), "CC-REST-5");
      const changes = await allChanges(context, namespace, compactedTo, "CC-REST-5");
      verify(changes.length >= kept - size, "CC-REST-5", `Fewer than ${kept} changes were kept.`, changes.length);
      verifyEqual(
        changes.every(({ version }, at) => at < size || Number(version) === Number(changes[at - size]?.["version"]) + 1),
        true,
        "CC-REST-4",
        "A change is missing or duplicated.",
      );
      const late = await openStream(context, "CC-WATCH-3");
      const rejected = await late.callMethod("watch/subscribe", { namespace, sinceRevision: compactedTo - 1 }, "CC-WATCH-3");
      verifyMatch({ error: { code: -32006, data: { code: "COMPACTED", compactedTo } } }, rejected, "CC-WATCH-3");
      await callForResult(late, "watch/subscribe", { namespace, sinceRevision: compactedTo }, "CC-WATCH-3");
      const { revision } = await nextChange(late, "CC-WATCH-3");
      verifyEqual(revision, changes[0]?.["revision"], "CC-WATCH-3", "Wrong first change after the cursor.");
      const progress = await quiet.until({ method: "watch/progress" }, "CC-WATCH-4", new Map(), context.limit("watchProgress") * 3);
      let reached = Number((progress["params"] as JsonObject)["revision"]);
      for (let more = await quiet.poll(0); more !== null; more = await quiet.poll(0)) {
        reached = Number((more["params"] as JsonObject)["revision"]);
      }
      verify(reached >= compactedTo, "CC-WATCH-4", "The cursor of an idle subscription is older than the change log.", {
        reached,
        compactedTo,
      });
    },
  },
];
