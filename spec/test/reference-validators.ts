import { readdirSync, readFileSync } from "node:fs";
import { Ajv2020, type ValidateFunction } from "ajv/dist/2020.js";
import { CONCORDANCE } from "./concordance-model.ts";
import { GATEWAY } from "./gateway-model.ts";

/*
 * Two validators to compare the generated ones of `specs.ts` with. All three come from the same TypeSpec: the generated ones and
 * `modelValidator` through the project's own JSON Schemas, `officialValidator` through those of the official emitter.
 */

/** Validates a value of a type. May add defaults. */
export type Validator = (value: unknown) => boolean;

/** Keywords that only the generated validators support. */
const ANNOTATIONS = ["x-max-json-bytes", "x-max-bytes", "x-json-text", "x-pattern-message"];
/** Folder of the official emitter's schemas, by protocol. */
const OFFICIAL = { gateway: "../../generated/json-schema/", concordance: "../../generated/json-schema/concordance/" };
const OPTIONS = {
  strict: true,
  strictTypes: false,
  strictRequired: false,
  allowUnionTypes: true,
  validateFormats: false,
  allErrors: true,
  // Most validators run a few times, so optimizing costs more than it saves.
  code: { optimize: false },
  inlineRefs: false,
} as const;

const fromModel = new Map(
  [GATEWAY, CONCORDANCE].map(({ name, $defs }) => {
    const ajv = new Ajv2020(OPTIONS);
    for (const keyword of ANNOTATIONS) ajv.addKeyword(keyword);
    return [name, ajv.addSchema({ $id: "protocol.json", $defs })];
  }),
);

/** Compiles the schema of a type in `protocol.json`. */
export function modelValidator(type: string, protocol = "gateway"): ValidateFunction {
  return compiled(fromModel.get(protocol), `protocol.json#/$defs/${type}`);
}

/** Compiles a schema of the gateway in `protocol.json` that has no name. */
export function inlineValidator(schema: object): ValidateFunction {
  return (fromModel.get("gateway") as Ajv2020).compile(JSON.parse(JSON.stringify(schema).replaceAll('"#/', '"protocol.json#/')) as object);
}

/** Filled on first use, because most tests do not need these hundreds of files. */
let fromOfficial: Map<string, Ajv2020> | undefined;

function readOfficial(folder: string): Ajv2020 {
  const ajv = new Ajv2020(OPTIONS);
  const url = new URL(folder, import.meta.url);
  for (const file of readdirSync(url).filter((file) => file.endsWith(".json"))) {
    ajv.addSchema(JSON.parse(readFileSync(new URL(file, url), "utf8")) as object);
  }
  return ajv;
}

/** Compiles the schema that the official emitter has written for a type. */
export function officialValidator(type: string, protocol = "gateway"): ValidateFunction {
  fromOfficial ??= new Map(Object.entries(OFFICIAL).map(([name, folder]) => [name, readOfficial(folder)]));
  return compiled(fromOfficial.get(protocol), `${type}.json`);
}

function compiled(ajv: Ajv2020 | undefined, reference: string): ValidateFunction {
  const found = ajv?.getSchema(reference);
  if (found === undefined) throw new Error(`No schema ${reference}.`);
  return found;
}
