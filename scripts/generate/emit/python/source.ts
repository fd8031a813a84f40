/** Keywords of Python. */
const KEYWORDS = new Set(
  (
    "False None True and as assert async await break class continue def del elif else except finally for from global if import in is " +
    "lambda nonlocal not or pass raise return try while with yield"
  ).split(" "),
);

export const INDENT = "    ";

/** Length of the longest line that the formatter accepts. */
export const LINE_LENGTH = 140;

/** Formats a module: the banner with its source, imports, and sections two empty lines apart. */
export function pythonModule(source: string, doc: string, imports: readonly string[], ...sections: string[]): string {
  const head = `# Generated from ${source} by \`npm run generate\`. Do not edit.\n\n${docString(doc)}`;
  const imported = imports.filter((line) => line !== "");
  const parts = sections.filter((section) => section !== "").map((section) => section.trimEnd());
  // Simple assignments are separated by one empty line, classes and functions by two.
  const body = parts.reduce((text, part, index) => {
    const before = parts[index - 1];
    if (before === undefined) return part;
    return `${text}${isBlock(part) || isBlock(before) ? "\n\n\n" : "\n\n"}${part}`;
  }, "");
  const first = parts[0];
  const gap = imported.length > 0 ? `\n${imported.join("\n")}\n` : "";
  return `${head}${gap}${first === undefined ? "" : `${isBlock(first) && imported.length > 0 ? "\n\n" : "\n"}${body}\n`}`;
}

function isBlock(section: string): boolean {
  return /^(?:class|def|async def|@)\b|^@/.test(section);
}

/** Returns `from module import a, b`, with one name per line if there are several. */
export function importFrom(module: string, names: Iterable<string>): string {
  const sorted = [...new Set(names)].sort(byCase);
  if (sorted.length === 0) return "";
  const [only] = sorted;
  if (sorted.length === 1) return `from ${module} import ${only}`;
  return `from ${module} import (\n${sorted.map((name) => `${INDENT}${name},\n`).join("")})`;
}

/** Sorts imported names like ruff: constants, then classes, then the rest. */
function byCase(left: string, right: string): number {
  return rank(left) - rank(right) || (left < right ? -1 : left > right ? 1 : 0);
}

function rank(name: string): number {
  if (name === name.toUpperCase() && name.length > 1) return 0;
  return /^[A-Z]/.test(name) ? 1 : 2;
}

/** Returns a docstring; empty if there is no text. */
export function docString(doc: string | undefined, indent = ""): string {
  if (doc === undefined || doc.trim() === "") return "";
  const text = doc.trim().replaceAll('"""', "'''");
  const prefix = text.includes("\\") ? "r" : "";
  const lines = text.split("\n").map((line) => line.trimEnd());
  // Separate a quote or a backslash at the end of the text from the closing quotes.
  const close = lines.length === 1 ? (/["\\]$/.test(text) ? ' """' : '"""') : `\n${indent}"""`;
  return `${indent}${prefix}"""${lines.map((line, index) => (index === 0 || line === "" ? line : `${indent}${line}`)).join("\n")}${close}\n`;
}

/**
 * Converts a name to snake case: `runTurn`, `thinking.start`, `kv/get` → `run_turn`, `thinking_start`, `kv_get`. Appends an
 * underscore to keywords.
 */
export function snakeCase(name: string): string {
  const snake = name
    .replace(/([a-z0-9])([A-Z])/g, "$1_$2")
    .replace(/[^A-Za-z0-9]+/g, "_")
    .replace(/^\d/, "_$&")
    .toLowerCase();
  return KEYWORDS.has(snake) || snake === "self" ? `${snake}_` : snake;
}

/** Returns true if a text is a valid identifier that a class does not mangle. */
export function isName(name: string): boolean {
  return /^(?!__)[A-Za-z_]\w*$/.test(name) && !KEYWORDS.has(name);
}

/** Returns a value as a Python literal. A JSON string is also a valid Python string. */
export function pythonLiteral(value: unknown): string {
  if (value === null || value === undefined) return "None";
  if (typeof value === "boolean") return value ? "True" : "False";
  if (typeof value === "number") return String(value);
  if (typeof value === "string") return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(pythonLiteral).join(", ")}]`;
  return `{${Object.entries(value)
    .map(([key, item]) => `${JSON.stringify(key)}: ${pythonLiteral(item)}`)
    .join(", ")}}`;
}

/** Formats items in brackets, one per line. */
export function listed(open: string, items: readonly string[], close: string, indent = ""): string {
  return `${open}\n${items.map((item) => `${indent}${INDENT}${item},\n`).join("")}${indent}${close}`;
}
