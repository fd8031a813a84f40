import { ClosedError, ConfigClient } from "#sdk";
import { apply, changed, early, type Preferences } from "../page/preferences.ts";
import { connectionOptions } from "./client.ts";
import { connected } from "./reconnection.ts";

/** Start of the keys of the console's preferences in the scope `user`. */
const PREFIX = "console.";

/** Pause before the preferences are followed again, in ms. */
const PAUSE_MS = 1000;

/** Loads the person's preferences, and keeps them the same on all devices from now on, also when the person signs in again. */
export async function syncPreferences(): Promise<void> {
  const config = new ConfigClient(connectionOptions);
  const store = async (changes: Partial<Preferences>) => {
    const operations = Object.entries(changes).map(([name, value]) => ({ op: "set", scope: "user", key: PREFIX + name, value }) as const);
    // If the store is unavailable, the change stays on this device.
    await config.batch(operations).catch(() => undefined);
  };
  changed.add(store);
  // They are newer than what is stored.
  if (Object.keys(early).length > 0) await store(early);
  for (;;) {
    await follow(config).catch((error: unknown) => {
      // An expired token closes the client.
      if (!(error instanceof ClosedError)) throw error;
    });
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    await connected();
    await config.connect().catch(() => undefined);
  }
}

async function follow(config: ConfigClient): Promise<void> {
  const { items, revision } = await config.list({ scope: "user", prefix: PREFIX });
  apply(Object.fromEntries(items.map(({ key, value }) => [key.slice(PREFIX.length), value])));
  for await (const { key, value, op } of config.subscribe({ scope: "user", since: revision })) {
    if (op === "set" && key.startsWith(PREFIX)) apply({ [key.slice(PREFIX.length)]: value });
  }
}
