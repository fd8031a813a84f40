import { SCALARS } from "../../../generated/gateway/scalars.ts";
import { textAt } from "../../core/util/objects.ts";
import { codePointCount, excerpt } from "../../core/util/text.ts";
import { yieldIfBusy } from "../../core/util/time-slice.ts";

/** Data for the placeholders of a prompt, by their first name. */
export type TemplateData = Readonly<Record<string, unknown>>;

/** The data of a field, and the number of its placeholders. */
interface Insertion {
  readonly text: string;
  /** In code points. */
  readonly length: number;
  readonly count: number;
}

const PLACEHOLDER = /\{\{\s*([A-Za-z][\w-]*(?:\.[\w-]+)*)\s*\}\}/g;

/**
 * Replaces placeholders such as `{{event.subject}}` with data, in one pass: data that contains placeholders stays as it is. A missing value is
 * empty, a list or an object becomes JSON. Placeholders whose first name is unknown are left alone, because prompts may contain the templates
 * of other programs.
 *
 * @param max length of the result in code points. To keep it, the longest data is shortened and marked, but never the template's own text.
 */
export async function renderTemplate(template: string, data: TemplateData, max: number = SCALARS.Prompt.maxLength): Promise<string> {
  const insertions = new Map<string, Insertion>();
  for (const [, field = ""] of template.matchAll(PLACEHOLDER)) {
    if (!Object.hasOwn(data, field.replace(/\..*/, ""))) continue;
    // Each level of nested data can have a placeholder, which serializes nearly all of it.
    await yieldIfBusy();
    const insertion = insertions.get(field) ?? insertionOf(textAt(data, field));
    insertions.set(field, { ...insertion, count: insertion.count + 1 });
  }
  const instructions = template.replace(PLACEHOLDER, (placeholder, field: string) => (insertions.has(field) ? "" : placeholder));
  const share = shareOf([...insertions.values()], max - codePointCount(instructions));
  const texts = new Map([...insertions].map(([field, { text, length }]) => [field, excerpt(text, share, length)]));
  return template.replace(PLACEHOLDER, (placeholder, field: string) => texts.get(field) ?? placeholder);
}

function insertionOf(text: string): Insertion {
  return { text, length: codePointCount(text), count: 0 };
}

/** Returns the length to which insertions must be shortened to fit together. Short ones leave their room to the others. */
function shareOf(insertions: readonly Insertion[], room: number): number {
  let left = Math.max(0, room);
  let places = insertions.reduce((sum, { count }) => sum + count, 0);
  for (const { length, count } of insertions.toSorted((one, other) => one.length - other.length)) {
    if (length * places > left) return Math.floor(left / places);
    left -= length * count;
    places -= count;
  }
  return Number.POSITIVE_INFINITY;
}
