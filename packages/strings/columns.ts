import { stripVTControlCharacters } from "node:util";

/** Formats rows in columns. The last column is not padded. Pure. @param width columns of the terminal, which limit each line */
export function columns(rows: readonly (readonly string[])[], width = Number.POSITIVE_INFINITY): string {
  const lengthOf = (cell = "") => stripVTControlCharacters(cell).length;
  const widths = (rows[0] ?? []).map((_, index) => rows.reduce((widest, row) => Math.max(widest, lengthOf(row[index])), 0));
  return rows
    .map((row) =>
      row
        .map((cell, index) => (index === row.length - 1 ? cell : cell.padEnd((widths[index] ?? 0) + cell.length - lengthOf(cell))))
        .join("  "),
    )
    .map((line) => (line.length <= width ? line : `${line.slice(0, width - 1)}…`))
    .join("\n");
}
