import { Ajv, type ValidateFunction } from "ajv";
import type { JsonSchema, ProtocolModel } from "../model.ts";
import { referencedName, referenceTo, someWithin } from "../schema-parts.ts";
import { resolved } from "./discriminator.ts";
import { directReferences, schemaReferences } from "./schema-references.ts";
import { sourceCode } from "./source-code.ts";
import { addKeywords, addStoreKeywords, HELPERS } from "./validator-keywords.ts";
import { validatorModule } from "./validator-module.ts";
import { DEFINITIONS, PLAIN_DEFINITIONS, ValidatorSchemas } from "./validator-schemas.ts";

/** Module with the functions that generated validators call. */
const RUNTIME = "../runtime/validation.ts";

/** Functions that each validator module imports. The others are imported only where they are used. */
const ALWAYS: readonly string[] = ["codePoints", "isNumeral", "jsonBytes"];

type Definitions = Pick<ProtocolModel, "$defs">;

/** Schemas by the name of the exported validator. */
export type NamedSchemas = Record<string, JsonSchema>;

/** Options for a module of validators. */
export interface ValidatorOptions {
  /** Converts strings to numbers and booleans if the schema requires it. For query, path and headers. */
  coerce?: boolean;
  /**
   * Selects the member of a union by its literal first, so that only this member is validated and errors refer to it. Also
   * enables the keywords for stores.
   */
  discriminate?: boolean;
  /** Compiles patterns in Unicode mode. Some require it, but it is slower. */
  unicode?: boolean;
  /** Checks the format `date-time` instead of its pattern, and converts such texts to UTC with milliseconds. */
  times?: boolean;
}

/** Emits a module of standalone validators, which need no compilation when loaded. */
export function emitValidators(
  protocol: Definitions,
  schemas: NamedSchemas,
  { coerce = false, discriminate = false, unicode = false, times = false }: ValidatorOptions = {},
): string {
  const ajv = new Ajv({
    code: { source: true, esm: true, lines: true },
    meta: false,
    validateSchema: false,
    strict: true,
    strictTypes: false,
    useDefaults: true,
    coerceTypes: coerce,
    discriminator: discriminate,
    validateFormats: false,
    unicodeRegExp: unicode,
    ownProperties: inheritsNames(protocol),
  });
  addKeywords(ajv);
  if (discriminate) addStoreKeywords(ajv, unicode);
  const converter = new ValidatorSchemas(protocol, { discriminate, long: !coerce, times });
  const used = schemaReferences(protocol, Object.values(schemas).flatMap(directReferences));
  const labels = new Map<unknown, string>();
  for (const [$id, kind, $defs] of [
    [DEFINITIONS, "type", converter.definitions(used)],
    [PLAIN_DEFINITIONS, "plain", converter.plainDefinitions(used)],
  ] as const) {
    ajv.addSchema({ $id, $defs });
    for (const [name, definition] of Object.entries($defs)) labels.set(definition, `${kind}_${name}`);
  }
  // Many operations have the same parameters, and share a validator.
  const compiled = new Map<string, ValidateFunction>();
  const exported = new Map<string, ValidateFunction>();
  for (const [name, schema] of Object.entries(schemas)) {
    const type = schema.$ref === undefined ? undefined : referencedName(schema.$ref);
    const own = type === undefined ? schema : (protocol.$defs[type] ?? {});
    const converted = coerce ? fromText(protocol, own, converter) : converter.converted(own);
    const label = type === undefined ? JSON.stringify(converted) : `whole_${type}`;
    const validator = compiled.get(label) ?? ajv.compile(converted);
    labels.set(converted, label);
    compiled.set(label, validator);
    exported.set(name, validator);
  }
  const code = withImports(validatorModule(exported, labels)).trimEnd();
  const helpers = HELPERS.filter((name) => ALWAYS.includes(name) || code.includes(name));
  return `/* eslint-disable */\nimport { ${helpers.join(", ")} } from "${RUNTIME}";\n${code}\n`;
}

/** Emits the type declarations of a validator module. */
export function emitValidatorTypes(schemas: NamedSchemas): string {
  return sourceCode(
    'import type { Validator } from "../runtime/validation.ts";',
    Object.keys(schemas)
      .map((name) => `export declare const ${name}: Validator;`)
      .join("\n"),
  );
}

/** Returns references to named types as schemas. */
export function schemasOf(protocol: Definitions, names: string[]): NamedSchemas {
  return Object.fromEntries(names.filter((name) => name in protocol.$defs).map((name) => [name, { $ref: referenceTo(name) }]));
}

/**
 * Prepares schemas for parameters, which arrive as text. Ajv converts "Infinity", "1e400" and " " to numbers and then ignores
 * limits, so the text must first be a plain number.
 */
function fromText(protocol: Definitions, schema: JsonSchema, converter: ValidatorSchemas): object {
  const properties = Object.entries(schema.properties ?? {}).map(([name, property]): [string, object] => {
    const { default: fallback, ...rule } = property;
    const steps = textSteps(protocol, property);
    if (steps.length === 0) return [name, converter.converted(property)];
    const given = fallback === undefined ? {} : { default: fallback };
    return [name, { ...given, allOf: [...steps, converter.converted(rule)] }];
  });
  return { ...converter.converted(schema), properties: Object.fromEntries(properties) };
}

/** Returns the schemas that apply to the text of a parameter, before it is converted. */
function textSteps(protocol: Definitions, schema: JsonSchema): object[] {
  const { type, items, enum: values } = resolved(protocol, schema);
  if (items !== undefined) return [{ "x-repeated": true }, ...textSteps(protocol, items).map((step) => ({ items: step }))];
  if (type === "integer" || type === "number") return [{ "x-numeral": type }];
  // An enum of fractions has no type.
  return values?.every(Number.isFinite) ? [{ "x-numeral": "number" }, { type: "number" }] : [];
}

/** Returns true if a property has a name that every object inherits, such as `constructor`. */
function inheritsNames({ $defs }: Definitions): boolean {
  return Object.values($defs).some((schema) =>
    someWithin(schema, ({ properties = {} }) => Object.keys(properties).some((name) => name in {})),
  );
}

/** Replaces `require` calls of the standalone code by the module's own imports. */
function withImports(code: string): string {
  return code.replaceAll('require("runtime").', "");
}
