import { createHook } from "node:async_hooks";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { IgnoredFolders } from "../ignored-folders.ts";
import { listPresentFiles } from "./present-files.ts";

async function list(workspace: string, blockingMs: number): Promise<{ paths: string[]; poolCalls: number }> {
  let poolCalls = 0;
  const hook = createHook({
    init(_id, type) {
      if (type.startsWith("FSREQ")) poolCalls++;
    },
  }).enable();
  const { present } = await listPresentFiles(workspace, new IgnoredFolders(workspace, []), "", blockingMs).finally(() => hook.disable());
  return { paths: [...present.keys()], poolCalls };
}

test("a listing uses the thread pool only after its blocking time, and follows no link in either case", async () => {
  const workspace = mkdtempSync(join(tmpdir(), "listing-"));
  onTestFinished(() => rmSync(workspace, { recursive: true }));
  mkdirSync(join(workspace, "src"));
  writeFileSync(join(workspace, "src/main.ts"), "");
  symlinkSync("src", join(workspace, "link"));
  // A busy machine must not count as a slow disk.
  const clock = vi.spyOn(performance, "now").mockReturnValue(1e12);
  onTestFinished(() => clock.mockRestore());
  const pooled = await list(workspace, 0);
  expect(pooled.paths).toEqual(["link", "src/main.ts"]);
  expect(pooled.poolCalls).toBeGreaterThanOrEqual(6);
  expect(await list(workspace, 60_000)).toEqual({ paths: pooled.paths, poolCalls: 0 });
  await expect(list(join(workspace, "link"), 60_000)).rejects.toMatchObject({ code: "PATH_OUTSIDE_WORKSPACE" });
});
