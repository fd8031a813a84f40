import { execFile } from "node:child_process";
import { cp, readFile, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, dirname, extname, join } from "node:path";
import { promisify } from "node:util";
import { entriesBelow } from "../../server/core/util/files.ts";
import { ROOT } from "./bundles.ts";

const TSC = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin/tsc");
/** Matches strings that contain a relative path of a TypeScript file: imports, and modules started as threads or processes. */
const RELATIVE_SOURCE = /(["'`])(\.\.?\/[^"'`\s]*)\.ts\1/g;
/** Extensions of files that an installed package does not need. */
const UNUSED = new Set([".ts", ".md"]);

const run = promisify(execFile);

/** Compiles a project without checking its types. @param config path of its tsconfig file in the repository */
export async function compile(config: string): Promise<void> {
  await run(process.execPath, [TSC, "-p", join(ROOT, config), "--noCheck"]).catch((error: { stdout: string }) => {
    throw new Error(`Compiling ${config} failed:\n${error.stdout}`);
  });
}

/**
 * Copies a file or folder of the repository to the same path in an output folder, without sources and documentation.
 *
 * @param isIncluded returns true for paths to copy, relative to the repository; called for folders, too
 */
export async function copyInto(output: string, path: string, isIncluded: (path: string) => boolean = () => true): Promise<void> {
  await cp(join(ROOT, path), join(output, path), {
    recursive: true,
    filter: (source) => !UNUSED.has(extname(source)) && basename(source) !== "node_modules" && isIncluded(source.slice(ROOT.length)),
  });
}

/** Replaces the paths of TypeScript files in strings by those of the compiled files. */
export async function nameCompiledFiles(output: string): Promise<void> {
  const entries = await entriesBelow(output);
  const paths = entries.filter(({ name }) => name.endsWith(".js")).map((entry) => join(entry.parentPath, entry.name));
  // One at a time, because the build has thousands of files, and many systems let a process open only 1,024.
  for (const path of paths) {
    const text = await readFile(path, "utf8");
    const mended = text.replace(RELATIVE_SOURCE, "$1$2.js$1");
    if (mended !== text) await writeFile(path, mended);
  }
}
