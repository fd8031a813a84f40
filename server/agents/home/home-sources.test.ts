import { symlink } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findHomeSources, formerAgentFolders } from "./home-sources.ts";
import { folderWith } from "./testing/folder-with.ts";

function sourcesIn(gatewayHome: string, signInFolder?: string) {
  const entry = { runtime: "acp", command: "codex-acp", authMethod: "api-key" } as const;
  const situation = { home: "/private", named: {}, shared: {}, inherits: true, isSandboxed: true, sharesSignIn: true };
  return findHomeSources({ ...situation, entry, gatewayHome, signInFolder });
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

test("a deletion of former copies does not see the gateway's data", async () => {
  const home = await folderWith({ ".codex/a": "", ".data/keys": "", "sessions/a": "" });
  expect(await formerAgentFolders(home, ["/elsewhere"])).toEqual([home]);
  expect(await formerAgentFolders(home, [home, join(home, ".data/keys")])).toEqual([join(home, ".codex")]);
});
