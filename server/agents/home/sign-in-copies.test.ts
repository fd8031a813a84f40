import { cp, mkdir, readdir, readFile, rm, symlink, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { readHomeFile, writeHomeFile } from "./home-files.ts";
import { SignInCopies } from "./sign-in-copies.ts";
import { folderWith } from "./testing/folder-with.ts";

const path = ".claude/.credentials.json";
const signIn = (accessToken: string) => JSON.stringify({ accessToken });

const expiring = (expiresAt: number) => JSON.stringify({ accessToken: `token ${expiresAt}`, expiresAt });

async function opened(folder: string, home: string, isOwn = true) {
  const [errors, secrets]: [unknown[], string[]] = [[], []];
  const copies = new SignInCopies(
    home,
    [{ path, source: { folder, path }, isOwn }],
    (error) => errors.push(error),
    (found) => secrets.push(...found),
  );
  onTestFinished(() => copies.close());
  await copies.open();
  return { copies, errors, secrets };
}

test("a refreshed token of an own sign-in reaches the original and other sessions, and no key or token stays in a home", async () => {
  const folder = await folderWith({ [path]: signIn("old") });
  const [one, other] = await Promise.all([folderWith({ ".codex/auth.json": "replaced key" }), folderWith()]);
  const [{ copies }, { copies: others, secrets }] = await Promise.all([opened(folder, one), opened(folder, other)]);
  expect(await readdir(join(one, ".codex"))).toEqual([]);
  await writeHomeFile(one, path, signIn("new"));
  await expect.poll(() => readHomeFile(other, path)).toBe(signIn("new"));
  expect(secrets).toEqual(["old", "new"]);
  expect([await copies.hasNewerSignIn(), await others.hasNewerSignIn()]).toEqual([false, true]);
  expect(await others.withFreshSignIn(() => others.hasNewerSignIn())).toBe(false);
  await writeHomeFile(other, path, signIn(""));
  await expect.poll(() => readHomeFile(other, path)).toBe(signIn("new"));
  await copies.close();
  expect(await readdir(join(one, ".claude"))).toEqual([]);
});

test("of several sessions with expired tokens, one refreshes them, and the others receive the new ones during its turn", async () => {
  const [folder, later] = [await folderWith({ [path]: expiring(1) }), Date.now() + 3_600_000];
  const [seen, allStarted] = [[] as (string | null)[], Promise.withResolvers<void>()];
  const turns = [1, 2, 3].map(async () => {
    const home = await folderWith();
    await (await opened(folder, home)).copies.withFreshSignIn(async () => {
      if (seen.push(await readHomeFile(home, path)) === 3) allStarted.resolve();
      await writeHomeFile(home, path, expiring(later));
      await allStarted.promise;
    });
  });
  await Promise.all(turns);
  expect(seen).toEqual([expiring(1), expiring(later), expiring(later)]);
  expect(await readdir(join(folder, ".claude"))).toEqual([".credentials.json"]);
});

test("nobody waits for the lock of a killed session, or of an agent that does not refresh", async () => {
  const folder = await folderWith({ [path]: expiring(1) });
  await mkdir(join(folder, `${path}.refreshing`));
  await utimes(join(folder, `${path}.refreshing`), 1, 1);
  expect(await (await opened(folder, await folderWith())).copies.withFreshSignIn(async () => "ran")).toBe("ran");
});

test.each([
  ["the same sign-in", "old", "new"],
  ["no other one", "of another account", "of another account"],
])("tokens that were refreshed when the agent host was killed go to %s", async (_, stored, expected) => {
  const [folder, running, left] = await Promise.all([folderWith({ [path]: signIn("old") }), folderWith(), folderWith()]);
  const { copies } = await opened(folder, running);
  await cp(running, left, { recursive: true });
  await copies.close();
  await Promise.all([writeHomeFile(left, path, signIn("new")), writeHomeFile(folder, path, signIn(stored))]);
  await opened(folder, left);
  for (const place of [folder, left]) expect(await readHomeFile(place, path)).toBe(signIn(expected));
});

test("a subscription that replaces the operator's key does not reach the running session of somebody else", async () => {
  const [folder, home] = await Promise.all([folderWith({ [path]: '{"key":"shared"}' }), folderWith()]);
  await opened(folder, home, false);
  expect(await readHomeFile(home, path)).toContain("shared");
  await writeHomeFile(folder, path, signIn("of the operator"));
  await expect.poll(() => readHomeFile(home, path)).toBeNull();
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
