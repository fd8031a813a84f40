import { isRecord } from "./objects.ts";
import { shortened } from "./text.ts";

/* JSON Schema ignores unknown keywords, so an object that is meant as a schema but is none accepts nearly every value. */

const words = (text: string) => text.split(/\s+/);

/** Keywords whose value is a schema or a list of them, and those whose value has schemas by name. */
const WITH_SCHEMAS = words(`items prefixItems additionalItems unevaluatedItems contains additionalProperties unevaluatedProperties
  propertyNames allOf anyOf oneOf not if then else`);
const WITH_NAMED_SCHEMAS = words("properties patternProperties dependentSchemas dependencies $defs definitions");
/** Keywords other than `type` that restrict a value. */
const CONSTRAINTS = new Set([
  ...WITH_SCHEMAS,
  ...words(`properties patternProperties dependentSchemas dependencies dependentRequired required minProperties maxProperties minItems
    maxItems uniqueItems minContains maxContains minLength maxLength pattern format minimum maximum exclusiveMinimum exclusiveMaximum
    multipleOf enum const $ref $dynamicRef $recursiveRef`),
]);
const AFTER_DRAFT_07 = words(`prefixItems unevaluatedItems unevaluatedProperties dependentSchemas dependentRequired minContains
  maxContains`);
/** The other keywords of JSON Schema, and the annotations of OpenAPI and of common tools. */
const OTHERS = new Set(
  words(`type $schema $id $anchor $dynamicAnchor $recursiveAnchor $vocabulary $comment $defs definitions title description default
    examples deprecated readOnly writeOnly contentEncoding contentMediaType contentSchema nullable example discriminator externalDocs xml
    errorMessage markdownDescription`),
);
/** Fields that remain of Zod and Valibot in JSON. Some of their other fields look like constraints. */
const OF_LIBRARIES = words("~standard _def def");
/** Values of `domain`, which ArkType has in place of `type`. */
const DOMAINS: readonly unknown[] = words("string number object");
/** Fields in which model providers and their SDKs wrap a schema. */
const WRAPPERS = words("schema json_schema jsonSchema parameters input_schema inputSchema");

const simplified = (name: string) => name.toLowerCase().replace(/[$_ -]/g, "");
/** Constraints by their simplified names, and by those that validation libraries give them. */
const SPELLINGS = new Map([
  ...[...CONSTRAINTS].map((keyword) => [simplified(keyword), keyword] as const),
  ...Object.entries({ min: "minimum", max: "maximum", regex: "pattern" }),
]);
/** Shorter keywords are one typing error away from ordinary words, as `not` is from `note`. */
const MIN_GUESSED_LENGTH = 6;
const MAX_SHOWN_LENGTH = 100;
/** Length from which a text is a note, not an attempt at a constraint. Released conformance suites test size limits with such texts. */
const MIN_NOTE_LENGTH = 1_000;

/**
 * Finds a part of a JSON Schema that its author means as a constraint, but that would be ignored. Other unknown keywords are annotations,
 * as are those that begin with `x-`. Pure.
 *
 * @returns the problem, to follow the words "The schema"; null if there is none
 */
export function ignoredKeywordProblem(schema: unknown): string | null {
  const draft = isRecord(schema) ? schema["$schema"] : undefined;
  return problemAt("", schema, typeof draft === "string" && draft.includes("draft-07") ? AFTER_DRAFT_07 : []);
}

function problemAt(path: string, schema: unknown, tooNew: readonly string[]): string | null {
  if (!isRecord(schema)) return null;
  const newer = tooNew.find((keyword) => keyword in schema);
  if (newer !== undefined) return `has the keyword "${newer}", which draft-07 lacks: remove $schema`;
  const problem = ownProblem(schema, path);
  if (problem !== null) return problem;
  for (const [place, part] of subschemas(schema)) {
    const inner = problemAt(`${path}/${place}`, part, tooNew);
    if (inner !== null) return inner;
  }
  return null;
}

function ownProblem(schema: Readonly<Record<string, unknown>>, path: string): string | null {
  const names = Object.keys(schema);
  const unknown = names.filter((name) => !CONSTRAINTS.has(name) && !OTHERS.has(name) && !name.startsWith("x-"));
  const [hasType, isConstrained] = ["type" in schema, names.some((name) => CONSTRAINTS.has(name))];
  const at = path === "" ? "" : ` at ${shortened(path, MAX_SHOWN_LENGTH)}`;
  const has = (name: string) => `has the unknown keyword "${shortened(name, MAX_SHOWN_LENGTH)}"${at}`;
  if (unknown.some((name) => OF_LIBRARIES.includes(name)) || (!hasType && DOMAINS.includes(schema["domain"]))) {
    return `is an object of a library such as Zod${at}: convert it to JSON Schema, for example with z.toJSONSchema`;
  }
  for (const name of unknown) {
    const meant = meantKeyword(simplified(name));
    if (meant !== undefined) return `${has(name)}: write "${meant}", or begin an annotation with "x-"`;
  }
  if (hasType && isConstrained) return null;
  const wrapper = unknown.find((name) => WRAPPERS.includes(name) && isRecord(schema[name]));
  if (wrapper !== undefined) return `is a wrapper${at}: pass the schema in its field "${wrapper}" instead`;
  if (isConstrained) return null;
  // A field with a type often has a plain annotation, such as `unit`.
  const isAnnotation = (value: unknown) =>
    (typeof value === "string" && value.length >= MIN_NOTE_LENGTH) || (path !== "" && hasType && !isRecord(value) && !Array.isArray(value));
  const ignored = unknown.find((name) => !isAnnotation(schema[name]));
  if (ignored === undefined) return null;
  return `${has(ignored)}, and no constraint but "type": use the keywords of JSON Schema, or begin an annotation with "x-"`;
}

/** Yields the schemas directly within a schema. */
export function* subschemas(schema: Readonly<Record<string, unknown>>): Generator<[place: string, part: unknown]> {
  for (const [keyword, value] of Object.entries(schema)) {
    const hasSchemas = WITH_SCHEMAS.includes(keyword);
    if (hasSchemas ? Array.isArray(value) : WITH_NAMED_SCHEMAS.includes(keyword) && isRecord(value)) {
      for (const [name, part] of Object.entries(value as object)) yield [`${keyword}/${name}`, part];
    } else if (hasSchemas) yield [keyword, value];
  }
}

/** Returns the constraint of which a simplified name is a misspelling. */
function meantKeyword(name: string): string | undefined {
  for (const [spelling, keyword] of SPELLINGS) {
    if (name === spelling || (spelling.length >= MIN_GUESSED_LENGTH && isOneEditApart(name, spelling))) return keyword;
  }
  return undefined;
}

/** Whether two names differ by one character that is added, omitted, replaced, or swapped with the next. */
function isOneEditApart(left: string, right: string): boolean {
  if (Math.abs(left.length - right.length) > 1) return false;
  let same = 0;
  while (same < left.length && left[same] === right[same]) same++;
  const [one, other] = [left.slice(same), right.slice(same)];
  const swapped = one.charAt(1) + one.charAt(0) + one.slice(2);
  return one.slice(1) === other || one === other.slice(1) || one.slice(1) === other.slice(1) || swapped === other;
}
