import { existsSync, mkdtempSync, readFileSync, rmSync, statfsSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";

const SHARED_MEMORY = "/dev/shm";
const MIN_FREE_BYTES = 4 * 2 ** 30;

declare module "vitest" {
  interface ProvidedContext {
    /** Folder for files that outlive a test. It is removed when the run ends. */
    runFolder: string;
  }
}

/** Creates the folder of a run of tests. */
export default function createRunFolder(project: TestProject): void {
  const folder = mkdtempSync(join(tmpdir(), "diminuendo-run-"));
  project.provide("runFolder", folder);
  // After a signal, Vitest exits without a teardown.
  process.once("exit", () => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
}

/**
 * Returns a folder in memory that can hold the files of a test run and run its scripts, or null. A sync there takes a tenth of the time,
 * and a killed process leaves the same files as on a disk.
 */
export function memoryFolder(): string | null {
  if (!existsSync("/proc/mounts")) return null;
  const mounts = readFileSync("/proc/mounts", "utf8").split("\n");
  const mount = mounts.findLast((line) => line.includes(` ${SHARED_MEMORY} tmpfs rw`));
  if (mount === undefined || mount.includes("noexec")) return null;
  const { bavail, bsize } = statfsSync(SHARED_MEMORY);
  return bavail * bsize >= MIN_FREE_BYTES ? SHARED_MEMORY : null;
}
