import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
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

test("settings with too many values are reported, and not overwritten", async () => {
  const [path, text] = ["settings.json", JSON.stringify({ history: Array(LIMITS.bulkJsonValues).fill(0) })];
  const [home, folder] = [await folderWith({ [path]: text }), await folderWith({ [path]: '{ "key": "new" }' })];
  await expect(copySignInFields(home, { path, fields: ["key"], source: { folder, path } })).rejects.toThrow("values");
  expect(await readHomeFile(home, path)).toBe(text);
});
