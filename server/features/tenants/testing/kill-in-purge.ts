import { isMainThread } from "node:worker_threads";
import { GatewayDatabase } from "../../../core/platform/gateway-database.ts";
import { seededRandom } from "../../../test/fixtures/seeded-random.ts";

/*
 * Preloaded into a gateway, kills it in each step of a purge. A process that has begun the purge completes no step, every later one
 * exactly one. It dies at a random moment of the next step, at the latest before its end is stored.
 */

/** Longest delay between the beginning of a step and the kill, in ms. */
const MAX_MS = 8;

if (isMainThread) {
  const { transact } = GatewayDatabase.prototype;
  const kill = () => process.kill(process.pid, "SIGKILL");
  let hasProgressed = false;
  GatewayDatabase.prototype.transact = async function (statements) {
    const [, , , state, , steps] = statements[0]?.params ?? [];
    if (state !== "purging" && state !== "purged") return transact.call(this, statements);
    if (hasProgressed) kill();
    hasProgressed = true;
    const changes = await transact.call(this, statements);
    const done = (JSON.parse(String(steps)) as string[]).length;
    const random = seededRandom(Number(process.env["KILL_SEED"]) + done);
    // The request that begins the purge gets its answer, and the process that completes it stays.
    if (state === "purging" && done > 0 && random(2) === 0) setTimeout(kill, random(MAX_MS));
    return changes;
  };
}
