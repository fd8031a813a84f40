import { LRUCache } from "lru-cache";
import { currentActor } from "../../core/request/call.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import type { Gateways } from "../../core/util/gateways.ts";
import type { StoredChange } from "./store-connection.ts";

const ACTOR_CALL = "configuration/origin";
/** Timeout for the response of another gateway, in ms. */
const RESPONSE_MS = 6000;

/** Entry that is written. */
interface WrittenEntry {
  readonly namespace: string;
  readonly key: string;
}

/** Number of changes whose actors are kept. The journal needs them within moments. */
const KEPT_CHANGES = 2000;

/**
 * Remembers who made the latest changes of this gateway in the configuration store, for their entries in the journal. The store itself knows
 * only the user, so changes that were made just before a restart are recorded without an address.
 */
export class ChangeActors {
  /** By namespace, key and version. */
  readonly #known = new LRUCache<string, Actor>({ max: KEPT_CHANGES });
  /** Writes in progress. The store may report a change before it responds. */
  readonly #running = new Map<string, Promise<unknown>>();

  /**
   * Runs a write, and remembers the caller of the current request.
   *
   * @param versionsOf returns the new version of each place
   */
  async track<Result>(
    places: readonly WrittenEntry[],
    write: () => Promise<Result>,
    versionsOf: (result: Result) => readonly number[],
  ): Promise<Result> {
    const actor = currentActor.getStore();
    if (actor === undefined) return write();
    const running = write().then((result) => {
      for (const [index, version] of versionsOf(result).entries()) this.#keep(places[index], version, actor);
      return result;
    });
    const ids = places.map(({ namespace, key }) => entryId(namespace, key));
    const settled = Promise.allSettled([running, ...ids.map((id) => this.#running.get(id))]);
    for (const id of ids) this.#running.set(id, settled);
    void settled.then(() => {
      for (const id of ids) if (this.#running.get(id) === settled) this.#running.delete(id);
    });
    return running;
  }

  /** Returns the actor of a change; null if this gateway has not made it. */
  async of({ namespace, key, version }: WrittenEntry & { readonly version: number }): Promise<Actor | null> {
    const id = entryId(namespace, key);
    const known = `${id}\n${version}`;
    if (!this.#known.has(known)) await this.#running.get(id);
    return this.#known.get(known) ?? null;
  }

  #keep(place: WrittenEntry | undefined, version: number, actor: Actor): void {
    if (place === undefined) return;
    this.#known.set(`${entryId(place.namespace, place.key)}\n${version}`, actor);
  }
}

/** Namespaces and keys contain no control characters. */
function entryId(namespace: string, key: string): string {
  return `${namespace}\n${key}`;
}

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
    const calls = gateways.others.map((peer) => gateways.call<Actor | null>(peer, ACTOR_CALL, asked, AbortSignal.timeout(RESPONSE_MS)));
    const answers = await Promise.allSettled(calls);
    return answers.flatMap((answer) => (answer.status === "fulfilled" ? (answer.value ?? []) : []))[0] ?? null;
  };
}
