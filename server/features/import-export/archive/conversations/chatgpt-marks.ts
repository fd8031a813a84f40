import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { parsedJson } from "../../../../core/util/json.ts";
import { fieldsOf } from "../../../../core/util/objects.ts";
import { type Json, listIn, OMITTED, type OmitParts, textIn } from "./conversation.ts";
import { citationOf } from "./source-links.ts";

/** Marks that only ChatGPT can show, of all generations, with the space before them. */
const MARK = /( ?)(\ue200[^\ue200\ue201]*\ue201|【\d[\d:]{0,20}†[^【】\n]*】|:contentReference\[oaicite:\d+\]\{index=\d+\})/g;
/** Characters around cited passages, and a mark in which an interrupted answer ends. */
const REMAINS = /\ue200[\w\ue202]*$|[\ue200-\ue206]/g;
/** Lines around a draft, such as an email. */
const DRAFT_FENCE = /^:::(?:writing\{(.*)\})? *$/gm;

/** Replaces the marks in an answer by the links and names that ChatGPT showed for them. Pure. */
export function resolveMarks(text: string, metadata: Json, omit: OmitParts): string {
  const references = listIn(metadata["content_references"]).map(fieldsOf);
  const meanings = olderCitations(text, metadata);
  for (const reference of references) {
    const meaning = meaningOf(reference);
    if (meaning !== "") meanings.set(textIn(reference["matched_text"]).trim(), meaning);
  }
  // One long meaning could be repeated by many short marks.
  let room = Math.min(LIMITS.eventBytes, 100 * text.length) + [...meanings.values()].reduce((sum, { length }) => sum + length, 0);
  const resolved = text.replace(MARK, (_whole, space: string, mark: string) => {
    const meaning = meanings.get(mark) ?? nameIn(mark);
    room -= meaning.length;
    if (meaning !== "" && room >= 0) return placed(meaning, space);
    omit(OMITTED.sources);
    return "";
  });
  const footnotes = references.flatMap(({ type, sources }) => (type === "sources_footnote" ? listIn(sources) : []));
  const linked = new Set(footnotes.length === 0 ? [] : resolved.match(/https?:[^\s)]+/g));
  const others = citationOf(footnotes.filter((source) => !linked.has(textIn(fieldsOf(source)["url"]))));
  return withoutDraftFences(resolved.replace(REMAINS, "")) + (others && `\n\n${others}`);
}

/** Makes the marks in the output of a tool readable. They label its results. */
export function withoutPrivateCharacters(text: string): string {
  return text.replace(/[\ue200-\ue206]/g, (character) => ({ "\ue200": "[", "\ue201": "]", "\ue202": " " })[character] ?? "");
}

function placed(meaning: string, space: string): string {
  if (meaning.startsWith("![")) return `${space}${meaning}\n\n`;
  return (meaning.startsWith("(") ? " " : space) + meaning;
}

function meaningOf(reference: Json): string {
  const items = [...listIn(reference["items"]), ...listIn(reference["fallback_items"])];
  const alt = textIn(reference["alt"]);
  if (alt !== "" || reference["type"] === "entity") return alt;
  return citationOf(items.length > 0 ? items : [reference]);
}

/** Reads the citations that name their mark by its position, in code points. */
function olderCitations(text: string, metadata: Json): Map<string, string> {
  const citations = new Map(listIn(metadata["citations"]).map((citation) => [fieldsOf(citation)["start_ix"], fieldsOf(citation)]));
  const meanings = new Map<string, string>();
  if (citations.size === 0) return meanings;
  let [unit, point] = [0, 0];
  for (const { index, 1: space = "", 2: mark = "" } of text.matchAll(MARK)) {
    for (; unit < index + space.length; point++) unit += (text.codePointAt(unit) ?? 0) > 0xffff ? 2 : 1;
    const meaning = citationOf([citations.get(point)?.["metadata"]]);
    if (meaning !== "") meanings.set(mark, meaning);
  }
  return meanings;
}

/** Returns the words of the sentence that a mark itself contains. */
function nameIn(mark: string): string {
  const [kind = "", first = ""] = mark.slice(1, -1).split("\ue202", 2);
  if (kind.endsWith("entity")) return textIn(listIn(parsedJson(first))[1]);
  return ["url", "link_title", "video"].includes(kind) ? first : "";
}

function withoutDraftFences(text: string): string {
  if (!text.includes(":::writing{")) return text;
  return text.replace(DRAFT_FENCE, (_line, attributes = "") => {
    const subject = /subject="([^"]+)"/.exec(attributes)?.[1];
    return subject === undefined ? "" : `**${subject}**\n`;
  });
}
