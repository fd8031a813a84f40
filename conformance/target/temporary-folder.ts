import { rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { cleanUpAtExit } from "./exit-cleanup.ts";

const REMOVAL_OPTIONS = { recursive: true, force: true, maxRetries: 5 };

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
