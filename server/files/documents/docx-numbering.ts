import type { Attributes, XmlVisitor } from "./office-package.ts";

/** Values of the child elements of a style, a paragraph's properties or a list level, by their names. */
export type ElementValues = Record<string, string | undefined>;

const MAX_LIST_LEVEL = 8;
const MAX_STYLE_INHERITANCE = 10;
const ROMAN = ["", "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix"];

/** Reads the styles and lists of a Word file, and numbers its paragraphs. The file does not store the numbers, but its text cites them. */
export class DocxNumbering implements XmlVisitor {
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
