import { createHash } from "node:crypto";
import type { ValidateFunction } from "ajv";
import type { ValueScopeName } from "ajv/dist/compile/codegen/index.js";
import type { SchemaEnv } from "ajv/dist/compile/index.js";

/** A string, which stays as it is, or a name that Ajv has numbered. */
const STRING_OR_NAME = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\w$.])(?:validate|wrapper|schema|pattern|func)\d+\b/g;

/**
 * Writes compiled validators as a module. Ajv's own writer numbers the declarations, so that one more renames all later ones. Here
 * each is named after its type or its content, and they are sorted. Equal declarations are written once, and unused ones not at all.
 *
 * @param exported validators by the name of the export
 * @param labels names for the functions of some schemas, which must be distinct
 */
export function validatorModule(exported: ReadonlyMap<string, ValidateFunction>, labels: ReadonlyMap<unknown, string>): string {
  const declarations = new Map<string, string>();
  const names = new Map<unknown, string>();

  const declareFunction = ({ schema, source }: Pick<ValidateFunction, "schema" | "source">): string => {
    const label = labels.get(schema) ?? JSON.stringify(schema);
    const name = `validate_${/^\w+$/.test(label) ? label : digest(label)}`;
    if (declarations.has(name) || source === undefined) return name;
    // Ends the recursion for types that contain themselves.
    declarations.set(name, "");
    const values = new Map(Object.values(source.scopeValues).flatMap((group) => [...(group ?? [])].map((value) => [value.str, value])));
    const code = source.validateCode.replaceAll(STRING_OR_NAME, (found) => {
      if (found === source.validateName.str) return name;
      const value = values.get(found);
      return value === undefined ? found : nameOf(value);
    });
    declarations.set(name, code.trimEnd());
    return name;
  };

  const declare = ({ prefix, value }: ValueScopeName): string => {
    if (prefix === "validate") return declareFunction(value?.ref as ValidateFunction);
    const code = prefix === "wrapper" ? `{validate: ${declareFunction(compiled(value?.ref as SchemaEnv))}}` : String(value?.code);
    const name = `${prefix}_${digest(code)}`;
    declarations.set(name, `const ${name} = ${code};`);
    return name;
  };

  const nameOf = (value: ValueScopeName): string => {
    const name = names.get(value) ?? declare(value);
    names.set(value, name);
    return name;
  };

  const exports = [...exported].map(([name, validator]) => `export const ${name} = ${declareFunction(validator)};`);
  return [exports.join("\n"), ...[...declarations.keys()].sort().map((name) => declarations.get(name))].join("\n\n");
}

function compiled({ validate }: SchemaEnv): ValidateFunction {
  return validate as ValidateFunction;
}

function digest(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 12);
}
