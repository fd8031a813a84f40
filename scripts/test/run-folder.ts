import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { TestProject } from "vitest/node";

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
