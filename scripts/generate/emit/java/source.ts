import { blocksOf, indented } from "../typed/docs.ts";
import { type Field, hasThreeStates, type Primitive, type Type, upperFirst, wordsOf } from "../typed/types.ts";

/* Names, types and layout of Java. */

/** Keywords, and the methods that every record or builder has. */
const RESERVED = new Set(
  `abstract assert boolean break byte case catch char class const continue default do double else enum extends false final finally float
  for goto if implements import instanceof int interface long native new null package private protected public return short static
  strictfp super switch synchronized this throw throws transient true try void volatile while
  builder clone finalize getClass hashCode notify notifyAll toString wait`.split(/\s+/),
);

const PRIMITIVES: Readonly<Record<Primitive, readonly [boxed: string, plain?: string]>> = {
  string: ["String"],
  integer: ["Long", "long"],
  number: ["Double", "double"],
  boolean: ["Boolean", "boolean"],
  time: ["Instant"],
  json: ["JsonNode"],
  mixed: ["Object"],
};

const CLASSES = [
  ...["JsonInclude", "JsonProperty", "JsonValue"].map((name) => `com.fasterxml.jackson.annotation.${name}`),
  "com.fasterxml.jackson.databind.JsonNode",
  ...["io.InputStream", "time.Duration", "time.Instant"].map((name) => `java.${name}`),
  ...["Arrays", "HashMap", "List", "Map", "Objects", "Set"].map((name) => `java.util.${name}`),
];

/** Whether a type can have a name: it is no keyword, and hides nothing that generated classes use without an import. */
export function isClassName(name: string): boolean {
  const used = [...Object.values(PRIMITIVES).flat(), "Override"];
  return ![...RESERVED, ...used, "record", "sealed", "permits"].includes(name);
}

/** Returns the name of a field or a method: `client_id` → `clientId`, `default` → `default_`. */
export function javaName(name: string): string {
  const [first, ...others] = wordsOf(name);
  const joined = first + others.map(upperFirst).join("");
  return RESERVED.has(joined) ? `${joined}_` : joined.replace(/^\d/, "_$&");
}

export function constantName(name: string): string {
  return wordsOf(name).join("_").toUpperCase().replace(/^\d/, "_$&") || "ANY";
}

export function javaType(type: Type, canBeNull = true): string {
  if ("item" in type) return `${type.kind === "list" ? "List<" : "Map<String, "}${javaType(type.item)}>`;
  if ("name" in type) return type.kind === "enum" ? "String" : type.name;
  const [boxed, plain = boxed] = PRIMITIVES[type.kind];
  return canBeNull ? boxed : plain;
}

export function fieldType(field: Field, canBeNull = !field.isRequired || field.type.isNullable === true): string {
  return hasThreeStates(field) ? `OrNull<${javaType(field.type)}>` : javaType(field.type, canBeNull);
}

/** Converts a description of the spec to the HTML of a doc comment. Java reads `\u` as an escape even there. */
export function html(doc: string): string {
  const escaped = (text: string) => text.replaceAll(/[&<>@\\]|(?<=\*)\//g, (character) => `&#${character.charCodeAt(0)};`);
  const code = (text: string) => (escaped(text) === text && !/[{}]/.test(text) ? `{@code ${text}}` : `<code>${escaped(text)}</code>`);
  const inline = (text: string) => text.replaceAll(/`([^`]+)`|[^`]+/g, (all, quoted?: string) => (quoted ? code(quoted) : escaped(all)));
  const blocks = blocksOf(doc).map(({ isList, lines }, index) =>
    isList ? `<ul>\n${lines.map((item) => `<li>${inline(item)}\n`).join("")}</ul>` : (index > 0 ? "<p>" : "") + inline(lines.join("\n")),
  );
  return blocks.join("\n");
}

export function javadoc(...parts: readonly string[]): string {
  const text = parts.filter((part) => part !== "").join("\n");
  return text.includes("\n") ? `/**\n${indented(text, " * ")}\n */\n` : text && `/** ${text} */\n`;
}

/** Returns the doc comment for a description of the spec. @param notes HTML or tags */
export function documented(doc: string, ...notes: readonly string[]): string {
  return javadoc(html(doc), ...notes);
}

export function block(head: string, members: readonly string[], separator = "\n\n"): string {
  return members.length === 0 ? `${head} {}` : `${head} {\n${indented(members.join(separator), "  ")}\n}`;
}

/** Returns the imports of those classes that some code uses. @param further more classes, and packages with `.*` */
export function importsOf(code: string, further: readonly string[]): string {
  const words = new Set(code.replaceAll(/^\s*\/?\*.*|"(\\.|[^"\\\n])*"/gm, "").match(/\b[A-Z]\w+/g)).add("*");
  const used = [...CLASSES, ...further].filter((path) => words.has(path.slice(path.lastIndexOf(".") + 1))).sort();
  return used.length === 0 ? "" : `${used.map((path) => `import ${path};\n`).join("")}\n`;
}
