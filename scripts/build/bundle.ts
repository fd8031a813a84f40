import { globSync } from "node:fs";
import { rm, writeFile } from "node:fs/promises";
import { basename, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { type RolldownOutput, rolldown } from "rolldown";
import { digestOf, timesOf } from "../../concordance/startup/bundle.js";
import { nameCompiledFiles } from "./compile.ts";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const THREADS = "concordance/**/*.worker.ts";
const PROGRAMS = ["concordance/process.ts", "concordance/command/run.ts", "concordance/threads/entry.js"];
const TESTING = ["**/testing"];
/** Native modules, and optional ones that are not installed. */
const EXTERNAL = ["better-sqlite3", "bufferutil", "utf-8-validate"];
const PACKAGE = /^.*\/node_modules\/(@[^/]+\/)?[^/]+\//;

/**
 * Combines the modules of a Concordance node, including packages, into a few files: one for the process, one for the commands, one
 * for each thread, and others that they share.
 *
 * @param folder output, two levels below the repository, because the modules find other files relative to their own
 */
export async function bundleConcordance(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true });
  const modules = [...PROGRAMS, ...globSync(THREADS, { cwd: ROOT, exclude: TESTING })];
  const bundle = await rolldown({
    input: Object.fromEntries(modules.map((path) => [basename(path).replace(/\.[jt]s$/, ""), join(ROOT, path)])),
    platform: "node",
    external: EXTERNAL,
  });
  const { output } = await bundle.write({
    dir: folder,
    entryFileNames: "[name].js",
    chunkFileNames: "[name].js",
    sourcemap: true,
    sourcemapExcludeSources: true,
  });
  await bundle.close();
  await nameCompiledFiles(folder);
  await recordSources(folder, output);
}

/** Writes the list of files by which `bundled` decides whether a bundle is up to date. @param others further files, by absolute path */
export async function recordSources(folder: string, output: RolldownOutput["output"], others: readonly string[] = []): Promise<void> {
  const modules = output.flatMap((part) => (part.type === "chunk" ? part.moduleIds : []));
  const files = [...modules, ...others].filter((id) => id.startsWith(ROOT));
  // The files of a package change only with its version.
  const sources = [...new Set(files.map((file) => relative(ROOT, PACKAGE.exec(file)?.[0].concat("package.json") ?? file)))].sort();
  await writeFile(join(folder, "sources.json"), `${JSON.stringify({ sources, times: timesOf(sources), digest: digestOf(sources) })}\n`);
}
