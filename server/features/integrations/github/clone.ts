import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Sandbox } from "../../../agents/process/sandbox.ts";
import { nullIfMissing } from "../../../files/workspace/workspace-path.ts";
import { Git, GitError, gitFailure } from "../../../sessions/git/git.ts";

export interface CloneOptions {
  readonly sandbox: Sandbox;
  /** URL that becomes the remote `origin`. */
  readonly url: string;
  /** Variables by which git finds the proxy. */
  readonly environment: Readonly<Record<string, string>>;
  /** Branch or tag to check out. */
  readonly ref: string;
  /** Name and address for commits in the clone. */
  readonly author: string;
  /** Folder that does not exist yet, in one that the sandbox can write. */
  readonly folder: string;
  readonly maxBytes: number;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** Called with the progress in percent. */
  readonly onProgress: (percent: number) => void;
}

/** Steps of a clone, with the progress in percent at which each begins and its share. */
const STEPS: readonly [name: RegExp, from: number, share: number][] = [
  [/^Receiving objects:\s+(\d+)%/, 0, 80],
  [/^Resolving deltas:\s+(\d+)%/, 80, 10],
  [/^Updating files:\s+(\d+)%/, 90, 10],
];
const MEASURE_MS = 1000;

/**
 * Clones a repository without its submodules. Nothing of the repository runs.
 *
 * @throws GitError
 */
export async function clone(options: CloneOptions): Promise<void> {
  const limit = AbortSignal.timeout(options.timeoutMs);
  const tooLarge = new AbortController();
  const signal = AbortSignal.any([options.signal, limit, tooLarge.signal]);
  const measured = new AbortController();
  const measuring = watchSize(options.folder, options.maxBytes, tooLarge, measured.signal);
  try {
    await cloneBranch(options, signal);
    if (await isLarger(options.folder, options.maxBytes)) tooLarge.abort();
    tooLarge.signal.throwIfAborted();
  } catch (error) {
    if (options.signal.aborted) throw new GitError("Cloning was cancelled.");
    if (limit.aborted) throw new GitError(`Cloning took longer than ${options.timeoutMs / 60_000} minutes.`);
    if (tooLarge.signal.aborted) throw new GitError(`The repository is larger than ${Math.floor(options.maxBytes / 1024 ** 2)} MiB.`);
    throw error;
  } finally {
    measured.abort();
    await measuring;
  }
}

async function cloneBranch(options: CloneOptions, signal: AbortSignal): Promise<void> {
  const lines = await gitClone(["--branch", options.ref], options, signal);
  if (lines === null) return;
  // A repository without commits has no branch yet.
  const isMissing = lines.some((line) => /^(fatal|warning): Remote branch .* not found/.test(line));
  const isEmpty = isMissing && (await gitClone([], options, signal, (line) => line.includes("cloned an empty repository"))) === null;
  if (!isEmpty) throw new GitError(gitFailure("The repository cannot be cloned.", lines));
}

/** Runs `git clone`. Returns null if it has succeeded, else its output. @param mustSay a line without which the result does not count */
async function gitClone(
  args: readonly string[],
  { sandbox, url, environment, author, folder, onProgress }: CloneOptions,
  signal: AbortSignal,
  mustSay: (line: string) => boolean = () => true,
): Promise<readonly string[] | null> {
  const identity = ["--config", `user.name=${author}`, "--config", `user.email=${author}`];
  const { exitCode, lines } = await new Git(sandbox, join(folder, ".."), environment).run(
    ["clone", "--progress", "--template=", "--no-recurse-submodules", ...identity, ...args, "--", url, folder],
    {
      signal,
      onLine(line) {
        const percent = percentOf(line);
        if (percent !== null) onProgress(percent);
        return percent !== null;
      },
    },
  );
  return exitCode === 0 && (lines.length === 0 || lines.some(mustSay)) ? null : lines;
}

/** Returns the progress of the whole clone; null for other lines. */
function percentOf(line: string): number | null {
  for (const [name, from, share] of STEPS) {
    const percent = name.exec(line)?.[1];
    if (percent !== undefined) return from + Math.floor((Number(percent) * share) / 100);
  }
  return null;
}

/** Aborts when a folder has grown too large. */
async function watchSize(folder: string, maxBytes: number, tooLarge: AbortController, stop: AbortSignal): Promise<void> {
  for (let pause = MEASURE_MS; !stop.aborted; ) {
    await delay(pause, undefined, { signal: stop }).catch(() => undefined);
    const begun = performance.now();
    if (!stop.aborted && (await isLarger(folder, maxBytes))) return tooLarge.abort();
    // Measuring a folder with many files takes at most a tenth of the time.
    pause = Math.max(MEASURE_MS, 9 * (performance.now() - begun));
  }
}

async function isLarger(root: string, maxBytes: number): Promise<boolean> {
  let bytes = 0;
  const folders = [root];
  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    for (const entry of (await readdir(folder, { withFileTypes: true }).catch(nullIfMissing)) ?? []) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) folders.push(path);
      else bytes += (await lstat(path).catch(nullIfMissing))?.size ?? 0;
      if (bytes > maxBytes) return true;
    }
  }
  return false;
}
