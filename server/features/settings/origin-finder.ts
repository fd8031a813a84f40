import type { Origin } from "../../core/storage/journal-entry.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import type { ChangeOrigins } from "./change-origins.ts";
import type { StoredChange } from "./store-connection.ts";

const CALL = "configuration/origin";
/** Time that another gateway has for its answer, in ms. */
const ANSWER_MS = 6000;

type Asked = Parameters<ChangeOrigins["of"]>[0];

/**
 * Returns a function that finds the origin of a change. Concordance does not keep origins, so the other gateways are asked for those of
 * their changes. As after a restart, a change is recorded with its user alone if its gateway does not answer.
 */
export function originFinder(origins: ChangeOrigins, gateways: Gateways): (change: StoredChange) => Promise<Origin | null> {
  gateways.serve<Asked>(CALL, (change) => origins.of(change));
  return async ({ origin, op, namespace, key, version }) => {
    if (origin !== undefined) return origin;
    const asked = { namespace, key, version };
    const own = await origins.of(asked);
    if (own !== null || op === "expire") return own;
    const calls = gateways.others.map((peer) => gateways.call<Origin | null>(peer, CALL, asked, AbortSignal.timeout(ANSWER_MS)));
    const answers = await Promise.allSettled(calls);
    return answers.flatMap((answer) => (answer.status === "fulfilled" ? (answer.value ?? []) : []))[0] ?? null;
  };
}
