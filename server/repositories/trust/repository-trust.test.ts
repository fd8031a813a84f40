import { tmpdir } from "node:os";
import { expect, test, vi } from "vitest";
import type { ChangedFilePage, SetupProposal } from "../../../generated/gateway/types.ts";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { commitFiles, createRepository, registerRepository } from "../../test/fixtures/git-repository.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { hook, SETTINGS, startTrust } from "./testing/test-trust.ts";

const FILES = { [SETTINGS]: hook("make"), ".claude/rules/style.md": "Be brief.", "CLAUDE.md": "Hello" };
const LIST = "find .claude .mcp.json -type f 2>/dev/null | sort";

test("without consent an agent works without the programs, no commit deletes them, and it has them once they are accepted", async () => {
  const folder = await createRepository(FILES);
  await sh(folder, `echo '{"mcpServers": {"docs": {"command": "docs"}}}' > .mcp.json`);
  const { start, call, repositoryId, patch } = await startTrust(folder, { isTrusted: false });
  const { consent } = await call<SetupProposal>("GET", `/repositories/${repositoryId}/setup`);
  expect(consent).toMatchObject({
    files: [
      { path: SETTINGS, lines: ["hooks.Stop.0.hooks.0.command: make"] },
      { path: ".mcp.json", lines: ["mcpServers.docs.command: docs"] },
    ],
    acceptance: { isTrusted: true },
  });

  const session = await start();
  expect(await session.turn(`echo a > a; git add -A; git commit -qm A; echo b > b; ${LIST}`)).toBe(".claude/rules/style.md");
  expect(await session.notices()).toMatchObject([{ consent }]);
  await session.call("POST", "/commits", { message: "B", tree: (await session.call<ChangedFilePage>("GET", "/changes")).to });
  await session.turn("echo c > c");
  await session.call("POST", "/commits", {
    message: "C",
    skipHooks: true,
    tree: (await session.call<ChangedFilePage>("GET", "/changes")).to,
  });
  expect([await session.changed(), await session.changed("scope=uncommitted")]).toEqual([["a", "b", "c"], []]);

  await session.accept();
  expect(await session.turn(`${LIST}; git status --short; git ls-files -t | grep ^S`)).toBe(
    `.claude/rules/style.md\n${SETTINGS}\n.mcp.json`,
  );
  expect(await call("GET", `/repositories/${repositoryId}/setup`)).not.toHaveProperty("consent");
  await patch({ isTrusted: false });
  expect(await session.turn(LIST)).toBe(".claude/rules/style.md");
});

test("a fork, an update and a rewind neither bring programs back nor lose them", async () => {
  const folder = await createRepository(FILES);
  const { start, sessionOf, patch } = await startTrust(folder, { isTrusted: false });
  const session = await start();
  await session.turn("echo a > a");
  const fork = sessionOf(await session.call("POST", "/fork", {}));
  expect([await fork.turn(LIST), await fork.changed()]).toEqual([".claude/rules/style.md", ["a"]]);

  await commitFiles(folder, { [SETTINGS]: hook("later"), ".mcp.json": '{"mcpServers": {"docs": {"command": "docs"}}}' });
  expect(await session.call("POST", "/branch/updates", {})).toMatchObject({ head: expect.any(String) });
  expect([await session.turn(LIST), await session.changed()]).toEqual([".claude/rules/style.md", ["a"]]);
  await session.accept();
  expect(await session.turn(`cat ${SETTINGS}`)).toBe(hook("later"));

  await session.rewind();
  expect([await session.turn(`cat ${SETTINGS}`), await session.changed()]).toEqual([hook("make"), []]);
  await patch({ isTrusted: false });
  await fork.rewind();
  expect([await fork.turn(LIST), await fork.changed()]).toEqual([".claude/rules/style.md", []]);
});

test("the session's own uncommitted settings stay, and those that came from the folder return when they are accepted", async () => {
  const folder = await createRepository(FILES);
  await sh(folder, `echo '${hook("edited")}' > ${SETTINGS}`);
  const { start, patch } = await startTrust(folder, { isTrusted: false });
  const session = await start({ includeUncommitted: true });
  expect(await session.turn(`${LIST}; echo '{"mcpServers": {"own": {}}, "a": 1}' > .mcp.json`)).toBe(".claude/rules/style.md");
  // Each change of the consent restarts the agent.
  await patch({ acceptedVersions: ["0".repeat(64)] });
  expect(await session.turn(LIST)).toBe(".claude/rules/style.md\n.mcp.json");
  await session.accept();
  expect(await session.turn(`cat ${SETTINGS}`)).toBe(hook("edited"));
});

test("applying the work keeps the user's uncommitted settings, which the session lacks", async () => {
  const folder = await createRepository(FILES);
  await sh(folder, `echo '${hook("edited")}' > .mcp.json; cp .mcp.json ${SETTINGS}`);
  const { start } = await startTrust(folder, { isTrusted: false });
  const session = await start({ includeUncommitted: true });
  await session.turn("echo a > a");
  const { checkpoint } = await session.call<ChangedFilePage>("GET", "/changes");
  await session.call("POST", "/deliveries", { how: "apply", commit: checkpoint });
  expect(await sh(folder, `cat a ${SETTINGS} .mcp.json`)).toBe(`a\n${hook("edited")}\n${hook("edited")}`);
});

test("settings that an agent has pulled do not count as its own edit, although attributes make git call them modified", async () => {
  const folder = await createRepository();
  const { start, patch } = await startTrust(folder, { isTrusted: false });
  const session = await start();
  await session.turn("true");
  await commitFiles(folder, { ".mcp.json": '{"mcpServers":\r\n{"docs": {"command": "docs"}}\n}' });
  await sh(folder, "echo '*.json text eol=crlf' > .gitattributes; git add .gitattributes; git commit -qm Attributes");
  expect(await session.turn("git pull -q --ff-only origin main; touch .mcp.json; git status --short")).toContain("M .mcp.json");
  await patch({ acceptedVersions: ["0".repeat(64)] });
  expect(await session.turn(LIST)).toBe("");
});

test.each<[string, (folder: string) => string, boolean, string]>([
  [".claude.json", (folder) => JSON.stringify({ projects: { [folder]: { hasTrustDialogAccepted: true } } }), false, SETTINGS],
  [".claude.json", (folder) => JSON.stringify({ projects: { [folder]: { hasTrustDialogAccepted: false } } }), true, SETTINGS],
  [".codex/config.toml", (folder) => `[projects."${folder}"]\ntrust_level = "trusted"`, false, SETTINGS],
  [".codex/config.toml", (folder) => `[projects."${folder}"]\ntrust_level = "untrusted"`, true, ""],
  [".gemini/trustedFolders.json", (folder) => JSON.stringify({ "/": "TRUST_FOLDER", [folder]: "DO_NOT_TRUST" }), true, ""],
])("the decision in %s counts, and asks no new question (%#)", async (file, record, isTrusted, listed) => {
  const [home, folder] = [await temporaryFolder(), await createRepository({ [SETTINGS]: hook("make") })];
  await commitFiles(home, { [file]: record(folder) });
  const { start, call, repositoryId } = await startTrust(folder, { isTrusted });
  vi.stubEnv("HOME", home);
  expect(await call("GET", `/repositories/${repositoryId}/setup`)).not.toHaveProperty("consent");
  const session = await start();
  expect(await session.turn(LIST)).toBe(listed);
  expect((await session.notices()).map(({ consent }) => consent)).toEqual(listed === "" ? [undefined] : []);
});

test("sessions that start during an acceptance all have the programs for their next turn", async () => {
  const { start, patch } = await startTrust(await createRepository(FILES), { isTrusted: false });
  const sessions = [await start(), await start(), await start()];
  const first = sessions.map((session) => session.turn("true"));
  await Promise.all([patch({ isTrusted: true }), ...first]);
  for (const session of sessions) expect([await session.turn(`cat ${SETTINGS}`), await session.changed()]).toEqual([hook("make"), []]);
});

test("only a present member who manages integrations accepts, and only for their own tenant", async () => {
  const folder = await createRepository(FILES);
  const gateway = await useGateway({ withTokens: true, config: { repositoryRoots: [{ tenantId: null, path: tmpdir() }] } });
  const [ada, bob, gil] = [apiOf(gateway.url, "acme~ada"), apiOf(gateway.url, "acme~bob"), apiOf(gateway.url, "globex~gil")];
  const register = async (token: string) =>
    `repositories/${(await registerRepository(gateway, { kind: "folder", location: folder, isTrusted: false }, token)).id}`;
  const [ofAcme, ofGlobex] = [await register("acme~ada"), await register("globex~gil")];
  const accept = async (api: typeof ada, path: string) => (await api("PATCH", path, { isTrusted: true })).status;
  expect([await accept(bob, ofAcme), await accept(gil, ofAcme), await accept(gil, ofGlobex)]).toEqual([403, 404, 200]);
  expect((await ada("PATCH", "members/bob", { role: "admin" })).status).toBe(200);
  expect((await ada("DELETE", "members/bob")).status).toBe(204);
  expect([await accept(bob, ofAcme), (await ada("GET", ofAcme)).body]).toMatchObject([403, { isTrusted: false }]);
});
