import { mkdir, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { SignInHome } from "./sign-in-home.ts";

/** Returns the paths that are kept of the files that a program has written. */
async function kept(command: string, files: Readonly<Record<string, string | Buffer>>): Promise<string[]> {
  const path = await temporaryFolder();
  await writeFile(join(path, ".npmrc"), "placed by the gateway");
  const home = await SignInHome.open(path);
  await symlink(join(path, ".npmrc"), join(path, "link"));
  for (const [name, content] of Object.entries(files)) {
    await mkdir(dirname(join(path, name)), { recursive: true });
    await writeFile(join(path, name), content);
  }
  return [...(await home.signInFiles({ runtime: "acp", command })).keys()];
}

test.each(["codex-acp", "wrapper"])("of a known agent that %s starts, only the sign-in is kept", async (command) => {
  expect(await kept(command, { ".codex/auth.json": "{}", ".codex/state.sqlite": Buffer.from([0xff]) })).toEqual([".codex/auth.json"]);
});

test("of another agent, all that it has written is kept, except caches, logs and links", async () => {
  expect(await kept("agent", { ".agent/token": "secret", ".cache/index": "", ".agent/run.log": "" })).toEqual([".agent/token"]);
});

test.each([
  ["more than 262144 bytes", { token: "x".repeat(262_145) }],
  ["more than 32 files", Object.fromEntries(Array.from({ length: 33 }, (_, index) => [`token-${index}`, ""]))],
  ["a file that is not text", { token: Buffer.from([0xff]) }],
])("a sign-in with %s is rejected", async (reason, files) => {
  await expect(kept("agent", files)).rejects.toThrow(reason);
});
