import { readdir, readlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { linkTools } from "./home-tools.ts";
import { folderWith } from "./testing/folder-with.ts";

test("in a sandbox, Cargo finds its toolchains, and can install into the home", async () => {
  const installed = { ".cargo/bin/cargo": "", ".rustup/settings.toml": "", ".nvm/nvm.sh": "" };
  const [home, gatewayHome] = await Promise.all([folderWith(), folderWith(installed)]);
  await linkTools(home, gatewayHome, { read: [] }, { HOME: gatewayHome, PATH: join(gatewayHome, ".cargo/bin") });
  expect((await readdir(home)).sort()).toEqual([".gitconfig", ".rustup"]);
  expect(await readlink(join(home, ".rustup"))).toBe(join(gatewayHome, ".rustup"));
});
