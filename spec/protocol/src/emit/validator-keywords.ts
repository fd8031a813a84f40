import { _, type Ajv, type Code, type KeywordCxt, Name, str, stringify } from "ajv";
import { and, getProperty } from "ajv/dist/compile/codegen/index.js";

/** Functions in `runtime/validation.ts` that generated validators call. */
export const HELPERS = ["codePoints", "isNumeral", "jsonBytes", "utf8Bytes", "isLong", "fillIn", "lowerUuid", "normalizeTime"] as const;

/** Adds the keywords of the spec that JSON Schema does not have, and faster versions of some that it has. */
export function addKeywords(ajv: Ajv): void {
  addLengthKeywords(ajv);
  addLongKeyword(ajv);
  addDefaultsKeyword(ajv);
  addFormatKeyword(ajv);
  addTimeKeyword(ajv);
  ajv.addKeyword(jsonSizeKeyword((context) => _`${imported(context, "jsonBytes")}(${context.data}) > ${context.schemaCode}`));
  // A parameter that is given once arrives as a text, not as a list.
  ajv.addKeyword({
    keyword: "x-repeated",
    code: ({ gen, data, it }) => void gen.assign(data, _`${it.parentData}[${it.parentDataProperty}] = [${data}].flat()`),
  });
  ajv.addKeyword({
    keyword: "x-numeral",
    schemaType: "string",
    error: { message: ({ schemaCode }) => str`must be ${schemaCode}` },
    code: (context) => {
      const { data, schemaCode } = context;
      context.fail(_`typeof ${data} === "string" && !${imported(context, "isNumeral")}(${data}, ${schemaCode})`);
    },
  });
}

/** Checks a 64-bit integer. The message does not depend on the limits, which are rare. */
function addLongKeyword(ajv: Ajv): void {
  ajv.addKeyword({
    keyword: "x-long",
    schemaType: "object",
    error: { message: "must be a 64-bit integer within its limits, as bigint if a number cannot represent it" },
    code: (context) => context.fail(_`!${imported(context, "isLong")}(${context.data}, ${stringify(context.schema)})`),
  });
}

/** Converts UUIDs to lower case, so that handlers can compare them as text. Formats are not checked. */
function addFormatKeyword(ajv: Ajv): void {
  ajv.removeKeyword("format").addKeyword({
    keyword: "format",
    schemaType: "string",
    code: (context) => {
      const { gen, data, schema, it } = context;
      if (schema !== "uuid") return;
      gen.if(_`typeof ${data} === "string"`, _`${imported(context, "lowerUuid")}(${data}, ${it.parentData}, ${it.parentDataProperty})`);
    },
  });
}

/** Checks a time, and converts it to UTC with milliseconds, so that handlers can compare and store it as text. */
function addTimeKeyword(ajv: Ajv): void {
  ajv.addKeyword({
    keyword: "x-time",
    type: "string",
    error: { message: "must be an existing date and time with a time zone, such as 2026-01-31T12:00:00Z" },
    code: (context) => {
      const { data, it } = context;
      context.fail(_`!${imported(context, "normalizeTime")}(${data}, ${it.parentData}, ${it.parentDataProperty})`);
    },
  });
}

/** Fills in defaults of properties that every object inherits. */
function addDefaultsKeyword(ajv: Ajv): void {
  ajv.addKeyword({
    keyword: "x-defaults",
    type: "object",
    schemaType: "object",
    before: "properties",
    code: (context) => void context.gen.code(_`${imported(context, "fillIn")}(${context.data}, ${stringify(context.schema)})`),
  });
}

/**
 * Counts code points only if the length in UTF-16 units does not decide: a text has at most as many code points as units, and at
 * least half as many.
 */
function addLengthKeywords(ajv: Ajv): void {
  ajv.removeKeyword("maxLength").addKeyword({
    keyword: "maxLength",
    type: "string",
    schemaType: "number",
    error: { message: ({ schemaCode }) => str`must NOT have more than ${schemaCode} characters` },
    code: (context) => {
      const { data, schemaCode } = context;
      context.fail(_`${data}.length > ${schemaCode} && ${imported(context, "codePoints")}(${data}) > ${schemaCode}`);
    },
  });
  ajv.removeKeyword("minLength").addKeyword({
    keyword: "minLength",
    type: "string",
    schemaType: "number",
    error: { message: ({ schemaCode }) => str`must NOT have fewer than ${schemaCode} characters` },
    code: (context) => {
      const { data, schema, schemaCode } = context;
      if (schema === 1) context.fail(_`${data}.length < 1`);
      else context.fail(_`${data}.length < ${Number(schema) * 2} && ${imported(context, "codePoints")}(${data}) < ${schemaCode}`);
    },
  });
}

function jsonSizeKeyword(exceeds: (context: KeywordCxt) => Code) {
  return {
    keyword: "x-max-json-bytes",
    schemaType: "number",
    error: { message: ({ schemaCode }: Pick<KeywordCxt, "schemaCode">) => str`must not be larger than ${schemaCode} bytes as JSON` },
    code: (context: KeywordCxt) => context.fail(exceeds(context)),
  } as const;
}

/** Returns the length of a text that fits in any case, even if all its characters are escaped with six bytes each. */
function surelyFits(bytes: number): number {
  return Math.floor((bytes - 2) / 6);
}

/**
 * Adds keywords for stores: checks sizes before patterns, skips scanning values that are obviously small enough, and reports
 * exclusive properties in plain words.
 */
export function addStoreKeywords(ajv: Ajv, unicode = false): void {
  ajv.removeKeyword("x-max-json-bytes").addKeyword(
    jsonSizeKeyword((context) => {
      const { data, schema, schemaCode } = context;
      const mayExceed = _`(typeof ${data} !== "string" || ${data}.length > ${surelyFits(Number(schema))})`;
      return _`${mayExceed} && ${imported(context, "jsonBytes")}(${data}) > ${schemaCode}`;
    }),
  );
  ajv
    .addKeyword("x-json-text")
    .addKeyword("x-pattern-message")
    .addKeyword({
      keyword: "x-max-bytes",
      type: "string",
      schemaType: "number",
      error: { message: ({ schemaCode }) => str`must not be larger than ${schemaCode} bytes` },
      code: (context) => {
        const { data, schema, schemaCode } = context;
        const max = Math.floor(Number(schema) / 3);
        context.fail(_`${data}.length > ${max} && ${imported(context, "utf8Bytes")}(${data}) > ${schemaCode}`);
      },
    });
  ajv.removeKeyword("pattern").addKeyword({
    keyword: "pattern",
    type: "string",
    schemaType: "string",
    error: { message: ({ parentSchema, schema }) => String(parentSchema?.["x-pattern-message"] ?? `must match pattern "${schema}"`) },
    code: (context) => {
      const { gen, data, schema } = context;
      const flags = unicode && isUnicode(schema) ? "u" : "";
      const code = flags !== "" ? _`new RegExp(${schema}, ${flags})` : _`new RegExp(${schema})`;
      const pattern = gen.scopeValue("pattern", { key: schema, ref: new RegExp(schema, flags), code });
      context.fail(_`!${pattern}.test(${data})`);
    },
  });
  ajv.removeKeyword("not").addKeyword({
    keyword: "not",
    type: "object",
    schemaType: "object",
    error: { message: ({ schema }) => str`must not have both ${(schema as { required: string[] }).required.join(" and ")}` },
    code: (context) => {
      const { required } = context.schema as { required: string[] };
      context.fail(and(...required.map((name) => _`${context.data}${getProperty(name)} !== undefined`)));
    },
  });
}

/** Returns a reference to a runtime function. Its placeholder is replaced by an import later. */
function imported({ gen }: KeywordCxt, name: (typeof HELPERS)[number]): Code {
  return gen.scopeValue("func", { ref: name, code: _`require("runtime").${new Name(name)}` });
}

/** Returns true if a pattern is valid in Unicode mode, which rejects escapes without a meaning, such as \\_. */
function isUnicode(pattern: string): boolean {
  try {
    return new RegExp(pattern, "u").unicode;
  } catch {
    return false;
  }
}
