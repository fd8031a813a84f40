import { parseExact } from "../../../packages/json/exact-json.ts";
import type { SqlValue } from "./requests.ts";

/** A row by the names of its columns. */
export type Row = Readonly<Record<string, SqlValue>>;

/** The conversion of a field that is not stored as it is. */
interface Conversion<Value> {
  readonly read: (row: Row) => Value;
  readonly write: (value: Value) => [column: string, value: SqlValue][];
}

/** The mapping between a type and a table: the name of each field's column, or its conversion. The compiler reports a missing field. */
export type Columns<Fields> = {
  readonly [Name in keyof Fields]-?: Conversion<Fields[Name]> | (Fields[Name] & {} extends string | number ? string : never);
};

/** Stores a field as JSON, and null as `NULL`. */
export function json<Value>(column: string): Conversion<Value> {
  return {
    read: (row) => parseExact(String(valueIn(row, column))) as Value,
    write: (value) => [[column, value === null ? null : JSON.stringify(value)]],
  };
}

/** Stores a boolean as 0 or 1. */
export function flag(column: string): Conversion<boolean> {
  return { read: (row) => valueIn(row, column) === 1, write: (value) => [[column, Number(value)]] };
}

/** Stores the fields of an object in separate columns. The object is null if its first field is. */
export function group<Value extends object | null>(columns: NoInfer<Columns<NonNullable<Value>>>): Conversion<Value> {
  const nulls = Object.fromEntries(Object.keys(columns).map((field) => [field, null]));
  return {
    read(row) {
      const value = fromRow(columns, row);
      return (Object.values(value)[0] === null ? null : value) as Value;
    },
    write: (value) => pairsOf(columns, value ?? nulls),
  };
}

export function fromRow<Fields>(columns: Columns<Fields>, row: Row): Fields {
  const fields: Record<string, unknown> = {};
  for (const [field, column] of columnEntries(columns))
    fields[field] = typeof column === "string" ? valueIn(row, column) : column.read(row);
  return fields as Fields;
}

export function fromRows<Fields>(columns: Columns<Fields>, rows: readonly Row[]): Fields[] {
  return rows.map((row) => fromRow(columns, row));
}

/** The parts of an `INSERT` or `UPDATE` that write some fields. */
export interface SqlParts {
  /** `a, b` */
  readonly names: string;
  /** `?, ?` */
  readonly placeholders: string;
  /** `a = ?, b = ?` */
  readonly assignments: string;
  /** `a = excluded.a, b = excluded.b`, for `ON CONFLICT`. */
  readonly replacements: string;
  readonly values: SqlValue[];
}

/** Returns the SQL that writes fields. Leaves out those that are undefined or not in `columns`. */
export function toSql<Fields>(columns: Columns<Fields>, fields: NoInfer<Partial<Fields>>): SqlParts {
  const pairs = pairsOf(columns, fields);
  return {
    names: pairs.map(([name]) => name).join(", "),
    placeholders: pairs.map(() => "?").join(", "),
    assignments: pairs.map(([name]) => `${name} = ?`).join(", "),
    replacements: pairs.map(([name]) => `${name} = excluded.${name}`).join(", "),
    values: pairs.map(([, value]) => value),
  };
}

function pairsOf(columns: object, fields: object): [string, SqlValue][] {
  return columnEntries(columns).flatMap(([field, column]): [string, SqlValue][] => {
    const value = (fields as Record<string, unknown>)[field];
    if (value === undefined) return [];
    return typeof column === "string" ? [[column, value as SqlValue]] : column.write(value);
  });
}

function columnEntries(columns: object): [field: string, column: string | Conversion<unknown>][] {
  return Object.entries(columns);
}

function valueIn(row: Row, column: string): SqlValue {
  const value = row[column];
  if (value === undefined) throw new Error(`The row has no column "${column}". Add it with a migration, or select it.`);
  return value;
}
