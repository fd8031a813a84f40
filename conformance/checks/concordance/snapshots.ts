import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import type { Check } from "../../runner/check.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { verify, verifyEqual } from "../../runner/connection.ts";
import type { JsonObject } from "../../trace/format.ts";
import { callAll, openStream } from "./calls.ts";

const RULE = "CC-SNAPSHOT-1";
const BATCHES = 300;
const PAIR = ["left", "right"] as const;

/** Downloads a backup. */
async function backup(context: CheckContext): Promise<Buffer> {
  const url = `${await context.servers.url("concordance")}/api/v1/snapshot`;
  const answer = await fetch(url, { headers: { authorization: `Bearer ${await context.servers.token("full", "concordance")}` } });
  verifyEqual(answer.status, 200, RULE, "Wrong HTTP status of the backup.");
  return Buffer.from(await answer.arrayBuffer());
}

/** Returns all texts and blobs of a SQLite file, joined, independently of its schema. @throws RuleBroken if the file is corrupt */
async function contentsOf(file: string): Promise<string> {
  const database = new DatabaseSync(file, { readOnly: true });
  try {
    verifyEqual(
      database.prepare("PRAGMA integrity_check").get()?.["integrity_check"],
      "ok",
      RULE,
      "The backup fails SQLite's integrity check.",
    );
    const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").all();
    const rows = tables.flatMap(({ name }) => database.prepare(`SELECT * FROM "${String(name)}"`).all());
    return rows
      .flatMap((row) => Object.values(row).map((value) => (value instanceof Uint8Array ? Buffer.from(value).toString() : String(value))))
      .join("\n");
  } finally {
    database.close();
  }
}

/** Checks of backups during writes. */
export const SNAPSHOT_CHECKS: Check[] = [
  {
    id: "concordance/rest/snapshot-under-load",
    covers: [RULE],
    about: "A backup taken during writes is a valid SQLite file that contains no partial batch.",
    needs: { nodes: 1 },
    async run(context) {
      const tenant = String(context.servers.names["tenant"]);
      const connection = await openStream(context, RULE);
      const calls = Array.from({ length: BATCHES }, (_, at) => ({
        method: "kv/batch",
        params: {
          operations: PAIR.map((side): JsonObject => ({ op: "set", namespace: tenant, key: side, value: `<${tenant}-${side}-${at}>` })),
        },
      }));
      const first = await callAll(connection, calls.slice(0, 1), RULE);
      verify(first[0]?.["result"] !== undefined, RULE, "A batch was rejected.", first[0]);
      const folder = await mkdtemp(join(tmpdir(), "conformance-snapshot-"));
      try {
        const [bytes] = await Promise.all([backup(context), callAll(connection, calls.slice(1), RULE, 30_000)]);
        for (const [at, content] of [bytes, await backup(context)].entries()) {
          const file = join(folder, `${at}.db`);
          await writeFile(file, content);
          const text = await contentsOf(file);
          const last = PAIR.map((side) => newest(text, `<${tenant}-${side}-`));
          verify(last[0] !== null && last[0] === last[1], RULE, "A batch is missing from the backup, or only partly there.", last);
          if (at === 1) verifyEqual(last[0], BATCHES - 1, RULE, "The backup lacks the last batch written before it.");
        }
      } finally {
        await rm(folder, { recursive: true, force: true });
      }
    },
  },
];

/** Returns the highest number that follows a word in a text. */
function newest(text: string, word: string): number | null {
  const numbers = text
    .split(word)
    .slice(1)
    .map((rest) => Number.parseInt(rest, 10));
  return numbers.length === 0 ? null : Math.max(...numbers);
}
