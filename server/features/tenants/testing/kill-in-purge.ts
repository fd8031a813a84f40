import { isMainThread } from "node:worker_threads";
import { GatewayDatabase } from "../../../core/platform/platform-database.ts";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";

/*
 * Preloaded into a gateway, kills it in a purge when the number of completed steps is one of `KILL_AFTER`. It dies at a random moment
 * of the next step, at the latest before its end is stored.
 */

/** Longest delay between the beginning of a step and the kill, in ms. */
const MAX_MS = 8;

if (isMainThread) {
  const { transact } = GatewayDatabase.prototype;
  const kill = () => process.kill(process.pid, "SIGKILL");
  const killAfter = JSON.parse(process.env["KILL_AFTER"] ?? "[]") as number[];
  let isDue = false;
  GatewayDatabase.prototype.transact = async function (statements) {
    const [, , , state, , steps] = statements[0]?.params ?? [];
    if (state !== "purging" && state !== "purged") return transact.call(this, statements);
    if (isDue) kill();
    const changes = await transact.call(this, statements);
    const done = (JSON.parse(String(steps)) as string[]).length;
    isDue = state === "purging" && killAfter.includes(done);
    const random = seededRandom(Number(process.env["KILL_SEED"]) + done);
    // The request that begins the purge gets its answer.
    if (isDue && done > 0 && random(2) === 0) setTimeout(kill, random(MAX_MS));
    return changes;
  };
}
