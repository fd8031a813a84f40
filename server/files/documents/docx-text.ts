import { DocxNumbering, type ElementValues } from "./docx-numbering.ts";
import { type Attributes, type OfficePackage, type Relationship, relationshipTarget, type XmlVisitor } from "./office-package.ts";
import type { TextCollector } from "./text-collector.ts";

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

/** Reads a Word file as text that resembles Markdown. */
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
