import type { PlatformDatabase } from "./platform-database.ts";

/**
 * - `account of …`: the tenant that has connected an account of another service
 * - `memberships`: set once the index has the members of all registries
 * - `publicUrl`: URL at which people sign in; none if they sign in elsewhere
 * - `pushKeys`: key pair with which push messages are signed, as JSON
 * - `reducingSince`: time of the first start of a version that reduces workspaces, in Unix milliseconds
 * - `sweptAt`: time at which a gateway of a cluster last began to remove old data and finished, in Unix milliseconds
 */
export type GatewayFact = `account of ${string}` | "memberships" | "publicUrl" | "pushKeys" | "reducingSince" | "sweptAt";

/** Returns a fact about the gateway; null if it is not known. */
export async function readFact(database: PlatformDatabase, name: GatewayFact): Promise<string | null> {
  const [row] = await database.query<{ value: string }>("SELECT value FROM facts WHERE name = ?", [name]);
  return row?.value ?? null;
}

/** Stores a fact about the gateway, or removes it if the value is null. */
export async function writeFact(database: PlatformDatabase, name: GatewayFact, value: string | null): Promise<void> {
  const statement =
    value === null
      ? { sql: "DELETE FROM facts WHERE name = ?", params: [name] }
      : {
          sql: "INSERT INTO facts (name, value) VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET value = excluded.value",
          params: [name, value],
        };
  await database.transact([statement]);
}

/** Stores a fact unless it is known, as from another gateway that was first. Returns the value that counts. */
export async function addFact(database: PlatformDatabase, name: GatewayFact, value: string): Promise<string> {
  await database.transact([{ sql: "INSERT OR IGNORE INTO facts (name, value) VALUES (?, ?)", params: [name, value] }]);
  return (await readFact(database, name)) ?? value;
}

/** Changes a fact if it still has the value `expected`. */
export async function replaceFact(database: PlatformDatabase, name: GatewayFact, expected: string, value: string): Promise<void> {
  await database.transact([{ sql: "UPDATE facts SET value = ? WHERE name = ? AND value = ?", params: [value, name, expected] }]);
}
