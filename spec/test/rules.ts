import type { JsonSchema } from "@diminuendo/typespec-protocol/model";
import { modelValidator } from "./reference-validators.ts";
import type { Spec } from "./specs.ts";

const KEYWORDS = ["type", "const", "enum", "pattern", "minLength", "maxLength", "minimum", "maximum", "minItems", "maxItems"] as const;

/** One thing that a schema demands. */
export interface Rule {
  /** Position and keyword, for example `/attachments/-/name minLength`. */
  name: string;
  keyword: string;
  /** The number, where the rule has one. */
  limit?: number;
}

/** Everything that a type demands of its values, its nested types included. An item of an array is `-`. */
export function rulesOf(spec: Spec, type: string): Rule[] {
  return rulesAt(spec, "", spec.definition(type), false);
}

/** The rules that a value breaks, as `rulesOf` names them. */
export function brokenRules(spec: Spec, type: string, value: unknown): string[] {
  const validate = modelValidator(type, spec.name);
  validate(value);
  return (validate.errors ?? []).map(({ instancePath, keyword, params }) => {
    const path = instancePath.replace(/\/\d+(?=\/|$)/g, "/-");
    return keyword === "required" ? `${path}/${String(params["missingProperty"])} required` : `${path} ${keyword}`;
  });
}

function rulesAt(spec: Spec, path: string, schema: JsonSchema, nested = true): Rule[] {
  const plain = spec.resolved(schema);
  const found: Rule[] = KEYWORDS.filter((keyword) => nested && plain[keyword] !== undefined).map((keyword) => {
    const value = plain[keyword];
    return { name: `${path} ${keyword}`, keyword, ...(typeof value === "number" ? { limit: value } : {}) };
  });
  if (plain.not) found.push({ name: `${path} not`, keyword: "not" });
  for (const name of plain.required ?? []) found.push({ name: `${path}/${name} required`, keyword: "required" });
  for (const [name, property] of Object.entries(plain.properties ?? {})) found.push(...rulesAt(spec, `${path}/${name}`, property));
  if (plain.items) found.push(...rulesAt(spec, `${path}/-`, plain.items));
  for (const option of plain.anyOf ?? []) found.push(...rulesAt(spec, path, option));
  return found;
}
