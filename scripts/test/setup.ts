// Runs before each test file. The imports run once in each process.
import "./use-bundle.ts";
import { readFileSync } from "node:fs";
import { flushCompileCache } from "node:module";
import { afterEach, beforeAll, expect, vi } from "vitest";
import { CHANGES_GLOBALS, sharedProcess } from "./shared-process.ts";

sharedProcess.isSharing = !CHANGES_GLOBALS.test(readFileSync(expect.getState().testPath ?? "", "utf8"));
if (!sharedProcess.isSharing) for (const stop of sharedProcess.stops) await stop();

// Node.js would save the compiled code at exit, but Vitest kills its workers.
beforeAll(() => flushCompileCache());

afterEach(() => {
  vi.restoreAllMocks().useRealTimers().unstubAllEnvs().unstubAllGlobals();
});
