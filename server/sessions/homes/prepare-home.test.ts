import { mkdir, readdir, realpath, symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readHomeFile } from "../../agents/home/home-files.ts";
import { folderWith } from "../../agents/home/testing/folder-with.ts";
import type { HomeFile } from "../../agents/process/isolation.ts";
import { NO_SETUP } from "../../agents/user-setup/user-setup.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { prepareHome, prepareHomeForTerminal, writeHomeRecord } from "./prepare-home.ts";

test("the copy of a sign-in that a killed agent host has left does not outlast a sign-out", async () => {
  const [files, cache, gatewayHome] = await Promise.all([
    folderWith({ "sessions/one/home/.own/token": "left" }),
    folderWith(),
    folderWith(),
  ]);
  const layout = new Layout(files);
  const prepare = (signIns: HomeFile[]) => {
    const plan = { environment: {}, sharedFolders: [], settings: [], signIns, signInFields: [] };
    return prepareHome({
      layout,
      sessionId: "one",
      plan,
      setup: NO_SETUP,
      cache,
      isolation: undefined,
      gatewayHome,
      env: {},
      warn: () => undefined,
    });
  };
  await prepare([{ path: ".own/token", source: { folder: "/stored", path: ".own/token" } }]);
  expect(await readHomeFile(layout.home("one"), ".own/token")).toBe("left");
  await prepare([]);
  expect(await readHomeFile(layout.home("one"), ".own/token")).toBeNull();
});

test.each([prepareHome, prepareHomeForTerminal])("a home of an earlier version shares only verified downloads: %#", async (prepare) => {
  const [layout, cache, gatewayHome] = [new Layout(await folderWith()), await folderWith(), await folderWith()];
  const home = layout.home("one");
  await mkdir(join(home, ".cargo"), { recursive: true });
  await symlink(join(cache, "cargo/registry"), join(home, ".cargo/registry"));
  await writeHomeRecord(layout, "one", { links: JSON.stringify([false, gatewayHome, cache]), settings: [], hasOutsideCopies: false });
  const plan = { environment: {}, sharedFolders: [], settings: [], signIns: [], signInFields: [] };
  const warn = (error: unknown) => expect.unreachable(String(error));
  await prepare({ layout, sessionId: "one", plan, setup: NO_SETUP, cache, isolation: undefined, gatewayHome, env: {}, warn });
  expect(await readdir(join(home, ".cargo"))).toEqual([]);
  expect(await realpath(join(home, ".cache/npm/_cacache"))).toBe(await realpath(join(cache, "npm/_cacache")));
  expect(await readHomeFile(home, ".config/pnpm/rc")).toContain("package-import-method=clone-or-copy");
});
