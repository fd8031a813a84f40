import { mkdtemp, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { loadTraces, TRACES } from "./load-traces.ts";

test("traces behind a symlink are not loaded", async () => {
  const folder = await mkdtemp(join(tmpdir(), "traces-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  await symlink(join(TRACES, "core"), join(folder, "core"));
  expect((await loadTraces(folder)).map(({ id }) => id)).toEqual([]);
});
