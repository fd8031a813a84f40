import type { Storage } from "../../core/storage/storage.ts";
import type { Query } from "./history.ts";

/** Returns a function that reads the database of a session, once it contains all committed events. */
export async function upToDateQuery(storage: Pick<Storage, "applyWal" | "query">, sessionId: string): Promise<Query> {
  await storage.applyWal({ sessionId });
  return (sql, params) => storage.query({ kind: "session", sessionId }, sql, params);
}
