import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { Ajv2020, type ErrorObject, type ValidateFunction } from "ajv/dist/2020.js";

/** A value that does not match its schema. */
export interface ShapeError {
  path: string;
  message: string;
  received: unknown;
}

/** Options for validators that run a few times, so that compiling them takes longer than all their calls. */
export const QUICK_COMPILATION = {
  strict: false,
  validateFormats: false,
  validateSchema: false,
  inlineRefs: false,
  code: { optimize: false },
} as const;

/** Validators for the types of a protocol, compiled on first use. */
export class Schemas {
  readonly #ajv = new Ajv2020({ ...QUICK_COMPILATION, allErrors: true, verbose: true });
  readonly #compiled = new Map<string, ValidateFunction>();

  constructor({ $defs }: ProtocolModel) {
    this.#ajv.addSchema({ $id: "spec", $defs });
  }

  /** Validates a value against a named type. Returns all errors. */
  errorsOf(type: string, value: unknown): ShapeError[] {
    return this.errorsOfSchema({ $ref: `#/$defs/${type}` }, value);
  }

  /** Validates a value against an unnamed schema. */
  errorsOfSchema(schema: JsonSchema, value: unknown): ShapeError[] {
    const key = JSON.stringify(schema);
    let validate = this.#compiled.get(key);
    if (validate === undefined) {
      validate = this.#ajv.compile(absolute(schema) as JsonSchema);
      this.#compiled.set(key, validate);
    }
    return validate(value) ? [] : (validate.errors ?? []).map(shapeError);
  }
}

function shapeError({ instancePath, message = "", params, data }: ErrorObject): ShapeError {
  const missing: unknown = params["missingProperty"];
  return typeof missing === "string"
    ? { path: `${instancePath}/${missing}`, message: "is missing", received: undefined }
    : { path: instancePath, message, received: data };
}

/** Makes local references in a standalone schema point to the spec. */
function absolute(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(absolute);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [name, name === "$ref" && String(one).startsWith("#") ? `spec${one}` : absolute(one)]),
  );
}
