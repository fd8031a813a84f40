import { SCALARS } from "../../../generated/gateway/scalars.ts";

/** Data for the placeholders of a prompt, by their first name. */
export type TemplateData = Readonly<Record<string, unknown>>;

const PLACEHOLDER = /\{\{\s*([A-Za-z][\w-]*(?:\.[\w-]+)*)\s*\}\}/g;

/**
 * Replaces placeholders such as `{{event.subject}}` with data, in one pass: data that contains placeholders stays as it is. A missing value is
 * empty, a list or an object becomes JSON. Placeholders whose first name is unknown are left alone, because prompts may contain the templates
 * of other programs. The result has at most the length of a prompt.
 */
export function renderTemplate(template: string, data: TemplateData): string {
  const { maxLength } = SCALARS.Prompt;
  let text = "";
  let position = 0;
  for (const match of template.matchAll(PLACEHOLDER)) {
    const [first = "", ...path] = match[1]?.split(".") ?? [];
    if (!Object.hasOwn(data, first)) continue;
    text += template.slice(position, match.index) + textOf(valueAt(data[first], path));
    position = match.index + match[0].length;
    if (text.length > maxLength * 2) break;
  }
  const rendered = text + template.slice(position);
  return rendered.length <= maxLength ? rendered : [...rendered.slice(0, maxLength * 2)].slice(0, maxLength).join("");
}

/** Returns the data that a placeholder with this name would insert; empty if there is none. */
export function textOfField(field: string, data: TemplateData): string {
  const [first = "", ...path] = field.split(".");
  return Object.hasOwn(data, first) ? textOf(valueAt(data[first], path)) : "";
}

/** Returns the value at a path. Reads only what the data itself contains. */
function valueAt(value: unknown, path: readonly string[]): unknown {
  return path.reduce<unknown>((inner, name) => {
    if (typeof inner !== "object" || inner === null || !Object.hasOwn(inner, name)) return undefined;
    return (inner as Readonly<Record<string, unknown>>)[name];
  }, value);
}

function textOf(value: unknown): string {
  if (typeof value === "string") return value;
  return value === undefined || value === null ? "" : JSON.stringify(value);
}
