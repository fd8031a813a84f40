import type { Database } from "better-sqlite3";
import type { HardState } from "../../raft/entry.ts";
import { metaChecksum } from "../checksums.ts";
import type { Base, Identity } from "../contract.ts";
import { damaged, LogError } from "../log-error.ts";
import { FILES } from "../log-folder.ts";
import { FORMAT } from "./schema.ts";

/** Content of the log besides the entries. */
export interface Meta {
  readonly identity: Identity;
  readonly hardState: HardState;
  readonly base: Base;
}

const META_KEYS = ["format", "cluster", "node", "hard_state", "base"] as const;
type MetaKey = (typeof META_KEYS)[number];

/** @throws {LogError} if the format is another one, or the data is damaged */
export function readMeta(database: Database): Meta {
  const rows = database.prepare<[], [string, string, number]>("SELECT key, value, checksum FROM meta").raw().all();
  const values = new Map<string, string>();
  for (const [key, value, checksum] of rows) {
    if (checksum !== metaChecksum(key, value)) throw damaged(`${FILES.database}: the row ${printable(key)} of meta fails its checksum`);
    values.set(key, value);
  }
  const get = (key: MetaKey): string => {
    const value = values.get(key);
    if (value === undefined) throw damaged(`${FILES.database}: the row ${key} of meta is missing`);
    return value;
  };
  // Check the format first: another one may have other rows.
  const format = get("format");
  if (format !== FORMAT) {
    throw new LogError(
      "format",
      `${FILES.database} has format ${printable(format)}, but this version reads format ${FORMAT}. Start the node with the version that wrote it.`,
    );
  }
  return {
    identity: { cluster: get("cluster"), node: get("node") },
    hardState: JSON.parse(get("hard_state")) as HardState,
    base: JSON.parse(get("base")) as Base,
  };
}

function printable(text: string): string {
  return JSON.stringify(text.slice(0, 40));
}
