import type Database from "better-sqlite3";
import { withColumns } from "./sqlite-problems.ts";
import type { SourceStatement } from "./statements.ts";

/** The use of a table by a statement. */
interface TableUse {
  readonly statement: SourceStatement;
  readonly module: string;
  /** Tables of different databases may have the same name. */
  readonly database: Database.Database;
  readonly table: string;
  readonly access: "reads" | "writes";
}

/** The folder of the module that a file belongs to. */
const MODULE =
  /^server\/(?:(?:core|features|files|transports|identity\/people|identity|repositories(?=\/(?:comparisons|reviews|landings)\/))\/)?[^/]+\/|^packages\/[^/]+\//;
/** Applies the event log to the tables of all modules, in the writer thread. */
const EVENT_LOG = "server/core/storage/";
/** The entries of a tenant, which exist for other modules to follow, and the one row that identifies the database of a session. */
const READ_BY_ALL = new Set(["journal", "session"]);
const TABLE = /\b(?:(INTO|DELETE FROM|UPDATE)|FROM|JOIN) "?(\w+)/g;
/** For example `@reads members, roles: the reason`. */
const REASON = /@(reads|writes) (\w+(?:, \w+)*): \w/g;

/**
 * Returns a line for each use of a table outside of the module that owns it, unless a comment in the file gives a reason, and for each
 * needless reason. The owner is the module with the most statements that write the table, or else that read it.
 *
 * @param code source by path
 * @param schemasOf returns the databases that the statements of a file may be meant for, the likeliest first
 */
export function ownershipProblems(
  statements: readonly SourceStatement[],
  code: ReadonlyMap<string, string>,
  schemasOf: (path: string) => readonly Database.Database[],
): string[] {
  const uses = statements.filter(({ path }) => !path.startsWith(EVENT_LOG)).flatMap((one) => usesOf(one, schemasOf(one.path)));
  const ofTables = [...Map.groupBy(uses, ({ database }) => database).values()].flatMap((all) => [
    ...Map.groupBy(all, ({ table }) => table).values(),
  ]);
  const reasons = new Set(
    [...code].flatMap(([path, source]) =>
      [...source.matchAll(REASON)].flatMap(([, access, tables = ""]) => tables.split(", ").map((table) => `${path} @${access} ${table}`)),
    ),
  );
  const needless = new Set(reasons);
  const problems = ofTables.flatMap((ofTable) => {
    const owner = ownerOf(ofTable);
    return ofTable.flatMap(({ statement: { path, line }, module, table, access }) => {
      if (module === owner || (READ_BY_ALL.has(table) && access === "reads")) return [];
      const reason = [access, "writes"].map((stated) => `${path} @${stated} ${table}`).find((key) => reasons.has(key));
      if (reason !== undefined) needless.delete(reason);
      const remedy = `Call its store, or explain in a comment "@${access} ${table}: why".`;
      return reason === undefined ? `${path}:${line} ${access} ${table}, which belongs to ${owner}. ${remedy}` : [];
    });
  });
  return [...problems, ...[...needless].map((reason) => `needless reason: ${reason}`)];
}

function ownerOf(uses: readonly TableUse[]): string | undefined {
  const writes = (own: readonly TableUse[]) => own.filter(({ access }) => access === "writes").length;
  const modules = [...Map.groupBy(uses, ({ module }) => module)];
  return modules.sort(([, left], [, right]) => writes(right) - writes(left) || right.length - left.length)[0]?.[0];
}

/** Returns nothing for a statement that no database accepts, such as one for PostgreSQL. */
function usesOf(statement: SourceStatement, schemas: readonly Database.Database[]): TableUse[] {
  const module = MODULE.exec(statement.path)?.[0] ?? statement.path;
  const uses = new Map<string, TableUse>();
  for (const text of statement.texts) {
    const database = schemas.find((schema) => accepts(schema, text));
    if (database === undefined) continue;
    const isTable = database.prepare("SELECT 1 FROM sqlite_schema WHERE type IN ('table', 'view') AND name = ?");
    for (const [, write, table = ""] of text.matchAll(TABLE)) {
      if (isTable.get(table) === undefined || uses.get(table)?.access === "writes") continue;
      uses.set(table, { statement, module, database, table, access: write === undefined ? "reads" : "writes" });
    }
  }
  return [...uses.values()];
}

export function accepts(database: Database.Database, sql: string): boolean {
  try {
    database.prepare(withColumns(database, sql));
    return true;
  } catch {
    return false;
  }
}
