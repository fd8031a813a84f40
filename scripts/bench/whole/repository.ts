import { execFile } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import type { SourceReference } from "../../../generated/gateway/types.ts";
import { callRest } from "../gateway-client.ts";

const FILES_PER_FOLDER = 50;
/** Lines of a file, which then fills most of a block of 4 KiB. */
const LINES = 140;

/** Branch with only the first folder. A session on it makes a gateway mirror the repository, without the cost of a whole checkout. */
export const WARM_UP_BRANCH = "warm-up";

/** Runs git without the settings of the user and the machine. */
export async function git(cwd: string, args: readonly string[], input?: string): Promise<void> {
  const running = promisify(execFile)("git", args, { cwd, env: { PATH: process.env["PATH"], GIT_CONFIG_NOSYSTEM: "1" } });
  running.child.stdin?.end(input);
  await running;
}

/** Creates a repository with different files `src/FOLDER/NUMBER.txt`, and checks it out. */
export async function generateRepository(folder: string, files: number, perFolder = FILES_PER_FOLDER): Promise<void> {
  const lines = Array.from({ length: LINES }, (_, line) => `line ${line} of the file `);
  const entries = Array.from({ length: files }, (_, file) => {
    const content = lines.join(`${file}\n`);
    return `M 100644 inline src/${Math.floor(file / perFolder)}/${file}.txt\ndata ${content.length}\n${content}\n`;
  });
  const commit = (branch: string, added: readonly string[]) =>
    `commit refs/heads/${branch}\ncommitter Bench <bench@example.com> 1700000000 +0000\ndata 6\nBegin\n${added.join("")}`;
  await mkdir(folder);
  await git(folder, ["init", "--quiet", "--initial-branch=main"]);
  const input = commit("main", entries) + commit(WARM_UP_BRANCH, entries.slice(0, FILES_PER_FOLDER));
  await git(folder, ["-c", "pack.compression=1", "fast-import", "--quiet", "--depth=0"], input);
  await git(folder, ["read-tree", "--reset", "-u", "HEAD"]);
}

/** Writes files into a folder, and creates it if necessary. @param files content by path */
export async function writeFiles(folder: string, files: Readonly<Record<string, string>>): Promise<void> {
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(folder, path)), { recursive: true });
    await writeFile(join(folder, path), content);
  }
}

/** Makes a folder a repository whose first commit has all of its files. */
export async function commitFolder(folder: string): Promise<void> {
  await git(folder, ["init", "--quiet", "--initial-branch=main"]);
  await git(folder, ["add", "--all"]);
  await git(folder, ["-c", "user.name=Bench", "-c", "user.email=bench@example.com", "commit", "--quiet", "--message=Begin"]);
}

/** Registers a folder with a gateway, and returns the source of its sessions. */
export async function registerRepository(port: number, location: string): Promise<SourceReference> {
  const response = await callRest(port, "POST", "/repositories", { kind: "folder", location });
  return { repositoryId: ((await response.json()) as { id: string }).id };
}
