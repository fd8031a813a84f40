import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path/posix";
import { parseSync } from "rolldown/utils";

/** An import of one source file by another. Paths are relative to the checkout. */
export interface Import {
  readonly from: string;
  readonly to: string;
  /** False for a name from `imports` in `package.json`, such as `#sdk`. */
  readonly isRelative: boolean;
}

const SOURCE = /\.(tsx?|m?js|css)$/;
/** Hidden, built, installed and frozen files. */
const SKIPPED = /^(\..*|dist|generated|node_modules|released)$/;
/** The parser's list of imports lacks those in types. */
const IMPORT_CALL = /\bimport\(\s*"([^"]+)"/g;

/** Lists the imports between the hand-written files of a checkout, also by `import type` and `import()`. @param root absolute path */
export function readImports(root: string): Import[] {
  const files = new Set(sourcesBelow(root, ""));
  const manifest = join(root, "package.json");
  const names: Record<string, string> = existsSync(manifest) ? JSON.parse(readFileSync(manifest, "utf8")).imports : {};
  const modules = [...files].filter((path) => !path.endsWith(".css"));
  return modules.flatMap((from) =>
    [...specifiersOf(from, readFileSync(join(root, from), "utf8"))].flatMap((specifier) => {
      const isRelative = specifier.startsWith(".");
      const path = isRelative ? join(dirname(from), specifier) : pathOfName(specifier, names);
      const to = files.has(path) ? path : path.replace(/\.js$/, ".ts");
      return files.has(to) ? { from, to, isRelative } : [];
    }),
  );
}

function sourcesBelow(root: string, folder: string): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (SKIPPED.test(entry.name)) return [];
    if (entry.isDirectory()) return sourcesBelow(root, path);
    return SOURCE.test(path) ? path : [];
  });
}

function specifiersOf(path: string, source: string): Set<string> {
  const { staticImports, staticExports } = parseSync(path, source).module;
  const statements = [...staticImports, ...staticExports.flatMap(({ entries }) => entries)];
  const calls = [...source.matchAll(IMPORT_CALL)].map(([, specifier = ""]) => specifier);
  return new Set([...statements.flatMap(({ moduleRequest }) => moduleRequest?.value ?? []), ...calls]);
}

/** Returns the file that a name such as `#sdk/view` stands for; empty for a package. */
function pathOfName(specifier: string, names: Readonly<Record<string, string>>): string {
  const [prefix, ...rest] = specifier.split("/");
  const path = names[specifier] ?? names[`${prefix}/*`]?.replace("*", rest.join("/"));
  return path === undefined ? "" : join(path);
}
