import { createHash } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join, relative } from "node:path";
import type { Content } from "./output.ts";

/** Examples that appear in generated documents. */
export const SHOWN_EXAMPLES = /^spec\/examples\/(concordance\/|JournalData\/)?\w+\/valid-(full|minimal)\.json$/;

/** Files that do not affect the output: tests, documentation and build output. */
const IRRELEVANT = /[.-]test\.|\/test\/|(?<!introduction)\.md$|^spec\/protocol\/(dist|node_modules)\//;

/** Returns the hashes of the generator's inputs and of its output, which show the cause of a difference. */
export async function manifestOf(root: string, generated: ReadonlyMap<string, Content>): Promise<Record<string, unknown>> {
  return {
    generatedBy: "npm run generate",
    spec: await hashOf(
      root,
      ["spec"],
      (path) => /\.tsp$|introduction\.md$|^spec\/gateway\/.+\.js$/.test(path) || SHOWN_EXAMPLES.test(path),
    ),
    generator: await hashOf(root, ["scripts/generate", "spec/protocol", "packages/docs-page"], (path) => /\.(js|ts|css)$/.test(path)),
    console: await hashOf(root, ["clients/console"], (path) => !/\/(node_modules|e2e)\//.test(path)),
    files: Object.fromEntries([...generated].map(([path, content]): [string, string] => [path, sha256(content)]).sort()),
  };
}

/** Returns a hash of the names and contents of files in some folders. */
async function hashOf(root: string, folders: readonly string[], include: (path: string) => boolean): Promise<string> {
  const entries = await Promise.all(folders.map((folder) => readdir(join(root, folder), { recursive: true, withFileTypes: true })));
  const paths = entries
    .flat()
    .filter((entry) => entry.isFile())
    .map((entry) => relative(root, join(entry.parentPath, entry.name)).replaceAll("\\", "/"))
    .filter((path) => include(path) && !IRRELEVANT.test(path))
    .sort();
  const hash = createHash("sha256");
  for (const path of paths) hash.update(`${path}\n`).update(await readFile(join(root, path)));
  return hash.digest("hex");
}

function sha256(content: Content): string {
  return createHash("sha256").update(content).digest("hex");
}
