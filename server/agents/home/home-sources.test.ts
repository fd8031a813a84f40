import { symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ownFolders } from "./home-plan.ts";
import { findHomeSources, formerAgentFolders } from "./home-sources.ts";
import { folderWith } from "./testing/folder-with.ts";

function sourcesIn(gatewayHome: string, signInFolder?: string, env = {}) {
  const entry = { runtime: "acp", command: "codex-acp", authMethod: "api-key" } as const;
  const situation = { home: "/private", named: {}, shared: {}, inherits: true, isSandboxed: true, sharesSignIn: true };
  return findHomeSources({ ...situation, isDeveloper: true, entry, gatewayHome, signInFolder, own: ownFolders(entry, env) });
}

test.each([
  ['{"OPENAI_API_KEY":"of another tenant","tokens":null}', 0],
  ['{"OPENAI_API_KEY":null,"tokens":{"access_token":"a"}}', 1],
])("an agent that can store a key by itself receives %s %i times", async (text, count) => {
  expect((await sourcesIn(await folderWith({ ".codex/auth.json": text }))).signIns).toHaveLength(count);
});

test("links of the operator are followed, and a stored sign-in is copied completely", async () => {
  const [home, other] = await Promise.all([folderWith(), folderWith({ "own/token": "" })]);
  await symlink(join(other, "own/token"), join(home, ".npmrc"));
  const { settings, signIns } = await sourcesIn(home, other);
  expect(settings[0]).toEqual({ path: ".npmrc", source: { folder: join(other, "own"), path: "token" } });
  expect(signIns.map(({ path }) => path)).toEqual([".codex/auth.json", "own/token"]);
});

test("settings come from the folder to which the user has moved them", async () => {
  const [gatewayHome, moved] = await Promise.all([folderWith({ ".codex/rules/old.rules": "" }), folderWith({ "rules/a.rules": "" })]);
  const { settings, environment } = await sourcesIn(gatewayHome, undefined, { CODEX_HOME: moved });
  expect([settings.filter(({ path }) => path.endsWith(".rules")), environment]).toEqual([
    [{ path: ".codex/rules/a.rules", source: { folder: join(moved, "rules"), path: "a.rules" } }],
    { HOME: "/private" },
  ]);
});

test("a deletion of former copies does not see the gateway's data", async () => {
  const home = await folderWith({ ".codex/a": "", ".data/keys": "", "sessions/a": "" });
  expect(await formerAgentFolders(home, ["/elsewhere"])).toEqual([home]);
  expect(await formerAgentFolders(home, [home, join(home, ".data/keys")])).toEqual([join(home, ".codex")]);
});
