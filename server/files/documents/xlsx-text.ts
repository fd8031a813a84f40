import { format, getFormatFromId, getFormatInfo, isValidFormat } from "numfmt";
import type { TextCollector } from "./extracted-text.ts";
import { type Attributes, type OfficePackage, relationshipTarget, type XmlVisitor } from "./office-package.ts";

/** Phonetic guides, and extensions, which reuse the names of other elements. */
const SKIPPED = ["rPh", "extLst", "AlternateContent"];

/** Days between the two epochs of Excel. */
const DAYS_TO_1904 = 1462;
/** Significant digits that Excel shows. */
const PRECISION = 15;

/** Tables that cells refer to by index. */
interface SharedTables {
  readonly strings: readonly string[];
  readonly styles: readonly NumberWriter[];
}

/**
 * Reads an Excel file: a line for each row that has content. A cell has its address unless it directly follows another.
 *
 * Libraries lose content that the reference promises, or accept damaged files:
 *
 * - `read-excel-file` 9.3 drops formulas and comments.
 * - SheetJS 0.20 and `hucre` 1.0 report no error for a truncated sheet.
 * - `exceljs` 4.4 reports no error for a missing sheet, and fails on the comments that openpyxl writes.
 * - `@borgar/xlsx-convert` 5.14 runs out of memory on 100,000 rows. It also unpacks whole parts outside the heap that the thread limits:
 *   a ZIP bomb of 720 kB takes 3 GiB.
 */
export async function readXlsx(office: OfficePackage, main: string, collector: TextCollector): Promise<void> {
  const related = await office.relationships(main);
  const sheets: Attributes[] = [];
  let is1904 = false;
  await office.read(main, {
    open(name, attributes) {
      if (name === "sheet") sheets.push(attributes);
      is1904 ||= name === "workbookPr" && ["1", "true"].includes(attributes["date1904"] ?? "");
    },
  });
  const styles = await readStyles(office, relationshipTarget(related, "styles"), is1904);
  const strings = await readStrings(office, relationshipTarget(related, "sharedStrings") ?? "xl/sharedStrings.xml");
  for (const { id, name, state = "visible" } of sheets) {
    if (!collector.continues()) return;
    collector.add(`\n# ${name}${state === "visible" ? "" : " (hidden)"}\n`);
    const path = related.find((relationship) => relationship.id === id)?.target;
    // Modules of macros are listed as sheets without a part.
    if (path === undefined) continue;
    await office.read(path, new SheetWriter(collector, { strings, styles }));
    const attached = await office.relationships(path);
    if (relationshipTarget(attached, "drawing") !== undefined) collector.add("[Charts, shapes or images]\n");
    await office.readOptional(relationshipTarget(attached, "comments"), {
      skipped: SKIPPED,
      open: (element, { ref }) => collector.add(element === "comment" ? `[Comment on ${ref}: ` : ""),
      text: (text, element) => collector.add(element === "t" ? oneLine(text) : ""),
      close: (element) => collector.add(element === "comment" ? "]\n" : ""),
    });
  }
}

async function readStrings(office: OfficePackage, path: string): Promise<string[]> {
  const strings: string[] = [];
  await office.readOptional(path, {
    skipped: SKIPPED,
    open(name) {
      if (name === "si") strings.push("");
    },
    text(text, element) {
      if (element === "t") strings[strings.length - 1] += text;
    },
  });
  return strings;
}

async function readStyles(office: OfficePackage, path: string | undefined, is1904: boolean): Promise<NumberWriter[]> {
  const patterns = new Map<string, string | undefined>();
  const styles: NumberWriter[] = [];
  await office.readOptional(path, {
    open(_name, { numFmtId = "0", formatCode }, parent) {
      if (parent === "numFmts") patterns.set(numFmtId, formatCode);
      if (parent === "cellXfs") styles.push(numberWriter(Number(numFmtId), patterns.get(numFmtId), is1904));
    },
  });
  return styles;
}

class SheetWriter implements XmlVisitor {
  readonly skipped = SKIPPED;
  readonly #collector: TextCollector;
  readonly #tables: SharedTables;
  #row = 0;
  #column = 0;
  /** Column of the row's last cell with content; null before the first. */
  #lastColumn: number | null = null;
  #cell = { type: "n", style: 0, value: "", inline: "", formula: "" };

  constructor(collector: TextCollector, tables: SharedTables) {
    this.#collector = collector;
    this.#tables = tables;
  }

  open(name: string, { r: address, t: type = "n", s: style }: Attributes): void {
    if (name === "row") [this.#row, this.#column, this.#lastColumn] = [Number(address ?? this.#row + 1), 0, null];
    if (name !== "c") return;
    this.#column = address === undefined ? this.#column + 1 : columnNumber(address);
    this.#cell = { type, style: Number(style ?? 0), value: "", inline: "", formula: "" };
  }

  text(text: string, element: string | undefined): void {
    if (element === "v") this.#cell.value += text;
    if (element === "t") this.#cell.inline += text;
    if (element === "f") this.#cell.formula += text;
  }

  close(name: string): void {
    if (name === "row" && this.#lastColumn !== null) this.#collector.add("\n");
    if (name !== "c") return;
    const { formula } = this.#cell;
    const text = oneLine(formula === "" ? this.#value() : `${this.#value()} (=${formula})`).trim();
    if (text === "") return;
    const address = this.#lastColumn === this.#column - 1 ? "" : `${columnName(this.#column)}${this.#row}: `;
    this.#collector.add(`${this.#lastColumn === null ? "" : "\t"}${address}${text}`);
    this.#lastColumn = this.#column;
  }

  #value(): string {
    const { type, style, value, inline } = this.#cell;
    if (inline !== "" || value === "") return inline;
    if (type === "b") return value === "1" || value === "true" ? "TRUE" : "FALSE";
    const number = Number(value);
    if (type === "s") return this.#tables.strings[number] ?? "[Damaged]";
    return type === "n" && Math.abs(number) <= Number.MAX_SAFE_INTEGER ? (this.#tables.styles[style] ?? plainNumber)(number) : value;
  }
}

/** Resolves the escapes of Excel, and replaces the characters that separate cells and rows. */
function oneLine(text: string): string {
  return text
    .replace(/_x([\da-fA-F]{4})_/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)))
    .replace(/[\t\r\n]+/g, " ");
}

function columnNumber(address: string): number {
  return [...(/[A-Z]{1,3}/i.exec(address)?.[0] ?? "")].reduce((column, letter) => column * 26 + Number.parseInt(letter, 36) - 9, 0);
}

function columnName(column: number): string {
  return column === 0 ? "" : columnName(Math.floor((column - 1) / 26)) + String.fromCharCode(65 + ((column - 1) % 26));
}

type NumberWriter = (value: number) => string;

const plainNumber: NumberWriter = (value) => String(Number.isInteger(value) ? value : Number(value.toPrecision(PRECISION)));

/**
 * Returns the function that writes the numbers of a cell format. Dates follow ISO 8601, and numbers are not rounded or grouped. Pure.
 *
 * @param custom pattern of the format, unless it is built in
 */
function numberWriter(id: number, custom: string | undefined, is1904: boolean): NumberWriter {
  // The built-in formats of East Asian locales include those of the others.
  const pattern = custom ?? getFormatFromId(id, "ja");
  if (!pattern || !isValidFormat(pattern)) return plainNumber;
  const { type, isDate, isPercent } = getFormatInfo(pattern);
  if (isPercent) return (value) => `${plainNumber(value * 100)}%`;
  // Postal codes and account numbers have leading zeros.
  if (/^00[0\\ -]*$/.test(pattern)) return (value) => format(pattern, value);
  if (!isDate) return plainNumber;
  const isDuration = /\[(?:h+|m+|s+)\]/i.test(pattern);
  return (value) => {
    if (isDuration || (type === "time" && value < 1)) return format("[hh]:mm:ss", value);
    return format(Number.isInteger(value) ? "yyyy-mm-dd" : "yyyy-mm-dd hh:mm:ss", is1904 ? value + DAYS_TO_1904 : value);
  };
}
