/* Programs of the system handle large folders several times faster than `node:fs`, and do not occupy the gateway's threads. */
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { startBySpawner } from "../../agents/sandbox/runner/spawner.ts";
import { removeTree } from "../../core/storage/data-folder/remove-tree.ts";
import { GitError } from "../../sessions/git/git.ts";

/** Copies a folder with its times, on which build tools rely. The copy shares no file with the original. @throws GitError */
export async function copyTree(from: string, to: string, signal: AbortSignal): Promise<void> {
  const exitCode = await run("cp", ["-a", from, to], signal);
  if (exitCode !== 0) throw new GitError("The files of the workspace could not be copied. The disk may be full.");
}

/** Like `removeTree`, for an absolute path in which no program is running. */
export async function removeIdleTree(path: string): Promise<void> {
  // It fails at read-only folders.
  if ((await run("rm", ["-rf", path]).catch(() => null)) !== 0) await removeTree(path);
}

/** Whether no file in a folder contains a text. False if that cannot be determined. */
export async function lacksText(folder: string, text: string, signal: AbortSignal): Promise<boolean> {
  return (await run("grep", ["-rqF", "-e", text, folder], signal)) === 1;
}

/** Whether no file in some folders has a second name. False if that cannot be determined. */
export async function lacksHardLinks(folders: readonly string[], signal: AbortSignal): Promise<boolean> {
  return (await run("find", [...folders, "-type", "f", "-links", "+1", "-exec", "false", "{}", "+"], signal)) === 0;
}

async function run(command: string, args: string[], signal?: AbortSignal): Promise<number | null> {
  signal?.throwIfAborted();
  const program = await startBySpawner({ command, args, cwd: "/", env: minimalEnvironment(process.env), shell: false });
  program.stdin.end();
  for (const output of [program.stdout, program.stderr]) output.resume();
  const kill = () => void program.kill();
  signal?.addEventListener("abort", kill);
  return (await program.ended.finally(() => signal?.removeEventListener("abort", kill))).exitCode;
}
