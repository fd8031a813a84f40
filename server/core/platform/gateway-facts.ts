import type { PlatformDatabase } from "./platform-database.ts";

/**
 * - `memberships`: set once the index has the members of all registries
 * - `process`: ID of the gateway's process, and an ID of its start; only earlier versions write it
 * - `publicUrl`: URL at which people sign in; none if they sign in elsewhere
 * - `pushKeys`: key pair with which push messages are signed, as JSON
 * - `sweptAt`: time at which a gateway of a cluster last began to remove old data and finished, in Unix milliseconds
 */
export type GatewayFact = "memberships" | "process" | "publicUrl" | "pushKeys" | "sweptAt";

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
      : { sql: "INSERT OR REPLACE INTO facts (name, value) VALUES (?, ?)", params: [name, value] };
  await database.transact([statement]);
}
