import type { JsonSchema, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { isTime } from "../operations.ts";
import { docString, INDENT, LINE_LENGTH, listed, pythonLiteral, snakeCase } from "./source.ts";
import { isNullable, pythonType } from "./types.ts";

/** An argument of a generated method. */
export interface Argument {
  /** Name in the request. */
  readonly wireName: string;
  readonly schema: JsonSchema;
  readonly isRequired: boolean;
  readonly doc: string;
}

/** Returns the members of an object type as arguments. @param without members that the caller does not pass */
export function argumentsOf(protocol: ProtocolModel, type: string, without: readonly string[] = []): Argument[] {
  const { properties = {}, required = [] } = protocol.$defs[type] ?? {};
  return Object.entries(properties)
    .filter(([name]) => !without.includes(name))
    .map(([name, schema]) => ({ wireName: name, schema, isRequired: required.includes(name), doc: schema.description ?? "" }));
}

/** Returns the declaration of an argument. Its default is None, or a special value if null is a valid value. */
export function declaration({ wireName, schema, isRequired }: Argument): string {
  const name = snakeCase(wireName);
  const onWire = pythonType(schema, (referenced) => referenced, true);
  const type = isTime(schema) ? `${onWire} | datetime` : onWire;
  if (isRequired) return `${name}: ${type}`;
  const [open, inner, close] = isNullable(schema) ? ["Union[", `${type}, Unset`, "] = UNSET"] : ["Optional[", type, "] = None"];
  const line = `${name}: ${open}${inner}${close}`;
  const indent = INDENT.repeat(2);
  return `${indent}${line},`.length <= LINE_LENGTH ? line : `${name}: ${open}\n${indent}${INDENT}${inner}\n${indent}${close}`;
}

/** Returns the expression that collects arguments by their names in the request. */
export function gathered(args: readonly Argument[], indent: string): string {
  if (args.length === 0) return "{}";
  const part = (some: readonly Argument[]) =>
    some.length === 0
      ? "{}"
      : listed(
          "{",
          some.map(({ wireName }) => `${pythonLiteral(wireName)}: ${snakeCase(wireName)}`),
          "}",
          `${indent}${INDENT}`,
        );
  const required = args.filter(({ isRequired }) => isRequired);
  const optional = args.filter(({ isRequired, schema }) => !isRequired && !isNullable(schema));
  const nullable = args.filter(({ isRequired, schema }) => !isRequired && isNullable(schema));
  if (optional.length === 0 && nullable.length === 0) {
    return listed(
      "{",
      required.map(({ wireName }) => `${pythonLiteral(wireName)}: ${snakeCase(wireName)}`),
      "}",
      indent,
    );
  }
  return listed("gathered(", [part(required), part(optional), ...(nullable.length > 0 ? [part(nullable)] : [])], ")", indent);
}

/** Returns the docstring of a method: its description, then its arguments. */
export function methodDoc(doc: string, args: readonly Argument[], indent: string): string {
  const documented = args.filter(({ doc: about }) => about !== "");
  const lines = documented.map(({ wireName, doc: about }) => `${snakeCase(wireName)}: ${about.split("\n").join("\n  ")}`);
  return docString(
    [doc, ...(lines.length > 0 ? [`Arguments:\n\n${lines.map((line) => `- ${line}`).join("\n")}`] : [])].join("\n\n"),
    indent,
  );
}

/** Returns the head of a method with keyword arguments. @param positional declarations that come before them */
export function methodHead(
  name: string,
  args: readonly Argument[],
  result: string,
  more: readonly string[] = [],
  prefix = "async def",
  positional: readonly string[] = [],
): string {
  const sorted = [...args.filter(({ isRequired }) => isRequired), ...args.filter(({ isRequired }) => !isRequired)];
  const declared = [...sorted.map(declaration), ...more];
  if (declared.length === 0) return `${INDENT}${prefix} ${name}(self) -> ${result}:\n`;
  return `${INDENT}${prefix} ${name}${listed("(", ["self", ...positional, "*", ...declared], `) -> ${result}:`, INDENT)}\n`;
}
