import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { COMMANDS, NODE_ID } from "../../features/settings/concordance-store/own-concordance.ts";
import { OWN_FOLDER } from "../../features/settings/config-store.ts";
import type { DataPart } from "../database/data-part.ts";
import type { Query } from "../database/database.ts";
import { sortKey } from "./store-calls.ts";

/** First line of `concordance dump`. */
interface Head {
  readonly clusterId: string;
  readonly revision: number;
  readonly clock: number;
  readonly compactedTo: number;
}

/** A further line: a change that is the last one of its key, or part of the history. */
interface DumpedRecord {
  readonly key: string;
  readonly revision: number;
  readonly position: number;
}

/** Number of records, and length of their lines, that one statement writes at most. */
const AT_ONCE = 200;
const AT_ONCE_LENGTH = 8 * 1024 * 1024;
/** The embedded node announces its real address when it starts. */
const ADDRESS = "127.0.0.1:4100";
/** Characters at which Node.js splits lines, and that JSON does not escape. */
const LINE_SEPARATORS = /[\u2028\u2029]/g;

const INSERT = `
  WITH given AS (
    SELECT * FROM json_to_recordset($1) AS record (op text, namespace text, key text, "sortKey" text, value text, version bigint,
      revision bigint, position integer, "updatedBy" text, "updatedAt" bigint, "expiresAt" bigint)
  ), history AS (
    INSERT INTO config_changes SELECT revision, position, op, namespace, key, value, version, "updatedBy", "updatedAt", "expiresAt"
    FROM given WHERE revision > $2
  )
  INSERT INTO config_entries
  SELECT DISTINCT ON (namespace, key) namespace, decode("sortKey", 'hex'), key, value, version, revision, position, "updatedBy",
    "updatedAt", "expiresAt" FROM given ORDER BY namespace, key, version DESC
  ON CONFLICT (namespace, sort_key) DO UPDATE SET (value, version, revision, position, updated_by, updated_at, expires_at) = (excluded.value,
    excluded.version, excluded.revision, excluded.position, excluded.updated_by, excluded.updated_at, excluded.expires_at)`;
const SET_STATE = `UPDATE config_state SET (id, revision, clock, compacted_to) = ($1, $2, $3, $4),
  (changes, bytes) = (SELECT count(*), coalesce(sum(octet_length(value)), 0) FROM config_changes)`;
const COLUMNS =
  'namespace, key, value, version, revision, position, updated_by AS "updatedBy", updated_at AS "updatedAt", expires_at AS "expiresAt"';
const RECORDS = `
  SELECT CASE WHEN value IS NULL THEN 'delete' ELSE 'set' END AS op, ${COLUMNS} FROM config_entries
  WHERE revision <= (SELECT compacted_to FROM config_state)
  UNION ALL SELECT op, ${COLUMNS} FROM config_changes WHERE revision > (SELECT compacted_to FROM config_state)`;
const HEAD = `SELECT id AS "clusterId", revision, clock, compacted_to AS "compactedTo", (SELECT count(*) FROM (${RECORDS}) AS every) AS records
  FROM config_state`;

/**
 * Moves the embedded Concordance. The store keeps its ID, its revisions and its history, so that subscribers continue, and the journal
 * records each change once.
 */
export const CONFIGURATION_PART: DataPart = {
  async import({ dataDir, query, report }) {
    const folder = join(dataDir, OWN_FOLDER);
    if (!existsSync(folder)) return;
    await query("TRUNCATE config_entries, config_changes");
    const { child, succeeded } = command("dump", "--data-dir", folder);
    child.stdin.end();
    const head = await insertAll(createInterface({ input: child.stdout }), query).catch((error: unknown) => {
      child.kill();
      throw error;
    });
    await succeeded;
    await query(SET_STATE, [head?.clusterId, head?.revision, head?.clock, head?.compactedTo]);
    report(`Configuration: revision ${head?.revision}.`);
  },

  async export({ dataDir, query, report }) {
    const [head] = await query<Head>(HEAD);
    if (head === undefined || head.revision === 0) return;
    const { child, succeeded } = command("load", "--data-dir", join(dataDir, OWN_FOLDER), "--node-id", NODE_ID, "--listen", ADDRESS);
    child.stdout.resume();
    await Promise.all([pipeline(lines(head, query), child.stdin), succeeded]);
    report(`Configuration: revision ${head.revision}.`);
  },
};

/** Writes the records of a dump. Returns its first line; undefined if it is empty. */
async function insertAll(dump: AsyncIterable<string>, query: Query): Promise<Head | undefined> {
  let head: Head | undefined;
  const waiting: object[] = [];
  let length = 0;
  const flush = () => query(INSERT, [JSON.stringify(waiting.splice(0)), head?.compactedTo ?? 0]);
  for await (const line of dump) {
    if (head === undefined) {
      head = JSON.parse(line) as Head;
      continue;
    }
    const record = JSON.parse(line) as DumpedRecord;
    waiting.push({ ...record, sortKey: sortKey(record.key).toString("hex") });
    length += line.length;
    if (waiting.length < AT_ONCE && length < AT_ONCE_LENGTH) continue;
    await flush();
    length = 0;
  }
  await flush();
  return head;
}

async function* lines(head: Head, query: Query): AsyncGenerator<string> {
  yield `${JSON.stringify(head)}\n`;
  await query(`DECLARE configuration CURSOR FOR ${RECORDS} ORDER BY revision, position`);
  for (;;) {
    const records = await query<DumpedRecord>(`FETCH ${AT_ONCE} FROM configuration`);
    if (records.length === 0) break;
    for (const record of records)
      yield `${JSON.stringify(record).replace(LINE_SEPARATORS, (found) => `\\u${found.charCodeAt(0).toString(16)}`)}\n`;
  }
  await query("CLOSE configuration");
}

/** Starts a command of Concordance. `succeeded` rejects with its message if it fails. */
function command(...args: string[]) {
  const { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } = process.env;
  const child = spawn(process.execPath, [COMMANDS, ...args], { env: { PATH, HOME, TMPDIR, NODE_COMPILE_CACHE } });
  const succeeded = Promise.all([text(child.stderr), once(child, "exit")]).then(([message, [code]]) => {
    if (code !== 0) throw new Error(`The configuration cannot be moved. ${message.trim()}`);
  });
  // The caller awaits it after the last line.
  succeeded.catch(() => undefined);
  return { child, succeeded };
}
