import { opendir } from "node:fs/promises";
import { join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { readText } from "../../packages/text-files/decode-text.ts";
import { blankComments } from "../../packages/text-files/json-with-comments.ts";
import type { Trace } from "../trace/format.ts";
import { parseTrace } from "../trace/parse.ts";

const TRACE_EXTENSION = ".ndjson";

/** Folder of the traces. */
export const TRACES = fileURLToPath(new URL("../traces/", import.meta.url));

/** Reads all traces below a folder, sorted by name. Skips symlinks. @throws TraceError */
export async function loadTraces(folder = TRACES): Promise<Trace[]> {
  const entries = await Array.fromAsync(await opendir(folder, { recursive: true }));
  const paths = entries
    .filter((entry) => entry.isFile() && entry.name.endsWith(TRACE_EXTENSION))
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();
  return Promise.all(
    paths.map(async (path) => {
      const id = relative(folder, path).replaceAll("\\", "/").slice(0, -TRACE_EXTENSION.length);
      return parseTrace(id, blankComments(await readText(path)));
    }),
  );
}
