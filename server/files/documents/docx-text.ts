import type { TextCollector } from "./extracted-text.ts";
import { type Attributes, type OfficePackage, type Relationship, relationshipTarget, type XmlVisitor } from "./office-package.ts";

/** Parts that follow the body, in this order. */
const FURTHER_PARTS = ["footnotes", "endnotes", "comments", "header", "footer"];
/** Texts before and after the content of elements. Tracked changes are written as CriticMarkup. */
const DELIMITERS: ReadonlyMap<string, readonly [before: string, after: string]> = new Map([
  ["ins", ["{++", "++}"]],
  ["moveTo", ["{++", "++}"]],
  ["del", ["{--", "--}"]],
  ["moveFrom", ["{--", "--}"]],
  ["hdr", ["\n[Header] ", ""]],
  ["ftr", ["\n[Footer] ", ""]],
  ["txbxContent", [" [", "] "]],
  // Equations.
  ["num", ["(", ")"]],
  ["den", ["/(", ")"]],
  ["sup", ["^(", ")"]],
  ["sub", ["_(", ")"]],
  ["rad", ["√(", ")"]],
  ["d", ["(", ")"]],
]);
const CHARACTERS: ReadonlyMap<string, string> = new Map(
  Object.entries({ tab: "\t", ptab: "\t", br: "\n", cr: "\n", noBreakHyphen: "-", sym: "[Symbol]", imagedata: "[Image]" }),
);
const NOTE = /^(footnote|endnote|comment)(Reference)?$/;

const MAX_LIST_LEVEL = 8;
const MAX_STYLE_INHERITANCE = 10;
const ROMAN = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];

/**
 * Reads a Word file as text that resembles Markdown.
 *
 * Libraries lose content that the reference promises. `mammoth` 1.13 and `word-extractor` 1.0 drop deleted text and list numbers, and do
 * not mark insertions. `mammoth` also drops headers and footers, and unpacks whole parts outside the heap that the thread limits: a ZIP
 * bomb of 750 kB takes 2 GiB.
 */
export async function readDocx(office: OfficePackage, main: string, collector: TextCollector): Promise<void> {
  const related = await office.relationships(main);
  const numbering = new DocxNumbering();
  for (const type of ["styles", "numbering"]) await office.readOptional(relationshipTarget(related, type), numbering);
  await office.read(main, new PartWriter(collector, numbering, related));
  for (const { target } of FURTHER_PARTS.flatMap((part) => related.filter(({ type }) => type === part))) {
    await office.readOptional(target, new PartWriter(collector, numbering, await office.relationships(target)));
  }
  if (relationshipTarget(related, "aFChunk") !== undefined)
    collector.problems.add("Content that is embedded in another format was not read.");
}

class PartWriter implements XmlVisitor {
  /** Copies for older programs, former formatting, tab stops, and phonetic guides. */
  readonly skipped = ["Fallback", "rPr", "pPrChange", "tcPrChange", "tabs", "rt"];
  readonly #collector: TextCollector;
  readonly #numbering: DocxNumbering;
  readonly #links: ReadonlyMap<string, string>;
  /** Delimiters of the open elements. They are written only if the element has text. */
  readonly #open: { before: string; after: string }[] = [];
  /** Number of open elements whose `before` is written. */
  #written = 0;
  /** Number of columns of each open table cell. */
  readonly #cells: number[] = [];
  #paragraph: ElementValues = {};
  /** Entries and state of the open check box or drop-down list. */
  #field = { entries: [] as string[], values: {} as ElementValues };

  constructor(collector: TextCollector, numbering: DocxNumbering, related: readonly Relationship[]) {
    this.#collector = collector;
    this.#numbering = numbering;
    this.#links = new Map(related.map(({ id, target }) => [id, target]));
  }

  open(name: string, attributes: Attributes, parent: string | undefined): void {
    const [before, after] = this.#delimitersOf(name, attributes);
    this.#open.push({ before, after });
    const { val } = attributes;
    if (name === "pPr") this.#paragraph = {};
    else if (parent === "pPr" || parent === "numPr") this.#paragraph[name] = val;
    else if (name === "ffData") this.#field = { entries: [], values: {} };
    else if (name === "listEntry") this.#field.entries.push(val ?? "");
    else if (parent === "checkBox" || parent === "ddList") this.#field.values[name] = val ?? "1";
    else if (name === "tc") this.#cells.push(1);
    else if (name === "gridSpan" && /^\d\d?$/.test(val ?? "")) this.#cells.splice(-1, 1, Number(val));
    else this.#write(emptyElementText(name, attributes));
  }

  text(text: string, element: string | undefined): void {
    if (element === "t" || element === "delText") this.#write(text);
  }

  close(name: string): void {
    const after = this.#open.pop()?.after ?? "";
    if (this.#written > this.#open.length) {
      this.#written--;
      this.#write(after);
    }
    const parent = this.#open.at(-1);
    if (name === "pPr" && parent !== undefined) parent.before = this.#numbering.prefixOf(this.#paragraph);
    const { default: preset = "0", checked = preset, result = preset } = this.#field.values;
    if (name === "checkBox") this.#write(["1", "true", "on"].includes(checked) ? "☒" : "☐");
    if (name === "ddList") this.#write(this.#field.entries[Number(result)] ?? "");
    // The cells of a nested table must not shift the columns of the outer one.
    if (name === "tc") this.#write((this.#cells.length > 1 ? "; " : "| ").repeat(this.#cells.pop() ?? 1));
  }

  #delimitersOf(name: string, { id = "", author }: Attributes): readonly [string, string] {
    if (name === "p" || name === "tbl") return ["", "\n"];
    if (name === "tr") return this.#cells.length === 0 ? ["| ", "\n"] : ["(", ") "];
    if (name === "hyperlink" && this.#links.has(id)) return ["[", `](${this.#links.get(id)})`];
    const [, note, reference] = NOTE.exec(name) ?? [];
    if (note !== undefined && reference === undefined) return [`\n[${note} ${id}${author ? `, ${author}` : ""}]: `, ""];
    return DELIMITERS.get(name) ?? ["", ""];
  }

  #write(text: string): void {
    if (text === "") return;
    for (const { before } of this.#open.slice(this.#written)) this.#collector.add(before);
    this.#written = this.#open.length;
    this.#collector.add(this.#cells.length === 0 ? text : text.replaceAll("\n", " "));
  }
}

/** Returns the text that an empty element stands for. */
function emptyElementText(name: string, { id, descr, val = "" }: Attributes): string {
  if (name === "docPr") return descr ? `[Image: ${descr}]` : "[Image]";
  if (name === "chr") return val;
  const [, note, reference] = NOTE.exec(name) ?? [];
  return reference === undefined ? (CHARACTERS.get(name) ?? "") : `[${note} ${id}]`;
}

/** Values of the child elements of a style, a paragraph's properties or a list level, by their names. */
type ElementValues = Record<string, string | undefined>;

/** Reads the styles and lists of a Word file, and numbers its paragraphs. The file does not store the numbers, but its text cites them. */
class DocxNumbering implements XmlVisitor {
  readonly skipped = ["rPr", "latentStyles", "pPrChange"];
  /** By keys such as `style Title`, `num 1`, and for levels `abstractNum 2/0` or `num 1/0`. */
  readonly #definitions = new Map<string, ElementValues>();
  /** Current number of each level, by abstract list. */
  readonly #counters = new Map<string, number[]>();
  /** Levels that have had a paragraph. */
  readonly #used = new Set<string>();
  #owner = "";
  #values: ElementValues = {};

  open(name: string, { val, styleId, abstractNumId, numId, ilvl }: Attributes): void {
    if (name === "style" || name === "abstractNum" || name === "num") {
      this.#owner = `${name} ${styleId ?? abstractNumId ?? numId}`;
      this.#define(this.#owner);
    } else if (name === "lvl" || name === "lvlOverride") this.#define(`${this.#owner}/${ilvl}`);
    else this.#values[name] = val;
  }

  /** Returns the heading marks and the number of the next paragraph. */
  prefixOf(paragraph: ElementValues): string {
    let values = paragraph;
    for (let depth = 0, id = paragraph["pStyle"]; id !== undefined && depth < MAX_STYLE_INHERITANCE; depth++) {
      const style = this.#definitions.get(`style ${id}`);
      values = { ...style, ...values };
      id = style?.["basedOn"];
    }
    const { outlineLvl = "", numId = "0", ilvl } = values;
    const heading = /^[0-8]$/.test(outlineLvl) ? `${"#".repeat(Number(outlineLvl) + 1)} ` : "";
    if (numId === "0") return heading;
    const level = Math.max(0, Math.min(Number.parseInt(ilvl ?? "", 10) || 0, MAX_LIST_LEVEL));
    return `${heading || "  ".repeat(level)}${this.#next(`num ${numId}`, level)} `;
  }

  #define(key: string): void {
    this.#values = this.#definitions.get(key) ?? {};
    this.#definitions.set(key, this.#values);
  }

  #next(list: string, level: number): string {
    const shared = `abstractNum ${this.#definitions.get(list)?.["abstractNumId"]}`;
    const levelOf = (at: number): ElementValues => ({
      ...this.#definitions.get(`${shared}/${at}`),
      ...this.#definitions.get(`${list}/${at}`),
    });
    const { start = "1", startOverride, numFmt, lvlText = "-" } = levelOf(level);
    const counters = this.#counters.get(shared)?.slice(0, level + 1) ?? [];
    const last = startOverride === undefined || this.#used.has(`${list}/${level}`) ? counters[level] : undefined;
    counters[level] = last === undefined ? Number(startOverride ?? start) : last + 1;
    this.#counters.set(shared, counters);
    this.#used.add(`${list}/${level}`);
    if (numFmt === "bullet") return "-";
    return lvlText.replace(/%([1-9])/g, (_, digit: string) => {
      const at = Number(digit) - 1;
      counters[at] ??= Number(levelOf(at)["start"] ?? 1);
      return numeral(counters[at], levelOf(at)["numFmt"]);
    });
  }
}

/** Writes a number as a letter or a Roman numeral. Large numbers and other systems become digits. */
function numeral(number: number, format = ""): string {
  let text = String(number);
  if (format.endsWith("Letter") && number >= 1 && number <= 26) text = (number + 9).toString(36);
  if (format.endsWith("Roman") && number >= 1 && number < 40) text = "x".repeat(number / 10) + ROMAN[number % 10];
  return format.startsWith("upper") ? text.toUpperCase() : text;
}
