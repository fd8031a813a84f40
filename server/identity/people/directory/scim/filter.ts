import { type Compare, type Filter, parse } from "scim2-parse-filter";
import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { attributeOf, booleanOf, pathNames } from "./attributes.ts";
import { ScimError } from "./messages.ts";

/* Filters of SCIM (RFC 7644 section 3.4.2.2). Pure. */

export type { Filter };

const STRING = /"(?:[^"\\]|\\.)*"/g;
/** Attributes whose values are compared with their case. */
const CASE_EXACT = new Set(["id", "externalid"]);

/** @throws ScimError */
export function parseFilter(text: string): Filter {
  if (text.length > LIMITS.scimFilterLength)
    throw new ScimError("invalidFilter", `A filter has at most ${LIMITS.scimFilterLength} characters.`);
  try {
    // The library doubles the backslashes in strings, so it gets their positions instead.
    const strings: string[] = [];
    const numbered = text.replace(STRING, (string) => `'${strings.push(JSON.parse(string)) - 1}'`);
    if (numbered.includes('"') || /'/.test(text.replace(STRING, ""))) throw new SyntaxError("A string has no end.");
    return withStrings(parse(numbered.replaceAll("'", '"')), strings);
  } catch {
    throw new ScimError("invalidFilter", 'The filter is not valid. An example is: userName eq "ada@example.com"');
  }
}

function withStrings(filter: Filter, strings: readonly string[]): Filter {
  if ("filters" in filter) return { ...filter, filters: filter.filters.map((part) => withStrings(part, strings)) };
  if (filter.op === "not") return { ...filter, filter: withStrings(filter.filter, strings) };
  if (filter.op === "[]") return { ...filter, valFilter: withStrings(filter.valFilter, strings) };
  if (filter.op === "pr" || typeof filter.compValue !== "string") return filter;
  return { ...filter, compValue: strings[Number(filter.compValue)] ?? "" };
}

/** Whether a value matches. In contrast to the library's test, it ignores the case of text, as `userName` and addresses need. */
export function matches(filter: Filter, value: unknown): boolean {
  if ("filters" in filter) return filter.filters[filter.op === "and" ? "every" : "some"]((part) => matches(part, value));
  if (filter.op === "not") return !matches(filter.filter, value);
  const found = pathNames(filter.attrPath).reduce((values, name) => values.flatMap((one) => attributeOf(one, name) ?? []), [value]);
  if (filter.op === "[]") return found.some((item) => matches(filter.valFilter, item));
  if (filter.op === "pr") return found.some((item) => item !== "");
  if (filter.op === "ne") return !matches({ ...filter, op: "eq" }, value);
  if (filter.compValue === null) return filter.op === "eq" && found.length === 0;
  return found.some((item) => compare(filter, attributeOf(item, "value") ?? item));
}

function compare({ op, attrPath, compValue }: Compare, value: unknown): boolean {
  if (typeof value === "boolean" || typeof compValue === "boolean") return op === "eq" && booleanOf(value) === booleanOf(compValue);
  if (typeof value !== typeof compValue) return false;
  const isExact = typeof value !== "string" || CASE_EXACT.has(attrPath.toLowerCase());
  const [actual, wanted] = [value, compValue].map((one) => (isExact ? one : String(one).toLowerCase())) as [string, string];
  if (op === "co") return String(actual).includes(wanted);
  if (op === "sw") return String(actual).startsWith(wanted);
  if (op === "ew") return String(actual).endsWith(wanted);
  return actual === wanted ? ["eq", "ge", "le"].includes(op) : (actual > wanted ? ["gt", "ge"] : ["lt", "le"]).includes(op);
}

/** Returns the values that a filter demands with `eq`, by the paths of their attributes. */
export function demandedValues(filter: Filter): Record<string, unknown> {
  if (filter.op === "and") return Object.fromEntries(filter.filters.flatMap((part) => Object.entries(demandedValues(part))));
  return filter.op === "eq" ? { [filter.attrPath]: filter.compValue } : {};
}

/** Whether a filter reads an attribute, whose name is in lower case. */
export function reads(filter: Filter, name: string): boolean {
  if ("filters" in filter) return filter.filters.some((part) => reads(part, name));
  return filter.op === "not" ? reads(filter.filter, name) : pathNames(filter.attrPath.toLowerCase())[0] === name;
}
