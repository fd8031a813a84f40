import type { Actor } from "../../core/storage/journal-entry.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import type { ChangeActors } from "./change-actors.ts";
import type { StoredChange } from "./store-connection.ts";

const ACTOR_CALL = "configuration/origin";
/** Time that another gateway has for its answer, in ms. */
const ANSWER_MS = 6000;

type ActorQuestion = Parameters<ChangeActors["of"]>[0];

/**
 * Returns a function that finds the actor of a change. Concordance does not keep actors, so the other gateways are asked for those of
 * their changes. As after a restart, a change is recorded with its user alone if its gateway does not answer.
 */
export function actorFinder(actors: ChangeActors, gateways: Gateways): (change: StoredChange) => Promise<Actor | null> {
  gateways.serve<ActorQuestion>(ACTOR_CALL, (change) => actors.of(change));
  return async ({ origin: actor, op, namespace, key, version }) => {
    if (actor !== undefined) return actor;
    const asked = { namespace, key, version };
    const own = await actors.of(asked);
    if (own !== null || op === "expire") return own;
    const calls = gateways.others.map((peer) => gateways.call<Actor | null>(peer, ACTOR_CALL, asked, AbortSignal.timeout(ANSWER_MS)));
    const answers = await Promise.allSettled(calls);
    return answers.flatMap((answer) => (answer.status === "fulfilled" ? (answer.value ?? []) : []))[0] ?? null;
  };
}
