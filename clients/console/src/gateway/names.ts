import { type Signal, signal } from "@preact/signals";
import { client, identity, may } from "./client.ts";

/** IDs of the gateway and of the agents and visitors of rooms. */
const NO_PERSON = /^(system$|agent:|visitor:|$)/;
/** Delay before a failed request is repeated, in ms. */
const RETRY_MS = 10_000;

/** Names by user ID; null while one is loading. */
const names = new Map<string, Signal<string | null>>();
/** Requests run one after the other, so that a long list of people does not use up the rate limit at once. */
let latest: Promise<unknown> = Promise.resolve();

/** Returns the name of a person, or their ID if they have none. A component that calls it is drawn again once the name has loaded. */
export function displayName(userId: string): string {
  if (NO_PERSON.test(userId) || !may("session:read")) return userId;
  let name = names.get(userId);
  if (name === undefined) {
    name = signal(null);
    names.set(userId, name);
    load(userId, name);
  }
  return name.value ?? "…";
}

/** Returns the name of a person in a sentence. */
export function nameInSentence(userId: string): string {
  return userId === identity.value?.userId ? "you" : displayName(userId);
}

/** Resolves once the name of a person has loaded. */
export async function nameLoaded(userId: string): Promise<void> {
  displayName(userId);
  await latest;
}

function load(userId: string, name: Signal<string | null>): void {
  latest = latest.then(async () => {
    try {
      const { rest } = await import("./rest.ts");
      name.value = (await rest.users.readName({ userId })).body.name ?? userId;
    } catch {
      name.value ??= userId;
      setTimeout(() => load(userId, name), RETRY_MS);
    }
  });
}

// Somebody who has just joined had no name before.
client.on("member_updated", ({ userId }) => {
  const name = names.get(userId);
  if (name !== undefined) load(userId, name);
});
