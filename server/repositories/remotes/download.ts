import { lstatSync } from "node:fs";
import { readdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as delay, setImmediate } from "node:timers/promises";
import { freeSpace } from "../../agents/sandbox/limits/disk-use.ts";
import { nullIfMissing } from "../../files/workspace/workspace-path.ts";
import { GitError } from "../../sessions/git/git.ts";

export interface DownloadLimits {
  readonly maxBytes: number;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
}

interface SizeLimit {
  readonly wasExceeded: boolean;
  isExceeded(): Promise<boolean>;
}

/** Steps of a fetch, with the progress in percent at which each begins and its share. */
const STEPS: readonly [name: RegExp, from: number, share: number][] = [
  [/^Receiving objects:\s+(\d+)%/, 0, 80],
  [/^Resolving deltas:\s+(\d+)%/, 80, 20],
  [/^Writing objects:\s+(\d+)%/, 0, 100],
];
const MEASURE_MS = 1000;
/** Number of files that are measured before other work may run. Synchronous calls take a quarter of the CPU time. */
const FILES_AT_ONCE = 100;
/** Space that other programs may free during a download without hiding that it has exceeded its limit, in bytes. */
const FREED_BYTES = 1024 ** 3;

/**
 * Runs work that fetches from a repository, and aborts it at a limit.
 *
 * @param folder the folder whose size is limited; null if the work stores nothing
 * @throws GitError
 */
export async function limitedDownload<Result>(
  { maxBytes, timeoutMs, signal }: DownloadLimits,
  folder: string | null,
  work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const limit = AbortSignal.timeout(timeoutMs);
  const tooLarge = new AbortController();
  const measured = new AbortController();
  let measuring: Promise<void> | undefined;
  try {
    const size = folder === null ? null : await limitSize(folder, maxBytes);
    // Otherwise each attempt would add to a mirror that is too large already.
    if (size?.wasExceeded) tooLarge.abort();
    else if (size !== null) measuring = watchSize(size, tooLarge, measured.signal).catch(() => undefined);
    const result = await work(AbortSignal.any([signal, limit, tooLarge.signal]));
    if (await size?.isExceeded()) tooLarge.abort();
    tooLarge.signal.throwIfAborted();
    return result;
  } catch (error) {
    if (signal.aborted) throw new GitError("Fetching the repository was cancelled.");
    if (limit.aborted) throw new GitError(`Fetching the repository took longer than ${timeoutMs / 60_000} minutes.`);
    if (tooLarge.signal.aborted) throw new GitError(`The repository is larger than ${Math.floor(maxBytes / 1024 ** 2)} MiB.`);
    throw error;
  } finally {
    measured.abort();
    await measuring;
  }
}

/** Returns the progress of the whole fetch; null for other lines. */
export function percentOf(line: string): number | null {
  for (const [name, from, share] of STEPS) {
    const percent = name.exec(line)?.[1];
    if (percent !== undefined) return from + Math.floor((Number(percent) * share) / 100);
  }
  return null;
}

/** Begins to limit the size of a folder. Its files are measured again only if the free space of the file system leaves a doubt. */
async function limitSize(folder: string, maxBytes: number): Promise<SizeLimit> {
  const freeBytes = async () => (await freeSpace(dirname(folder)))?.bytes ?? Number.NaN;
  const [bytes, free] = await Promise.all([sizeOf(folder, maxBytes), freeBytes()]);
  return {
    wasExceeded: bytes > maxBytes,
    async isExceeded() {
      const used = free - (await freeBytes());
      // Some file systems report a constant.
      const isSmall = used > 0 && bytes + used + FREED_BYTES < maxBytes;
      return !isSmall && (await sizeOf(folder, maxBytes)) > maxBytes;
    },
  };
}

/** Aborts when a folder has grown too large. */
async function watchSize(size: SizeLimit, tooLarge: AbortController, stop: AbortSignal): Promise<void> {
  for (let pause = MEASURE_MS; !stop.aborted;) {
    await delay(pause, undefined, { signal: stop }).catch(() => undefined);
    const begun = performance.now();
    if (!stop.aborted && (await size.isExceeded())) return tooLarge.abort();
    // Measuring a folder with many files takes at most a tenth of the time.
    pause = Math.max(MEASURE_MS, 9 * (performance.now() - begun));
  }
}

/** Returns the size of the files in a folder. Stops once it exceeds a limit. */
async function sizeOf(root: string, maxBytes: number): Promise<number> {
  let bytes = 0;
  const folders = [root];
  for (let folder = folders.pop(); folder !== undefined; folder = folders.pop()) {
    const entries = (await readdir(folder, { withFileTypes: true }).catch(nullIfMissing)) ?? [];
    for (const [index, entry] of entries.entries()) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) folders.push(path);
      else bytes += lstatSync(path, { throwIfNoEntry: false })?.size ?? 0;
      if ((index + 1) % FILES_AT_ONCE === 0) await setImmediate();
    }
    if (bytes > maxBytes) break;
  }
  return bytes;
}
