import { existsSync } from "node:fs";
import { copyFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import Database from "better-sqlite3";
import { createLogger } from "../../core/observability/logger.ts";
import { ACCOUNT_SECRETS } from "../../core/storage/data-folder/folder-rules.ts";
import { identityFolder } from "../../core/storage/data-folder/layout.ts";
import { type IdentityAnswers, OwnIdentity } from "../../identity/builtin/own-identity.ts";
import { PostgresAccounts } from "../../identity/provider/store/postgres-accounts.ts";
import { ACCOUNT_TABLES, accountsSchemaSql, MARKER_TABLE } from "../../identity/provider/store/postgres-tables.ts";
import { DATABASE_FILE } from "../../identity/provider/store/sqlite-accounts.ts";
import type { DataPart } from "../database/data-part.ts";
import type { Query } from "../database/database.ts";

type Row = Record<string, unknown>;

interface AccountTable {
  readonly name: string;
  /** The quoted name with its schema. */
  readonly table: string;
  readonly columns: string[];
}

/** Tables that others refer to. */
const FIRST = ["user", "session"];
/** Triggers add to this table while others are filled. */
const LAST = "sign_in_event";
/** Columns that each database fills itself. */
const OWN_COLUMNS = ["rowid", "position", "is_announced"];
/** Number of rows that one statement writes. */
const AT_ONCE = 500;
/** Interval of readiness checks, and time limit for the start of the identity process, in ms. */
const LOOK_MS = 100;
const START_MS = 120_000;

/** Moves people's accounts with their sessions, keys and secrets. */
export const ACCOUNTS_PART: DataPart = {
  async import({ dataDir, filesDir, databaseUrl, query, report, replaces }) {
    const path = join(identityFolder(dataDir), DATABASE_FILE);
    if (!existsSync(path)) {
      if (replaces) for (const { table } of await tablesOf(query, databaseUrl)) await query(`DELETE FROM ${table}`);
      return;
    }
    if (await dropUnusedTables(databaseUrl)) await createTables(dataDir, filesDir, databaseUrl, query);
    else if (!replaces) throw new Error("The cluster has accounts already. Import into an empty database.");
    const sqlite = new Database(path, { readonly: true });
    try {
      const known = sqlite.prepare("SELECT name FROM sqlite_schema WHERE type = 'table'").pluck().all();
      for (const { name, table } of await tablesOf(query, databaseUrl)) {
        await query(`DELETE FROM ${table}`);
        if (known.includes(name)) await insertRows(query, table, sqlite.prepare(`SELECT * FROM "${name}"`).all() as Row[]);
      }
      report(`Accounts: ${sqlite.prepare("SELECT count(*) FROM user").pluck().get()}.`);
    } finally {
      sqlite.close();
    }
  },

  async export({ dataDir, filesDir, databaseUrl, query, report }) {
    const tables = await tablesOf(query, databaseUrl);
    if (tables.length === 0) return;
    await createTables(filesDir, dataDir, null, query);
    const sqlite = new Database(join(identityFolder(dataDir), DATABASE_FILE), { fileMustExist: true });
    try {
      sqlite.exec("BEGIN");
      for (const { name, table, columns } of tables) {
        const order = columns.includes("position") ? "ORDER BY position" : "";
        const rows = await query<Row>(`SELECT * FROM ${table} ${order}`);
        const moved = columns.filter((column) => !OWN_COLUMNS.includes(column));
        const insert = sqlite.prepare(`INSERT INTO "${name}" (${quoted(moved)}) VALUES (${moved.map(() => "?").join()})`);
        sqlite.exec(`DELETE FROM "${name}"`);
        for (const row of rows) insert.run(moved.map((column) => forSqlite(row[column])));
      }
      sqlite.exec("COMMIT");
      report(`Accounts: ${sqlite.prepare("SELECT count(*) FROM user").pluck().get()}.`);
    } finally {
      sqlite.close();
    }
  },
};

/** Returns the tables of accounts in PostgreSQL, in the order in which they are filled. */
async function tablesOf(query: Query, databaseUrl: string): Promise<AccountTable[]> {
  const rank = (name: string) => (FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length + Number(name === LAST));
  const sql = `
    SELECT table_name::text AS name, format('%I.%I', table_schema, table_name) AS table, array_agg(column_name::text) AS columns
    FROM information_schema.columns WHERE table_schema = ${accountsSchemaSql(databaseUrl)} AND table_name = ANY ($1) GROUP BY 1, 2`;
  const tables = await query<AccountTable>(sql, [ACCOUNT_TABLES]);
  if (!tables.some(({ name }) => name === MARKER_TABLE)) return [];
  return tables.sort((a, b) => rank(a.name) - rank(b.name));
}

async function insertRows(query: Query, table: string, rows: readonly Row[]): Promise<void> {
  const columns = quoted(Object.keys(rows[0] ?? {}).filter((column) => !OWN_COLUMNS.includes(column)));
  const sql = `INSERT INTO ${table} (${columns}) SELECT ${columns} FROM json_populate_recordset(NULL::${table}, $1)`;
  // PostgreSQL rejects the character U+0000.
  const storable = (_: string, value: unknown) => (typeof value === "string" ? value.replaceAll("\0", "\ufffd") : value);
  for (let from = 0; from < rows.length; from += AT_ONCE) await query(sql, [JSON.stringify(rows.slice(from, from + AT_ONCE), storable)]);
}

/** Removes the signing key of an empty cluster, as other secrets replace its own. Returns false if there are accounts. */
async function dropUnusedTables(databaseUrl: string): Promise<boolean> {
  const accounts = new PostgresAccounts(databaseUrl);
  try {
    if (!(await accounts.tables()).includes("user")) return true;
    if ((await accounts.query('SELECT FROM "user" LIMIT 1')).length > 0) return false;
    await accounts.run("DROP TABLE IF EXISTS jwks");
    return true;
  } finally {
    await accounts.close();
  }
}

/** Copies the secrets, and lets an identity process create the tables at the destination: only its library knows them. */
async function createTables(from: string, to: string, databaseUrl: string | null, query: Query): Promise<void> {
  const folder = identityFolder(to);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  if (from !== to) await copyFile(join(from, ACCOUNT_SECRETS), join(to, ACCOUNT_SECRETS));
  const identity = new OwnIdentity({
    ...{ publicUrl: "http://localhost", folder, databaseUrl, smtpUrl: null, mailFrom: "", isOpen: false, providerNetworks: [] },
    // Without accounts and requests, it asks nothing else.
    answers: { companies: async () => ({ providers: [], unreadable: [], offered: [] }) } as Pick<
      IdentityAnswers,
      "companies"
    > as IdentityAnswers,
    onEnded: () => undefined,
    logger: createLogger("silent"),
  });
  try {
    const deadline = performance.now() + START_MS;
    while (identity.url === null) {
      if (identity.failure !== null || performance.now() > deadline) {
        throw new Error(`The tables of accounts cannot be created. ${identity.failure ?? "The identity process does not start."}`);
      }
      // Keeps the transaction of the move from being ended as idle.
      await Promise.all([query("SELECT"), delay(LOOK_MS)]);
    }
  } finally {
    await identity.close();
  }
}

function quoted(columns: readonly string[]): string {
  return columns.map((column) => `"${column}"`).join(", ");
}

function forSqlite(value: unknown): unknown {
  if (value instanceof Date) return value.toISOString();
  return typeof value === "boolean" ? Number(value) : value;
}
