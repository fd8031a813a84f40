import { type ChildProcess, execFile } from "node:child_process";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Layout } from "../../../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../../test/fixtures/temporary-folder.ts";
import { writeArchive } from "../archive-writer.ts";
import { type BackUpOptions, backUp, type WrittenBackup } from "../back-up.ts";
import { LiveCopy } from "../live-copy.ts";
import { type Restored, restore } from "../restore.ts";

const DIMINUENDO = fileURLToPath(new URL("../../../../../clients/cli/diminuendo.js", import.meta.url));

export const NEVER = new AbortController().signal;

/** Result of a command. */
export interface Result {
  readonly code: number;
  readonly output: string;
  readonly errors: string;
}

/** Runs `diminuendo` with a data folder. @param wrapper a program that runs it */
export function diminuendo(
  dataDir: string,
  args: readonly string[],
  { env = {}, wrapper = [] }: { env?: Record<string, string>; wrapper?: readonly string[] } = {},
): Promise<Result> & { child: ChildProcess } {
  const { promise, resolve } = Promise.withResolvers<Result>();
  const [program = "", ...words] = [...wrapper, process.execPath, DIMINUENDO, ...args];
  const variables = { PATH: process.env["PATH"], HOME: process.env["HOME"], DATA_DIR: dataDir, ...env };
  const child = execFile(program, words, { env: variables }, (error, output, errors) => {
    resolve({ code: error === null ? 0 : Number(error.code ?? -1), output, errors });
  });
  return Object.assign(promise, { child });
}

/** Returns the path for an archive in an empty folder. */
export async function newArchive(): Promise<string> {
  return join(await temporaryFolder(), "backup.tar.gz");
}

/** Makes a backup in this process. */
export async function backupOf(dataDir: string, options: Partial<BackUpOptions> = {}): Promise<WrittenBackup & { file: string }> {
  const file = options.file ?? (await newArchive());
  const defaults = { includesKeys: false, keyVariable: "", without: [], bucket: null, signal: NEVER };
  return { file, ...(await backUp({ ...defaults, dataDir, file, ...options })) };
}

/** Restores a backup in this process: into a new folder, or over the data of a given one. */
export async function restored(file: string, into?: string): Promise<Restored & { dataDir: string }> {
  const dataDir = into ?? join(await temporaryFolder(), "data");
  return { dataDir, ...(await restore({ dataDir, file, replaces: into !== undefined, signal: NEVER })) };
}

/** Makes a backup, and runs a step when it has reached a path. */
export async function backupWith({ dataDir }: { readonly dataDir: string }, steps: Record<string, () => Promise<unknown>>) {
  const options = { includesKeys: false, keyVariable: "", without: [], bucket: null, signal: NEVER };
  const copy = new LiveCopy({ ...options, layout: new Layout(dataDir), scratch: await temporaryFolder() });
  async function* items() {
    for await (const item of copy.items()) {
      await steps[item.path]?.();
      yield item;
    }
  }
  const file = await newArchive();
  await writeArchive(file, items(), () => copy.manifest(), NEVER);
  return { file, copy };
}
