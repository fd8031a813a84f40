import { rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

const REMOVAL_OPTIONS = { recursive: true, force: true, maxRetries: 5 };

/** Cleanup functions, run in reverse order: a server ends before its folder is removed. */
const cleanups: (() => void)[] = [];

process.on("exit", () => {
  for (const remove of cleanups.toReversed()) remove();
});

/** Runs a cleanup function when the process exits early. Returns a function that cancels it after an orderly cleanup. */
export function cleanUpAtExit(remove: () => void): () => void {
  cleanups.push(remove);
  return () => {
    const index = cleanups.indexOf(remove);
    if (index >= 0) cleanups.splice(index, 1);
  };
}

/** A temporary folder that is removed when the suite ends, also if it crashes. */
export class TemporaryFolder {
  readonly path: string;
  readonly #isRemoved: () => void;

  private constructor(path: string) {
    this.path = path;
    this.#isRemoved = cleanUpAtExit(() => rmSync(path, REMOVAL_OPTIONS));
  }

  static async make(name: string): Promise<TemporaryFolder> {
    return new TemporaryFolder(await mkdtemp(join(tmpdir(), `conformance-${name}-`)));
  }

  async remove(): Promise<void> {
    await rm(this.path, REMOVAL_OPTIONS);
    this.#isRemoved();
  }
}
