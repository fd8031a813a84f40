import { blocksOf, indented } from "../typed/docs.ts";
import type { Method } from "../typed/model.ts";
import { type Field, hasThreeStates, type Primitive, type Type, upperFirst, wordsOf } from "../typed/types.ts";

/* Names, types and layout of Go. The output is as `gofmt` leaves it, because the generator runs without Go. */

const INITIALISMS = /^(acp|api|cpu|html|http|id|ip|json|mcp|ssh|tls|ttl|ui|uri|url|uuid)(s?)$/;

const PRIMITIVES: Readonly<Record<Primitive, string>> = {
  string: "string",
  integer: "int64",
  number: "float64",
  boolean: "bool",
  time: "time.Time",
  json: "json.RawMessage",
  mixed: "any",
};

/** Keywords, and the names that the methods of services use. */
const RESERVED =
  `break case chan const continue default defer else fallthrough for func go goto if import interface map package range return
  select struct switch type var any bool float64 int int64 string json time
  s ctx params options call perform download fetch items events modeKeyed modeSlow modeJob`.split(/\s+/);

/** Returns an exported name: `apiKeyIds` → `APIKeyIDs`, `2fa` → `X2fa`. */
export function goName(name: string): string {
  const words = wordsOf(name).map((word) => word.replace(INITIALISMS, (_, letters: string, plural) => letters.toUpperCase() + plural));
  return words.map(upperFirst).join("").replace(/^\d/, "X$&");
}

/** Operations that were released without parameters. Go has no overloads, so their methods keep that signature. */
const RELEASED_WITHOUT_PARAMS = ["Gateways.drain"];

/** Returns the name of the method that takes all arguments of an operation. */
export function methodName({ operation, name }: Method): string {
  return goName(name) + (RELEASED_WITHOUT_PARAMS.includes(`${operation.resource}.${operation.name}`) ? "With" : "");
}

/** Returns the name of an argument: `sessionId` → `sessionID`. */
export function argumentName(name: string): string {
  const [first = ""] = wordsOf(name);
  const joined = goName(name).slice(0, first.length).toLowerCase() + goName(name).slice(first.length);
  return RESERVED.includes(joined) ? `${joined}Name` : joined;
}

/** Whether a type needs a pointer in order to be nil. */
export function needsPointer({ kind }: Type): boolean {
  return !["list", "map", "union", "json", "mixed"].includes(kind);
}

export function goType(type: Type, canBeNil = type.isNullable === true): string {
  if ("item" in type) return `${type.kind === "list" ? "[]" : "map[string]"}${goType(type.item)}`;
  return `${canBeNil && needsPointer(type) ? "*" : ""}${"name" in type ? goName(type.name) : PRIMITIVES[type.kind]}`;
}

export function fieldType(field: Field): string {
  if (hasThreeStates(field)) return `Nullable[${goType(field.type, false)}]`;
  return field.isRequired ? goType(field.type) : goType(field.type, true);
}

export function comment(doc: string): string {
  const blocks = blocksOf(doc.replaceAll(/``+/g, "`").replaceAll("''", '""'));
  return blocks.map(({ isList, lines }) => lines.map((line) => `// ${isList ? "  - " : ""}${line}\n`).join("")).join("//\n");
}

/** Lays out rows of cells in columns. */
export function aligned(rows: readonly (readonly string[])[]): string {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0))) ?? [];
  const lines = rows.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join(" "));
  return lines.map((line) => `${line.trimEnd()}\n`).join("");
}

/** Returns a block. @param lines end with a line break */
export function block(head: string, lines: string): string {
  return `${head}{\n${indented(lines, "\t")}}`;
}

/** Returns the import of those packages that some code uses. */
export function importsOf(code: string): string {
  const bare = code.replaceAll(/^\s*\/\/.*|"(\\.|[^"\\\n])*"/gm, "");
  const paths = ["context", "diminuendo", "encoding/json", "fmt", "io", "iter", "log", "os", "reflect", "strings", "time"];
  const used = paths.filter((path) => new RegExp(`\\b${path.split("/").at(-1)}\\.[A-Z]`).test(bare));
  return `import (\n${used.map((path) => `\t"${path}"\n`).join("")})`;
}
