import { readdir, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import { SignInCopies } from "./sign-in-copies.ts";
import { folderWith } from "./testing/folder-with.ts";

const path = ".claude/.credentials.json";
const signIn = (accessToken: string) => JSON.stringify({ accessToken });

async function opened(folder: string, home: string) {
  const errors: unknown[] = [];
  const copies = new SignInCopies(home, [{ path, source: { folder, path }, isOwn: true }], (error) => errors.push(error));
  onTestFinished(() => copies.close());
  await copies.open();
  return { copies, errors };
}

test("a refreshed token of an own sign-in reaches the original and other sessions, and no key or token stays in a home", async () => {
  const folder = await folderWith({ [path]: signIn("old") });
  const [one, other] = await Promise.all([folderWith({ ".codex/auth.json": "replaced key" }), folderWith()]);
  const [{ copies }] = await Promise.all([opened(folder, one), opened(folder, other)]);
  expect(await readdir(join(one, ".codex"))).toEqual([]);
  await writeHomeFile(one, path, signIn("new"));
  await expect.poll(() => readHomeFile(other, path)).toBe(signIn("new"));
  await copies.close();
  expect(await readHomeFile(one, path)).toBeNull();
});

test("a sign-in that was removed is not written back", async () => {
  const [folder, home] = await Promise.all([folderWith({ [path]: signIn("old") }), folderWith()]);
  const { copies } = await opened(folder, home);
  await rm(join(folder, path));
  await writeHomeFile(home, path, signIn("new"));
  await copies.close();
  expect(await readHomeFile(folder, path)).toBeNull();
});

test("links in a home lead neither a read, a write nor a removal out of it", async () => {
  const [folder, home] = await Promise.all([folderWith({ [path]: signIn("old") }), folderWith()]);
  const outside = await folderWith({ "auth.json": "kept" });
  await writeFile(join(outside, ".credentials.json"), signIn("secret"));
  for (const name of [".claude", ".codex"]) await symlink(outside, join(home, name));
  const { copies, errors } = await opened(folder, home);
  await copies.close();
  expect(errors[0]).toMatchObject({ code: "PATH_OUTSIDE_WORKSPACE" });
  const files = [join(folder, path), join(outside, ".credentials.json"), join(outside, "auth.json")];
  expect(await Promise.all(files.map((file) => readFile(file, "utf8")))).toEqual([signIn("old"), signIn("secret"), "kept"]);
});
