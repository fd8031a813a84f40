import { aroundAll } from "vitest";
import { takeDenials } from "./denial-recorder.ts";

/* Runs before each test file, and reports its denials to `results-reporter.ts`. */

declare module "vitest" {
  interface TaskMeta {
    denials?: string[];
  }
}

// biome-ignore lint/correctness/noEmptyPattern: Vitest reads the fixtures of a hook from this pattern.
aroundAll(async (runFile, {}, file) => {
  await runFile();
  file.meta.denials = takeDenials();
});
