import { createHash } from "node:crypto";
import type { Change } from "./change.ts";
import type { MachineMeta } from "./machine-meta.ts";

const DIGEST_CHUNK_LENGTH = 65_536;

/** Returns the SHA-256 hash in hexadecimal of the machine's metadata and all records, each encoded as a line of JSON. */
export function stateDigest(records: Iterable<Change>, { revision, clock, compactedTo }: MachineMeta): string {
  const hash = createHash("sha256");
  let lines = digestLine([revision, clock, compactedTo]);
  for (const { op, namespace, key, value, version, revision, position, updatedBy, updatedAt, expiresAt } of records) {
    lines += digestLine([op, namespace, key, value, version, revision, position, updatedBy, updatedAt, expiresAt]);
    if (lines.length < DIGEST_CHUNK_LENGTH) continue;
    hash.update(lines);
    lines = "";
  }
  return hash.update(lines).digest("hex");
}

function digestLine(fields: readonly (string | number | null)[]): string {
  return `${JSON.stringify(fields)}\n`;
}
