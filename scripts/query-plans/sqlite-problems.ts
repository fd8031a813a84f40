import type Database from "better-sqlite3";
import { SINGLE_KEYS, SMALL } from "./exceptions.ts";
import type { Problem, SourceStatement } from "./statements.ts";

const TREE_BY_ROOT_PAGE = 'SELECT tbl_name AS "table", name AS "index" FROM sqlite_schema WHERE rootpage = ?';
/** Flag of a cursor that is used only to look for equal keys. */
const SEEKS_EQUAL = 0x02;
const CONDITIONS =
  /^(Eq|Ne|Lt|Le|Gt|Ge|If|IfNot|IsNull|NotNull|Found|NotFound|SeekRowid|SeekG[ET]|SeekL[ET]|IdxG[ET]|IdxL[ET]|Rewind|Filter|Yield)$/;

/**
 * Returns the scans of growing tables in all texts of a statement, or the error if none of its texts can be prepared.
 *
 * @param schemas the databases that it may be meant for; the first one that accepts a text counts
 */
export function sqliteProblems(statement: SourceStatement, schemas: readonly Database.Database[]): Problem[] {
  const errors: string[] = [];
  const planned = statement.texts.flatMap((text) => {
    for (const database of schemas) {
      try {
        return { text, scans: scansOf(database, withColumns(database, text)) };
      } catch (error) {
        errors.push((error as Error).message);
      }
    }
    // Branches that exclude each other can combine to a text that never runs.
    return [];
  });
  if (planned.length === 0) return [{ statement, text: statement.texts[0] ?? "", fault: `cannot be planned (${errors[0]})` }];
  return planned.flatMap(({ text, scans }) =>
    scans
      .filter(({ table, index, keys }) => !SMALL.has(table) && !SMALL.has(index) && !keys.some((key) => SINGLE_KEYS.has(key)))
      .map(({ table, index }) => ({ statement, text, fault: index === table ? `scans ${table}` : `scans ${table} by ${index}` })),
  );
}

/** Puts a column of the table in the place of columns that are known only at run time, such as those of `toSql`. */
export function withColumns(database: Database.Database, sql: string): string {
  const [, start, table = ""] = /^(?:UPDATE|INSERT(?: OR \w+)? INTO) ((\w+) (?:SET |\())\?/.exec(sql) ?? [];
  if (start === undefined) return sql;
  const column = database
    .prepare("SELECT name FROM pragma_table_info(?) WHERE instr(?, name) = 0 ORDER BY cid DESC")
    .pluck()
    .get(table, sql);
  return sql
    .replace("DO UPDATE SET ?", `DO UPDATE SET ${column} = excluded.${column}`)
    .replace(`${start}?`, start.endsWith("(") ? `${start}${column}` : `${start}${column} = ?`);
}

/** A loop over rows whose number the statement does not limit. */
export interface Scan {
  readonly table: string;
  /** The index that it reads; the name of the table if there is none. */
  readonly index: string;
  /** The leading columns of the index that it compares for equality. */
  readonly keys: readonly string[];
}

/** A row of `EXPLAIN` (https://sqlite.org/opcode.html). Unlike `EXPLAIN QUERY PLAN`, it shows filters, limits and triggers. */
interface Instruction {
  readonly addr: number;
  readonly opcode: string;
  readonly p1: number;
  readonly p2: number;
  readonly p3: number;
  readonly p4: string | null;
  readonly p5: number;
}

/**
 * Returns the loops of a statement that may read any number of rows. A loop is bounded by a range with two ends, by a `LIMIT` if it skips no row
 * and nothing is sorted, in a `DELETE` if it deletes each row of a range, and if it checks a foreign key. Equal keys are left to the caller.
 *
 * @throws SqliteError if the statement does not fit the schema
 */
export function scansOf(database: Database.Database, sql: string): Scan[] {
  const withoutParameters = sql.replace(/'[^']*'|(\?\d*|[@:$][a-z]\w*)/gi, (text, parameter) => (parameter === undefined ? text : "@p"));
  const programs: Instruction[][] = [];
  for (const instruction of database.prepare<[object], Instruction>(`EXPLAIN ${withoutParameters}`).all({ p: null })) {
    // Triggers and actions of foreign keys follow as separate programs.
    if (instruction.addr === 0) programs.push([]);
    programs.at(-1)?.push(instruction);
  }
  const isDeletion = sql.startsWith("DELETE");
  return programs.flatMap((program) =>
    program.flatMap((end) => (/^(Next|Prev|Count)$/.test(end.opcode) ? scanOf(database, program, end, isDeletion) : [])),
  );
}

/** @param end the instruction that moves to the next row, and jumps to the start of the loop; or one that counts all rows */
function scanOf(database: Database.Database, program: readonly Instruction[], end: Instruction, isDeletion: boolean): Scan[] {
  const open = lastOnCursor(program, end, /^(OpenRead|OpenWrite|ReopenIdx)$/);
  const tree = database.prepare<[number], Pick<Scan, "table" | "index">>(TREE_BY_ROOT_PAGE).get(open?.p2 ?? -1);
  // Temporary tables are filled by other loops.
  if (open === undefined || tree === undefined) return [];
  if (end.opcode === "Count") return [{ ...tree, keys: [] }];
  const body = program.slice(end.p2, end.addr);
  const has = (opcode: string) => body.some((instruction) => instruction.opcode === opcode);
  const isRange = (open.p5 & SEEKS_EQUAL) === 0;
  const { keys, hasTwoEnds, isOnRowids } = boundsOf(program, end);
  // If an index provides the order up to ties, SQLite compares each row with the one before, and sorts only the ties.
  const isSorted = (has("SorterInsert") || has("Sequence")) && !has("Compare");
  const isBounded = isRange ? hasTwoEnds && (isOnRowids || !isSorted) : has("FkCounter");
  const deletesRange = isDeletion && keys > 0 && !skipsRows(body, end, end.addr - 1);
  if (isBounded || deletesRange || (!isSorted && stopsAtLimit(body, end))) return [];
  const columns = database.prepare<[string], string>("SELECT name FROM pragma_index_xinfo(?) ORDER BY seqno").pluck().all(tree.index);
  return [{ ...tree, keys: columns.slice(0, Math.max(0, isRange ? keys - 1 : keys)) }];
}

function lastOnCursor(program: readonly Instruction[], end: Instruction, opcodes: RegExp): Instruction | undefined {
  return program.findLast(({ addr, opcode, p1 }) => addr < end.addr && p1 === end.p1 && opcodes.test(opcode));
}

/** Returns how many columns of its index a loop compares, and whether the last of them has a lower and an upper end. */
function boundsOf(program: readonly Instruction[], end: Instruction): { keys: number; hasTwoEnds: boolean; isOnRowids: boolean } {
  const [first, second] = program.slice(end.p2, end.addr);
  const isOnRowids = first?.opcode === "Rowid" && /^[GL][et]$/.test(second?.opcode ?? "") && (second?.p2 ?? 0) > end.addr;
  const stop = program.slice(end.p2, end.addr).find(({ opcode, p1 }) => p1 === end.p1 && /^Idx[GL][ET]$/.test(opcode));
  const stopKeys = isOnRowids ? 1 : Number(stop?.p4 ?? 0);
  const start = lastOnCursor(program, end, /^(Rewind|Last|Seek[GL][ET])$/);
  if (start === undefined || !start.opcode.startsWith("Seek")) return { keys: stopKeys, hasTwoEnds: false, isOnRowids };
  const startKeys = Number(start.p4 ?? 1);
  // SQLite makes NULL the lower end of a range that has none.
  const endsAtNull = program.slice(start.addr - 3, end.p2).some(({ opcode, p2 }) => opcode === "Null" && p2 === start.p3 + startKeys - 1);
  return { keys: Math.max(startKeys, stopKeys), hasTwoEnds: startKeys === stopKeys && !endsAtNull, isOnRowids };
}

/** Whether each row of a loop counts towards a `LIMIT`, or the first one is the result of `min` or `max`. */
function stopsAtLimit(body: readonly Instruction[], end: Instruction): boolean {
  const exits = body.filter(({ p2 }) => p2 > end.addr);
  const afterSortingTies = body.some(({ opcode }) => opcode === "ResetSorter") ? exits.find(({ opcode }) => opcode === "IfNot") : undefined;
  const limit =
    afterSortingTies ?? exits.find(({ opcode, addr }) => opcode === "DecrJumpZero" || (opcode === "Goto" && addr === end.addr - 1));
  // The first row has no ties before it.
  const checked = body.filter((_, at) => afterSortingTies === undefined || body[at + 1]?.opcode !== "Compare");
  return limit !== undefined && !skipsRows(checked, end, limit.addr);
}

/** Whether a condition or a join can lead past an instruction to the next row. */
function skipsRows(body: readonly Instruction[], end: Instruction, address: number): boolean {
  return body.some(({ addr, opcode, p2 }) => addr < address && p2 > address && p2 <= end.addr && CONDITIONS.test(opcode));
}
