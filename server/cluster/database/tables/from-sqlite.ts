import type { Migration } from "../../../core/storage/schema/schema.ts";
import { firstStatistics } from "./first-statistics.ts";
import { inByteOrder, scopedToTenant, TENANT, tenantView } from "./scopes.ts";

/* Derives migrations of PostgreSQL from those of a registry. Released migrations contain the results, so only add constructs. */

const TYPES: Readonly<Record<string, string>> = { TEXT: 'text COLLATE "C"', INTEGER: "bigint", REAL: "double precision" };

/* The patterns match normalized text, in which a number in quotes stands for each string. */
const NAME = "[a-z_][a-z0-9_]*";
const NAMES = `${NAME}(?:, ${NAME})*`;
const LITERAL = String.raw`(?:-?\d+(?:\.\d+)?|'\d+')`;
const TERM = `${NAME} (?:IS (?:NOT )?NULL|(?:[<>]=?|=|<>) ${LITERAL})`;
// `SET NULL` would also clear the tenant.
const TARGET = String.raw`REFERENCES (${NAME}) \((${NAMES})\)( ON DELETE CASCADE)?`;
const whole = (pattern: string) => new RegExp(`^${pattern}$`);
const TABLE = whole(String.raw`CREATE TABLE (${NAME}) \((.+)\) STRICT(, WITHOUT ROWID)?`);
const INDEX = whole(String.raw`CREATE (UNIQUE )?INDEX (${NAME}) ON (${NAME}) \((${NAMES})\)( WHERE ${TERM}(?: (?:AND|OR) ${TERM})*)?`);
const NEW_COLUMN = whole(`ALTER TABLE (${NAME}) ADD (?:COLUMN )?(.+)`);
const COLUMN = whole(`(?!tenant_id )(${NAME}) (TEXT|INTEGER|REAL)((?: NOT NULL| DEFAULT ${LITERAL})*)`);
const KEY = whole(String.raw`(PRIMARY KEY|UNIQUE) \((${NAMES})\)`);
const FOREIGN_KEY = whole(String.raw`FOREIGN KEY \((${NAMES})\) ${TARGET}`);
const KEY_OF_COLUMN = new RegExp(` (PRIMARY KEY|UNIQUE|${TARGET})`, "g");

interface Table {
  readonly sql: string;
  /** The `INTEGER PRIMARY KEY`. */
  readonly numbered: string | undefined;
  readonly foreignKeys: readonly string[];
}

type Reject = (part: string, reason?: string) => never;

/**
 * Returns one step of PostgreSQL for each version of a registry since `first`. Pure.
 *
 * @param overrides the SQL of migrations that are not derived
 * @throws Error if a migration has a construct that cannot be derived
 */
export function stepsSince(first: number, declared: readonly Migration[], overrides: ReadonlyMap<Migration, string>): string[] {
  const sorted = declared
    .filter(({ database, version }) => database === "registry" && version >= first)
    .sort((one, other) => one.version - other.version || (one.part ?? 1) - (other.part ?? 1));
  const versions = Map.groupBy(sorted, ({ version }) => version);
  return [...versions.values()].map((parts) => parts.map((part) => overrides.get(part) ?? fromSqlite(part)).join("\n"));
}

/** Adds the tenant to each table, key and index, and creates the views. @throws Error as `stepsSince` */
export function fromSqlite({ version, part = 1, sql }: Migration): string {
  const strings: string[] = [];
  const withStrings = (text: string) => text.replace(/'(\d+)'/g, (_, index: string) => strings[Number(index)] as string);
  const reject: Reject = (text, reason = "is not understood") => {
    throw new Error(
      `Version ${version}, part ${part} of the registry cannot be derived for PostgreSQL: "${withStrings(text)}" ${reason}. ` +
        "Rewrite it, or add the migration to OVERRIDES in server/cluster/database/schema.ts.",
    );
  };
  const statements = sql
    .replace(/(?:'[^']*')+|--.*/g, (text) => (text.startsWith("--") ? " " : `'${strings.push(text) - 1}'`))
    .replace(/\s*([(),;])\s*|\s+/g, (_, sign = "") => ({ "(": " (", ")": ") ", ",": ", ", ";": ";" })[sign as string] ?? " ")
    .replace(/ (?=[ ),])/g, "")
    .split(";")
    .flatMap((statement) => statement.trim() || []);
  const tables = new Map<string, Table>();
  const derived = statements.map((statement) => {
    const [, name, items = "", withoutRowId] = TABLE.exec(statement) ?? [];
    if (name === undefined) return newColumn(statement, reject) ?? newIndex(statement, tables, reject) ?? reject(statement);
    const table = newTable(name, items, withoutRowId === undefined, reject);
    tables.set(name, table);
    return table.sql;
  });
  if (tables.size === 0) return withStrings(derived.join("\n"));
  // Foreign keys come last, because the sample rows violate them.
  const statistics = firstStatistics(`relname IN (${[...tables.keys()].map((name) => `'registry_${name}'`).join(", ")})`);
  return [withStrings(derived.join("\n")), statistics, ...[...tables.values()].flatMap(({ foreignKeys }) => foreignKeys)].join("\n");
}

function newTable(name: string, text: string, hasRowId: boolean, reject: Reject): Table {
  const items = text.split(/, (?![^(]*\))/).flatMap(withSeparateKeys);
  const [columns, keys, foreignKeys]: [string[], string[], string[]] = [[], [], []];
  let numbered: string | undefined;
  for (const item of items) {
    const [, kind, names] = KEY.exec(item) ?? [];
    const [, from, parent, to, action = ""] = FOREIGN_KEY.exec(item) ?? [];
    if (kind !== undefined) keys.push(`${kind} (tenant_id, ${names})`);
    else if (from === undefined) columns.push(column(item, reject));
    else foreignKeys.push(`FOREIGN KEY (tenant_id, ${from}) REFERENCES registry_${parent} (tenant_id, ${to})${action}`);
    if (kind === "PRIMARY KEY" && hasRowId && items.some((other) => other.startsWith(`${names} INTEGER`))) numbered = names;
  }
  return {
    sql: `CREATE TABLE registry_${name} (${[...columns, inByteOrder(TENANT), ...keys].join(", ")});${scopedToTenant(name, numbered)}`,
    numbered,
    foreignKeys: foreignKeys.map((key) => `ALTER TABLE registry_${name} ADD ${key};`),
  };
}

/** Turns the keys in the definition of a column into constraints of the table. */
function withSeparateKeys(item: string): string[] {
  const [name] = new RegExp(`^${NAME}`).exec(item) ?? [];
  if (name === undefined) return [item];
  const keys = [...item.matchAll(KEY_OF_COLUMN)].map(([, key, parent]) => (parent ? `FOREIGN KEY (${name}) ${key}` : `${key} (${name})`));
  return [item.replace(KEY_OF_COLUMN, ""), ...keys];
}

function column(definition: string, reject: Reject): string {
  const [, name, type = "", rest] = COLUMN.exec(definition) ?? reject(definition);
  return `${name} ${TYPES[type]}${rest}`;
}

function newColumn(statement: string, reject: Reject): string | undefined {
  const [, table, definition = ""] = NEW_COLUMN.exec(statement) ?? [];
  return table && `ALTER TABLE registry_${table} ADD ${column(definition, reject)};\n${tenantView(table)}`;
}

function newIndex(statement: string, tables: ReadonlyMap<string, Table>, reject: Reject): string | undefined {
  const [, unique = "", name, table = "", names = "", condition = ""] = INDEX.exec(statement) ?? [];
  if (name === undefined) return undefined;
  const { numbered } = tables.get(table) ?? reject(statement, "would reset the first statistics of an existing table");
  // In SQLite, each index ends with the number of the row.
  const columns = new Set(["tenant_id", ...names.split(", "), ...(unique === "" && numbered !== undefined ? [numbered] : [])]);
  return `CREATE ${unique}INDEX ${name} ON registry_${table} (${[...columns].join(", ")})${condition};`;
}
