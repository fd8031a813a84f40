/** Joins the sections of a module, separated by empty lines. Skips empty sections. */
export function sourceCode(...sections: string[]): string {
  return `${sections.filter((section) => section !== "").join("\n\n")}\n`;
}

/** Separates the reason for a deprecation from the rest of a description. The reason is undefined if nothing is deprecated. */
export function splitDeprecation(doc: string): { text: string; reason: string | undefined } {
  const paragraph = /(?:^|\n\n)Deprecated: (.*)/;
  const reason = paragraph.exec(doc)?.[1];
  return { text: reason === undefined ? doc : doc.replace(paragraph, "").trim(), reason };
}

/** Returns a doc comment; empty if there is no text. */
export function docComment(doc: string | undefined, indent = ""): string {
  if (doc === undefined || doc === "") return "";
  const { text, reason } = splitDeprecation(doc);
  const tagged = reason === undefined ? text : `${text}\n\n@deprecated ${reason}`.trimStart();
  const lines = tagged.replaceAll("*/", "*\\/").split("\n");
  if (lines.length === 1) return `${indent}/** ${lines[0]} */\n`;
  return `${indent}/**\n${lines.map((line) => `${indent} * ${line}`.trimEnd()).join("\n")}\n${indent} */\n`;
}

/** Converts a name to camel case: `run_turn`, `thinking.start` → `runTurn`, `thinkingStart`. */
export function camelCase(name: string): string {
  const camel = name.replace(/[^A-Za-z0-9$]+([A-Za-z0-9$]|$)/g, (_, letter: string) => letter.toUpperCase());
  return /^[0-9]/.test(camel) ? `_${camel}` : camel;
}

/** Converts a name to Pascal case: `sessions` → `Sessions`. */
export function pascalCase(name: string): string {
  const camel = camelCase(name);
  return camel.charAt(0).toUpperCase() + camel.slice(1);
}

/** Lowers the first letter: `Sessions` → `sessions`, `SessionFiles` → `sessionFiles`. */
export function lowerFirst(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

/** Returns an import of types; empty if there are none. */
export function importTypes(names: Iterable<string>, module: string): string {
  const sorted = [...new Set(names)].sort();
  return sorted.length === 0 ? "" : `import type {\n${sorted.map((name) => `  ${name},\n`).join("")}} from ${literal(module)};`;
}

/** Returns a value as a TypeScript literal. */
export function literal(value: unknown): string {
  return JSON.stringify(value);
}

/** Returns a property name as written in an object literal or interface, quoted if necessary. */
export function propertyName(name: string): string {
  // Without the brackets, it would set the object's prototype.
  if (name === "__proto__") return '["__proto__"]';
  return /^[A-Za-z_$][\w$]*$/.test(name) ? name : literal(name);
}
