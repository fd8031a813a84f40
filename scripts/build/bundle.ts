import { globSync } from "node:fs";
import { copyFile, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { isBuiltin } from "node:module";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { OutputOptions, RolldownOutput } from "rolldown";
import { digestOf, isCurrent, timesOf } from "../../packages/bundle/bundle.js";
import { type Bundle, fileOf, ROOT, relocate } from "./bundles.ts";
import { licencesOf } from "./licences.ts";

/** Native modules, and optional ones that are not installed. */
const EXTERNAL = ["better-sqlite3", "bufferutil", "utf-8-validate"];
/** Parts of Fastify for schemas and for tests, which the gateway never loads. */
const UNUSED = ["@fastify/ajv-compiler", "@fastify/fast-json-stringify-compiler", "light-my-request"];
const PACKAGE = /^.*\/node_modules\/(@[^/]+\/)?[^/]+\//;
/**
 * A module of the ACP SDK that waits for a `MessageChannel` after each message, or for `setImmediate` if there is none. The first event
 * of a channel would load all of `fetch` into the agent host.
 */
const WITHOUT_CHANNEL = "/@agentclientprotocol/sdk/dist/core/jsonrpc.js";
const TRACES = "packages/bundle/stack-traces.js";
const BUILDERS = [TRACES, "scripts/build/bundle.ts", "scripts/build/bundles.ts", "scripts/build/licences.ts"];
/** With a hash, so that a running process never loads a file of another version. */
const HASHED = "[name]-[hash].js";

/** Writes a bundle, unless it is up to date. Keeps the files of the previous one, which a running process may still load. */
export async function updateBundle(bundle: Bundle): Promise<void> {
  if (isCurrent(bundle.folder)) return updateTimes(bundle.folder);
  const folder = fileURLToPath(bundle.folder);
  const previous = await bundleFiles(bundle);
  await rm(join(folder, "sources.json"), { force: true });
  const read = new Set(BUILDERS);
  const files = [...(await writeModules(bundle, read)), ...(await writePrograms(bundle, read))];
  // A sandbox shows a program only its own package.
  await copyFile(join(ROOT, TRACES), join(folder, "stack-traces.js"));
  await writeFile(join(folder, "package.json"), '{ "type": "module" }\n');
  await writeFile(join(folder, "licenses.txt"), licencesOf(read));
  files.push("stack-traces.js", "package.json", "licenses.txt");
  const kept = new Set([...previous, ...files]);
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    if (entry.isFile() && !kept.has(entry.name)) await rm(join(folder, entry.name));
  }
  await recordSources(bundle.folder, read, files);
}

/** Marks a folder as built, for `isCurrent`. */
export async function recordSources(folder: URL, read: Iterable<string>, files: readonly string[]): Promise<void> {
  const sources = [...read].sort();
  await writeFile(new URL("sources.json", folder), JSON.stringify({ sources, times: timesOf(sources), digest: digestOf(sources), files }));
}

/** Records the times of sources that were copied or rewritten without a change. Each start would otherwise read all sources. */
export async function updateTimes(folder: URL): Promise<void> {
  const file = new URL("sources.json", folder);
  const record = JSON.parse(await readFile(file, "utf8"));
  const times = timesOf(record.sources);
  if (times !== record.times) await writeFile(file, JSON.stringify({ ...record, times }));
}

/** Returns the files of a bundle, relative to its folder; none if it is not built. */
export async function bundleFiles({ folder }: Pick<Bundle, "folder">): Promise<string[]> {
  try {
    return JSON.parse(await readFile(new URL("sources.json", folder), "utf8")).files ?? [];
  } catch {
    return [];
  }
}

async function writeModules(bundle: Bundle, read: Set<string>): Promise<string[]> {
  if (bundle.modules.length === 0) return [];
  const groups = bundle.stages.map((path, index) => ({
    name: `stage-${index}`,
    test: (id: string) => id === join(ROOT, path),
    priority: bundle.stages.length - index,
  }));
  const output = await combine(bundle, bundle.modules, read, { entryFileNames: "[name].js", codeSplitting: { groups } });
  return output.map(({ fileName }) => fileName);
}

async function writePrograms(bundle: Bundle, read: Set<string>): Promise<string[]> {
  const folder = fileURLToPath(bundle.folder);
  const files: string[] = [];
  const written = new Set<string>();
  for (const patterns of bundle.programs) {
    const paths = globSync(patterns, { cwd: ROOT }).filter((path) => !written.has(path));
    for (const part of await combine(bundle, paths, read, { entryFileNames: HASHED })) {
      files.push(part.fileName);
      if (part.type !== "chunk" || !part.isEntry) continue;
      const path = relative(ROOT, part.facadeModuleId ?? "");
      const launcher = fileOf(path, [bundle]);
      await mkdir(dirname(launcher), { recursive: true });
      await writeFile(launcher, launcherOf("../".repeat(path.split(/[/\\]/).length - 1), part.fileName, part.exports));
      files.push(relative(folder, launcher));
      written.add(path);
    }
  }
  return files;
}

/** @param read collects the sources */
async function combine(
  bundle: Bundle,
  paths: readonly string[],
  read: Set<string>,
  options: OutputOptions,
): Promise<RolldownOutput["output"]> {
  const { build } = await import("rolldown");
  const dir = fileURLToPath(bundle.folder);
  const transform = (code: string, id: string) => {
    // The files of a package change only with its version.
    if (id.startsWith(ROOT)) read.add(relative(ROOT, PACKAGE.exec(id)?.[0].concat("package.json") ?? id));
    if (relative(ROOT, id) === bundle.index) return { code: withStaticImports(code), map: null };
    if (id.endsWith(WITHOUT_CHANNEL)) return { code: `${code}\nconst MessageChannel = undefined;`, map: null };
    return code.includes("import.meta.url") ? { code: relocate(code, id, dir, [bundle]), map: null } : null;
  };
  const { output } = await build({
    input: paths.map((path) => join(ROOT, path)),
    platform: "node",
    // Its default build is UMD, whose imports a bundler cannot follow.
    resolve: { alias: { "jsonc-parser": "jsonc-parser/lib/esm/main.js" } },
    // The oldest Node.js on which the package runs.
    transform: { target: "node26" },
    external: (name, importer = "") =>
      [...EXTERNAL, ...UNUSED].includes(name) ||
      // The bundler supplies the helpers for that target.
      (/^(?!@oxc-project\/runtime)[@a-z]/.test(name) && !PACKAGE.test(importer.replace(ROOT, "/")) && !bundle.packages.test(name)),
    plugins: [{ name: "sources", transform, renderChunk: (code) => ({ code: requireBuiltins(code), map: null }) }],
    checks: { pluginTimings: false, ineffectiveDynamicImport: false },
    output: {
      dir,
      chunkFileNames: HASHED,
      sourcemap: "hidden",
      sourcemapExcludeSources: true,
      // V8 keeps the text in memory, with two bytes per character unless all fit into one.
      comments: { legal: true, annotation: false, jsdoc: false },
      minify: { compress: false, mangle: false, codegen: { removeWhitespace: false, asciiOnly: true } },
      ...options,
    },
  });
  return output;
}

/** Replaces dynamic imports, each of which would need its own file. Every line keeps its number. */
function withStaticImports(code: string): string {
  const imports: string[] = [];
  const replace = (_: string, path: string) => `$module${imports.push(`import * as $module${imports.length} from ${path};`) - 1}`;
  return code.replace(/\bimport\(("[^"]+")\)/g, replace) + imports.join("");
}

/** Replaces imports of built-in modules, which evaluate every lazy export: that of `node:http` alone loads all of `fetch`. */
function requireBuiltins(code: string): string {
  return code.replace(/^(import .*\n)+/, (imports) =>
    imports.replace(/^import (.+) from "([^"]+)";$/gm, (line, clause: string, name: string) => {
      if (!isBuiltin(name)) return line;
      const bindings = clause.replace("* as ", "").match(/\{.*\}|[\w$]+/g) ?? [];
      return bindings.map((one) => `const ${one.replaceAll(" as ", ": ")} = globalThis.process.getBuiltinModule("${name}");`).join(" ");
    }),
  );
}

/** Saves compiled code right after loading, because Node.js saves it at exit, which a killed process never reaches. */
function launcherOf(folder: string, file: string, exports: readonly string[]): string {
  return `import { traceSources } from "${folder}stack-traces.js";
const { enableCompileCache, flushCompileCache } = process.getBuiltinModule("node:module");
enableCompileCache();
traceSources(new URL("${folder}", import.meta.url));
export const { ${exports.join(", ")} } = await import("${folder}${file}");
flushCompileCache();
`;
}
