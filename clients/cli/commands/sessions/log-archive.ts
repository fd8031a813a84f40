import { createReadStream, createWriteStream } from "node:fs";
import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, dirname, join, relative, resolve } from "node:path";
import { pipeline } from "node:stream/promises";
import { isAgentLog } from "#sdk/view/agent-logs";
import { CommandError } from "../../errors.ts";
import { showProgress } from "../../local-file.ts";

/**
 * Calls a function with the file to import for a path. For a folder, or a log with a folder of sub-agents, that is a temporary archive of
 * only the logs.
 *
 * @throws CommandError if a folder has no logs
 */
export async function withImportFile<Result>(given: string, use: (path: string) => Promise<Result>): Promise<Result> {
  const path = resolve(given);
  const folder = path.replace(/\.jsonl$/, "");
  if (!(await stat(folder).catch(() => null))?.isDirectory()) return use(given);
  const logs = await logsIn(folder);
  if (logs.length === 0) {
    if (folder !== path) return use(given);
    throw new CommandError(`The folder ${given} has no logs of Claude Code or Codex. They are in ~/.claude and ~/.codex.`);
  }
  const temporary = await mkdtemp(join(tmpdir(), "diminuendo-import-"));
  try {
    const archive = join(temporary, `${basename(folder).replace(/^\./, "")}.zip`);
    await pack(folder === path ? logs : [path, ...logs], dirname(folder), archive);
    return await use(archive);
  } finally {
    showProgress("");
    await rm(temporary, { recursive: true, force: true });
  }
}

/** Does not follow symlinks, which could lead to any file. */
async function logsIn(folder: string): Promise<string[]> {
  const logs: string[][] = [];
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (entry.isFile() && isAgentLog(entry.name)) logs.push([path]);
    else if (entry.isDirectory() && entry.name !== "node_modules") logs.push(await logsIn(path));
  }
  return logs.flat();
}

async function pack(logs: readonly string[], root: string, archive: string): Promise<void> {
  const zip = new (await import("yazl")).ZipFile();
  const output = createWriteStream(archive, { mode: 0o600 });
  const fail = (error: Error) => output.destroy(error);
  zip.on("error", fail);
  for (const [index, log] of logs.entries()) {
    // A stream needs no size, which changes while an agent runs.
    zip.addReadStreamLazy(relative(root, log), { compressionLevel: 1 }, (open) => {
      showProgress(`Packing log ${index + 1} of ${logs.length}`);
      open(null, createReadStream(log).on("error", fail));
    });
  }
  zip.end();
  await pipeline(zip.outputStream, output);
}
