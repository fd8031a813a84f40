import { Ajv } from "ajv";
import { Ajv2020, type ErrorObject, type FuncKeywordDefinition, type ValidateFunction } from "ajv/dist/2020.js";
import formats from "ajv-formats";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { truncate } from "../../core/security/error-message.ts";
import { isDeeper } from "../../core/util/objects.ts";
import { compilePattern, parseSchema } from "./dialects.ts";
import { findJson } from "./find-json.ts";

/* Checks answers against schemas of users. Both can make that take any time and memory, so only `output.worker.ts` may call it. */

/** The value of a valid answer, or what is wrong with it. */
export type OutputCheck = { readonly output: unknown } | { readonly problems: readonly string[] };

/** Limits of the list of problems that an agent receives. */
const MAX_PROBLEMS = 10;
const MAX_PROBLEM_LENGTH = 300;

const regExp = Object.assign(compilePattern, { code: "regExp" });
const OPTIONS = { strict: false, logger: false, allErrors: true, ownProperties: true, inlineRefs: false, code: { regExp } } as const;

const MULTIPLE_OF: FuncKeywordDefinition = {
  keyword: "multipleOf",
  type: "number",
  errors: false,
  validate: (step: number, value: number) => isMultiple(value, step),
  error: { message: ({ schema }) => `must be a multiple of ${schema}` },
};

/** The supported drafts, by their `$schema` without scheme and fragment. `meta` checks schemas against the meta-schema. */
const DEFAULT_DRAFT = draft(Ajv2020);
const DRAFTS = new Map([
  ["json-schema.org/draft/2020-12/schema", DEFAULT_DRAFT],
  ["json-schema.org/draft-07/schema", draft(Ajv)],
]);

function draft(Compiler: typeof Ajv2020 | typeof Ajv) {
  const meta = new Compiler({ ...OPTIONS, allErrors: false });
  // Compiles the meta-schema now, so that it does not count against the time of the first schema.
  meta.validateSchema({});
  return { Compiler, meta };
}

/** @param json a schema as JSON. @throws Error with a message for its author */
export function compileSchema(json: string): ValidateFunction {
  const { $schema, ...schema } = parseSchema(json);
  const found = $schema === undefined ? DEFAULT_DRAFT : DRAFTS.get(String($schema).replace(/^https?:\/\/|#$/g, ""));
  if (found === undefined) throw new Error("$schema must name draft 2020-12 or draft-07");
  if (schema["$async"]) throw new Error("$async is not supported");
  found.meta.validateSchema(schema, true);
  // A compiler keeps everything that it has compiled, and shares the names in `$id`. Therefore each schema gets its own.
  const compiler = new found.Compiler({ ...OPTIONS, meta: false, validateSchema: false });
  compiler.removeKeyword("multipleOf").addKeyword(MULTIPLE_OF);
  return formats.default(compiler, { keywords: false }).compile(schema);
}

/** Checks the JSON in a message. Throws like `compileSchema`, and a `RangeError` for a schema that refers to itself without end. */
export function checkOutput(schema: string, message: string): OutputCheck {
  const json = findJson(message, schema);
  if (json === null) return { problems: ["The message contains no JSON value."] };
  let output: unknown;
  try {
    output = JSON.parse(json.text, rejectRounded);
    if (isDeeper(output, LIMITS.jsonDepth)) throw new Error(`it has more than ${LIMITS.jsonDepth} levels`);
  } catch (error) {
    return { problems: [cut(`The JSON is invalid: ${(error as Error).message}`)] };
  }
  const validate = compileSchema(schema);
  if (!validate(output)) return { problems: [...new Set(validate.errors?.slice(0, MAX_PROBLEMS).map(describe))] };
  const isAmbiguous = json.rivals.some((rival) => validate(JSON.parse(rival)));
  return isAmbiguous ? { problems: ["The message contains several different JSON values that match."] } : { output };
}

function rejectRounded(_name: string, value: unknown, { source = "" }: { source?: string } = {}): unknown {
  const isRounded = typeof value === "number" && (/^-?\d+$/.test(source) ? !Number.isSafeInteger(value) : !Number.isFinite(value));
  if (isRounded) throw new Error(`the number ${source} is too large to be passed on exactly`);
  return value;
}

function describe({ instancePath, message = "is invalid", params }: ErrorObject): string {
  const detail = params["allowedValues"] ?? params["allowedValue"] ?? params["additionalProperty"] ?? params["unevaluatedProperty"];
  return cut(`${instancePath || "The value"} ${message}${detail === undefined ? "" : `: ${JSON.stringify(detail)}`}`);
}

function cut(problem: string): string {
  return truncate(problem, MAX_PROBLEM_LENGTH).toWellFormed();
}

/** Checks whether a number is a multiple of another one as both are written. In binary, 19.99 is not a multiple of 0.01. */
function isMultiple(value: number, step: number): boolean {
  const [dividend, divisor] = [decimal(value), decimal(step)];
  const smallest = Math.min(dividend.exponent, divisor.exponent);
  const scaled = ({ digits, exponent }: Decimal) => digits * 10n ** BigInt(exponent - smallest);
  return scaled(dividend) % scaled(divisor) === 0n;
}

/** The number `digits` × 10 ^ `exponent`. */
interface Decimal {
  readonly digits: bigint;
  readonly exponent: number;
}

function decimal(value: number): Decimal {
  const [mantissa = "", exponent] = value.toExponential().split("e");
  const [whole = "", fraction = ""] = mantissa.split(".");
  return { digits: BigInt(whole + fraction), exponent: Number(exponent) - fraction.length };
}
