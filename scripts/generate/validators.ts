import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { directReferences, schemaReferences } from "../../spec/protocol/src/emit/schema-references.ts";
import { emitValidators, type NamedSchemas, schemasOf, type ValidatorOptions } from "../../spec/protocol/src/emit/validators.ts";
import type { StepRunner } from "./cache.ts";
import { SpecError } from "./spec-error.ts";

type Definitions = Pick<ProtocolModel, "$defs">;

/** Returns the code of a module of validators. It is compiled again only if one of the types that it checks has changed. */
export function validatorCode(
  runStep: StepRunner,
  name: string,
  protocol: ProtocolModel,
  schemas: NamedSchemas,
  options: ValidatorOptions,
): Promise<string> {
  const used = schemaReferences(protocol, Object.values(schemas).flatMap(directReferences));
  const types = { $defs: Object.fromEntries(used.map((type) => [type, protocol.$defs[type] ?? {}])) };
  return runStep({
    name: `${protocol.name}-${name}`,
    code: ["spec/protocol/src", "scripts/generate/validators.ts"],
    inputs: [types, schemas, options],
    run() {
      try {
        return emitValidators(types, schemas, options);
      } catch (error) {
        throw mistakeIn(types, options) ?? new Error(`The ${name} cannot be generated: ${(error as Error).message}`);
      }
    },
  });
}

/** Finds the type that Ajv rejects, which its errors do not name. It is the one with the fewest parts that fails alone. */
function mistakeIn(types: Definitions, options: ValidatorOptions): SpecError | undefined {
  const sized = Object.keys(types.$defs).map((type) => ({ type, parts: schemaReferences(types, [type]).length }));
  for (const { type } of sized.sort((one, other) => one.parts - other.parts)) {
    try {
      emitValidators(types, schemasOf(types, [type]), options);
    } catch (error) {
      return new SpecError(type, `${type} cannot be validated: ${(error as Error).message}`);
    }
  }
  return undefined;
}
