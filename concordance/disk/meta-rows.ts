import type { Database } from "better-sqlite3";

/** Verifies the table `meta` of a database, and returns a getter for its values. Throws `damaged` for a wrong checksum or a missing row. */
export function readMetaRows<Key extends string>(
  database: Database,
  checksumOf: (key: string, value: string) => number,
  damaged: (problem: string) => Error,
): (key: Key) => string {
  const rows = database.prepare<[], [string, string, number]>("SELECT key, value, checksum FROM meta").raw().all();
  const values = new Map<string, string>();
  for (const [key, value, checksum] of rows) {
    if (checksum !== checksumOf(key, value)) throw damaged(`the row ${printable(key)} of meta fails its checksum`);
    values.set(key, value);
  }
  return (key) => {
    const value = values.get(key);
    if (value === undefined) throw damaged(`the row ${key} of meta is missing`);
    return value;
  };
}

/** Quotes the start of a value for a message. Damaged data may be of any type. */
export function printable(key: unknown): string {
  return JSON.stringify(String(key).slice(0, 40));
}
