import type {
  ElicitationPropertySchema,
  ElicitationSchema,
  EnumOption,
  IntegerPropertySchema,
  MultiSelectItems,
  NumberPropertySchema,
  StringFormat,
  StringPropertySchema,
} from "@agentclientprotocol/sdk";
import type { QuestionOption } from "../../../../generated/gateway/types.ts";
import { fieldsOf, isRecord } from "../../../core/util/objects.ts";

/** An unchecked JSON Schema. */
type Schema = Readonly<Record<string, unknown>>;

const FORMATS: Readonly<Record<StringFormat, true>> = { email: true, uri: true, date: true, "date-time": true };
/** Maximum length that the protocol can express. */
const MAX_LENGTH = 2 ** 32 - 1;

/** Names of the form fields for a question with options, and for one with neither options nor fields. */
export const OPTION_FIELD = "option";
export const TEXT_FIELD = "answer";

/**
 * Converts a JSON Schema to a form. The protocol's forms are flat: text, numbers, booleans and choices. Omits keywords that
 * the protocol does not support.
 *
 * @returns null if the protocol does not support one of the fields
 */
export function formOfFields(fields: Schema): ElicitationSchema | null {
  if (fields["type"] !== undefined && fields["type"] !== "object") return null;
  const properties: Record<string, ElicitationPropertySchema> = Object.create(null);
  for (const [name, property] of Object.entries(fieldsOf(fields["properties"]))) {
    const shown = isRecord(property) ? formProperty(property) : null;
    if (shown === null) return null;
    properties[name] = shown;
  }
  const required = stringList(fields["required"])?.filter((name) => name in properties) ?? [];
  return { type: "object", ...described(fields), properties, ...(required.length === 0 ? {} : { required }) };
}

/** Creates a form for selecting an option. */
export function formOfOptions(options: readonly QuestionOption[]): ElicitationSchema {
  const oneOf = options.map(({ optionId, name, description }) => ({
    const: optionId,
    title: name,
    ...(description === undefined ? {} : { description }),
  }));
  return { type: "object", properties: { [OPTION_FIELD]: { type: "string", oneOf } }, required: [OPTION_FIELD] };
}

/** Creates a form for entering a text. */
export function formOfText(): ElicitationSchema {
  return { type: "object", properties: { [TEXT_FIELD]: { type: "string", minLength: 1 } }, required: [TEXT_FIELD] };
}

function formProperty(schema: Schema): ElicitationPropertySchema | null {
  const isChoice = schema["enum"] !== undefined || schema["oneOf"] !== undefined;
  switch (schema["type"] ?? (isChoice ? "string" : undefined)) {
    case "string":
      return textProperty(schema);
    case "integer":
      return { type: "integer", ...described(schema), ...bounds(schema, Number.isSafeInteger) };
    case "number":
      return { type: "number", ...described(schema), ...bounds(schema, Number.isFinite) };
    case "boolean":
      return { type: "boolean", ...described(schema), ...(typeof schema["default"] === "boolean" ? { default: schema["default"] } : {}) };
    case "array":
      return listProperty(schema);
    default:
      return null;
  }
}

function textProperty(schema: Schema): ElicitationPropertySchema | null {
  const property: StringPropertySchema & { type: "string" } = { type: "string", ...described(schema) };
  const { enum: values, oneOf, pattern, format } = schema;
  if (values !== undefined) {
    const texts = stringList(values);
    if (texts === null) return null;
    property.enum = texts;
  }
  if (oneOf !== undefined) {
    const options = titledOptions(oneOf);
    if (options === null) return null;
    property.oneOf = options;
  }
  if (isLength(schema["minLength"])) property.minLength = schema["minLength"];
  if (isLength(schema["maxLength"])) property.maxLength = schema["maxLength"];
  if (typeof pattern === "string") property.pattern = pattern;
  if (typeof format === "string" && Object.hasOwn(FORMATS, format)) property.format = format as StringFormat;
  if (typeof schema["default"] === "string") property.default = schema["default"];
  return property;
}

function listProperty(schema: Schema): ElicitationPropertySchema | null {
  const items = isRecord(schema["items"]) ? multiSelectItems(schema["items"]) : null;
  if (items === null) return null;
  const chosen = stringList(schema["default"]);
  return {
    type: "array",
    ...described(schema),
    items,
    ...(isLength(schema["minItems"]) ? { minItems: schema["minItems"] } : {}),
    ...(isLength(schema["maxItems"]) ? { maxItems: schema["maxItems"] } : {}),
    ...(chosen === null ? {} : { default: chosen }),
  };
}

function multiSelectItems(schema: Schema): MultiSelectItems | null {
  const options = titledOptions(schema["anyOf"] ?? schema["oneOf"]);
  if (options !== null) return { anyOf: options };
  const values = stringList(schema["enum"]);
  return values === null ? null : { type: "string", enum: values };
}

/** Converts the values of `oneOf` or `anyOf`. Returns null unless all of them are strings. */
function titledOptions(list: unknown): EnumOption[] | null {
  if (!Array.isArray(list)) return null;
  const options: EnumOption[] = [];
  for (const item of list) {
    if (!isRecord(item) || typeof item["const"] !== "string") return null;
    const { title, description } = described(item);
    options.push({ const: item["const"], title: title ?? item["const"], ...(description === undefined ? {} : { description }) });
  }
  return options;
}

type Bounds = Pick<NumberPropertySchema & IntegerPropertySchema, "minimum" | "maximum" | "default">;

function bounds(schema: Schema, fits: (value: unknown) => boolean): Bounds {
  const found: Bounds = {};
  for (const name of ["minimum", "maximum", "default"] as const) if (fits(schema[name])) found[name] = schema[name] as number;
  return found;
}

function described({ title, description }: Schema): { title?: string; description?: string } {
  return {
    ...(typeof title === "string" ? { title } : {}),
    ...(typeof description === "string" ? { description } : {}),
  };
}

function isLength(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0 && (value as number) <= MAX_LENGTH;
}

/** Returns a list of strings, or null if the value is anything else. */
function stringList(list: unknown): string[] | null {
  return Array.isArray(list) && list.every((item) => typeof item === "string") ? list : null;
}
