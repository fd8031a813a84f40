import { expect, test } from "vitest";
import { readHomeFile } from "./home-files.ts";
import { copySignInFields } from "./settings-files.ts";
import { folderWith } from "./testing/folder-with.ts";

test("the fields of a sign-in are copied and removed, and other fields stay", async () => {
  const path = "settings.json";
  const folder = await folderWith({ [path]: '{ "security": { "auth": "oauth" }, /* comment */ "projects": ["private"] }' });
  const home = await folderWith({ [path]: '{ "theme": "dark", "env": { "KEY": "old", "URL": "kept" } }' });
  const fields = ["security.auth", "env.KEY"];
  const read = async () => JSON.parse((await readHomeFile(home, path)) ?? "");
  await copySignInFields(home, { path, fields, source: { folder, path } });
  expect(await read()).toEqual({ theme: "dark", env: { URL: "kept" }, security: { auth: "oauth" } });
  await copySignInFields(home, { path, fields, source: undefined });
  expect(await read()).toEqual({ theme: "dark", env: { URL: "kept" }, security: {} });
});

test("large settings with comments keep their fields", async () => {
  const [path, notes] = ["settings.json", "x".repeat(300_000)];
  const home = await folderWith({ [path]: `{ /* comment */ "notes": "${notes}", "key": "old", }` });
  await copySignInFields(home, { path, fields: ["key"], source: undefined });
  expect(JSON.parse((await readHomeFile(home, path)) ?? "")).toEqual({ notes });
});
