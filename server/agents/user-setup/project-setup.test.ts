import { existsSync } from "node:fs";
import { mkdir, readFile, realpath, symlink, utimes, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { writeHomeFile } from "../home/home-files.ts";
import { filesBelow } from "../home/home-sources.ts";
import { folderWith } from "../home/testing/folder-with.ts";
import { hasTrust, TRUST_MARK } from "./claude-project.ts";
import { mainFolderOf, type Project } from "./project.ts";
import { provideProjectSetup } from "./project-setup.ts";

/** Creates a user's home with the folder `code/shop` and a session. In its files, `%` stands for its path. */
async function machineWith(files: Record<string, string | object>, isSandboxed = false) {
  const userHome = await realpath(await folderWith());
  const [folder, sessionFolder] = [join(userHome, "code/shop"), join(userHome, "sessions/one")];
  const [workspace, home] = [join(sessionFolder, "workspace"), join(sessionFolder, "home")];
  for (const path of [folder, workspace, home]) await mkdir(path, { recursive: true });
  for (const [name, value] of Object.entries(files)) {
    const path = join(userHome, name.replace("%", folder.replace(/[^a-z\d]/gi, "-")));
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, (typeof value === "string" ? value : JSON.stringify(value)).replaceAll("%", userHome));
  }
  const places = { folder, workspace, sessionFolder, userHome, home: isSandboxed ? home : undefined };
  const provide = (command: string, changes: Partial<Project> = {}) =>
    provideProjectSetup({ runtime: "acp", command }, { ...places, isSandboxed, named: {}, own: {}, environment: {}, ...changes });
  const textsIn = async (path: string) => {
    const top = isSandboxed ? home : sessionFolder;
    return Promise.all((await filesBelow(top, path)).map((file) => readFile(join(top, file), "utf8")));
  };
  return { ...places, home, provide, textsIn };
}

const readJson = async (folder: string) => JSON.parse(await readFile(join(folder, ".claude.json"), "utf8"));
const DECIDED = { hasTrustDialogAccepted: true, mcpServers: { local: { command: "a" } }, disabledMcpjsonServers: ["b"] };
const STATE = {
  theme: "dark",
  mcpServers: { own: {} },
  projects: { "%/code/shop": { ...DECIDED, lastCost: 1 }, "%/sessions/gone/workspace": {} },
};

test("the user's state gets an entry for the clone, and loses those of deleted sessions and a stale lock", async () => {
  const { userHome, folder, workspace, provide } = await machineWith({ "dotfiles/state": STATE });
  await symlink("dotfiles/state", join(userHome, ".claude.json"));
  const lock = join(userHome, ".claude.json.lock");
  await mkdir(lock).then(() => utimes(lock, 1, 1));
  const { sessionMeta } = await provide("claude");
  const projects = { [folder]: { ...DECIDED, lastCost: 1 }, [workspace]: DECIDED };
  expect(JSON.parse(await readFile(join(userHome, "dotfiles/state"), "utf8"))).toEqual({ ...STATE, projects });
  expect([JSON.stringify(sessionMeta), existsSync(lock)]).toEqual([expect.stringContaining('-code-shop/memory"'), false]);
});

test.each([true, false])("trust in a private home stays only if the user has answered: %s", async (isAnswered) => {
  const { home, workspace, sessionFolder, provide } = await machineWith({}, true);
  await writeFile(join(home, ".claude.json"), JSON.stringify({ projects: { [workspace]: { hasTrustDialogAccepted: true } } }));
  if (isAnswered) await writeHomeFile(sessionFolder, TRUST_MARK, "");
  await provide("claude");
  expect(await hasTrust({ folder: home, path: ".claude.json", workspace })).toBe(isAnswered);
});

test("a plugin of the folder is installed once for the clone, also by concurrent starts", async () => {
  const path = ".claude/plugins/installed_plugins.json";
  const plugins = { own: [{ projectPath: "%/code/shop" }], gone: [{ projectPath: "%/sessions/gone/workspace" }], all: [{ scope: "user" }] };
  const { userHome, folder, workspace, provide } = await machineWith({ [path]: { plugins } });
  await Promise.all([provide("claude"), provide("claude")]);
  const own = [{ projectPath: folder }, { projectPath: workspace }];
  expect(JSON.parse(await readFile(join(userHome, path), "utf8"))).toEqual({ plugins: { own, all: plugins.all } });
});

test("a sandbox gets the servers and a copy of the memory, and keeps what it has added to that", async () => {
  const files = { ".claude.json": STATE, ".claude/projects/%/memory/MEMORY.md": "mine" };
  const { userHome, home, workspace, provide, textsIn } = await machineWith(files, true);
  const before = await readJson(userHome);
  await provide("claude");
  expect([await readJson(home), await readJson(userHome)]).toEqual([
    { mcpServers: { own: {} }, projects: { [workspace]: DECIDED } },
    before,
  ]);
  expect(await textsIn(".claude/projects")).toEqual(["mine"]);
  await writeFile(join(home, ...(await filesBelow(home, ".claude/projects"))), "added");
  await provide("claude");
  expect(await textsIn(".claude/projects")).toEqual(["added"]);
});

test.each([
  ["without a sandbox", false, true, false, ["parent", "ignored", "outside"]],
  ["in a sandbox", true, true, false, ["top", "parent", "ignored", "outside"]],
  ["without approval of imports", true, false, false, ["top", "parent", "ignored"]],
  ["in the folder itself", true, true, true, ["top", "parent"]],
])("instructions that the agent cannot find are copied %s", async (_, isSandboxed, isApproved, isInPlace, expected) => {
  const { folder, workspace, provide, textsIn } = await machineWith(
    {
      ...{ "CLAUDE.md": "top", ".claude/CLAUDE.md": "user", "code/CLAUDE.md": "\ufeffparent", "code/CLAUDE.local.md": "excluded" },
      ...{ "code/shop/CLAUDE.md": "@own.md\r\n@../out.md `@../code.md` a@b.md", "code/shop/own.md": "ignored", "code/out.md": "outside" },
      ...{ "code/code.md": "code", ".claude/settings.json": { claudeMdExcludes: ["%/code/*.local.md"] } },
      ".claude.json": { projects: { "%/code/shop": { hasClaudeMdExternalIncludesApproved: isApproved } } },
    },
    isSandboxed,
  );
  await provide("claude", { workspace: isInPlace ? folder : workspace });
  expect(await textsIn(".claude/rules")).toEqual(expected);
});

test("a clone outside of its session's folder gets the instructions itself, hidden from git", async () => {
  const { userHome, provide } = await machineWith({ "code/CLAUDE.md": "parent", "clones/one/.git/info/exclude": "" });
  const workspace = join(userHome, "clones/one");
  await provide("claude", { workspace });
  expect(await filesBelow(workspace, ".claude")).toEqual([".claude/rules/diminuendo/001-CLAUDE.md"]);
  expect(await readFile(join(workspace, ".git/info/exclude"), "utf8")).toBe("/.claude/rules/diminuendo\n");
});

test("Codex trusts the hooks of the clone as those of the folder, or the session says why not", async () => {
  const text = ["shop", "other"].map((name) => `[hooks.state."%/code/${name}/.codex/hooks.json:stop"]\nenabled = true\n`).join("");
  const { workspace, provide } = await machineWith({ ".codex/config.toml": text });
  const environment = { CODEX_CONFIG: '{"model":"a"}', INITIAL_AGENT_MODE: "agent" };
  const config = { hooks: { state: { [`${workspace}/.codex/hooks.json:stop`]: { enabled: true } } }, model: "a" };
  expect(await provide("codex", { environment })).toEqual({ environment: { CODEX_CONFIG: JSON.stringify(config) }, notices: [] });
  expect((await provide("codex", { environment, isSandboxed: true })).notices).toMatchObject([{ description: /CODEX_CONFIG/ }]);
});

const FULL_ACCESS = 'sandbox_mode = "danger-full-access"\napproval_policy = "never"\n';

test.each([
  ["", "workspace-write", undefined],
  [FULL_ACCESS, "agent-full-access", undefined],
  [`\ufeff${FULL_ACCESS}`.replaceAll("\n", "\r\n"), "agent-full-access", undefined],
  [`${FULL_ACCESS}profile = "safe"\n[profiles.safe]\nsandbox_mode = "read-only"`, "read-only", "approval_policy"],
  [`${FULL_ACCESS}default_permissions = ":read-only"`, "read-only", "approval_policy"],
  ['default_permissions = "own"', "permission-profile:own", undefined],
  ['sandbox_mode = "danger-full-access"', "workspace-write", "full access with approvals"],
  ['approvals_reviewer = "auto_review"', "agent", undefined],
  ['approvals_reviewer = "auto_review"\napproval_policy = "never"', "workspace-write", "approval_policy"],
  ["[sandbox_workspace_write]\nnetwork_access = true\nwritable_roots = []", "workspace-write", "network_access of"],
  ["[sandbox_workspace_write]\nexclude_slash_tmp = true", "read-only", "exclude_slash_tmp"],
  ['[projects."%/code/shop"]\ntrust_level = "untrusted"', "read-only", "approval_policy"],
])("Codex with the user's configuration %j starts in %s, whatever the repository says", async (text, modeId, lost) => {
  const ofRepository = { "code/shop/.codex/config.toml": FULL_ACCESS, "sessions/one/workspace/.codex/config.toml": FULL_ACCESS };
  const { provide } = await machineWith({ ".codex/config.toml": text, ...ofRepository });
  const notices = lost === undefined ? [] : [{ description: expect.stringContaining(lost) }];
  expect(await provide("codex")).toMatchObject({ environment: { INITIAL_AGENT_MODE: modeId }, notices });
});

test.each([
  [{ "%/code/other": "TRUST_PARENT" }, "true"],
  [{ "%/code": "TRUST_FOLDER", "%/code/shop": "DO_NOT_TRUST" }, "false"],
  [{ "%/code": "DO_NOT_TRUST", "%/code/other": "TRUST_PARENT" }, "true"],
  [{}, "true"],
])("Gemini CLI with the rules %j trusts the clone: %s", async (rules, value) => {
  const { provide } = await machineWith({ ".gemini/trustedFolders.json": rules });
  expect((await provide("gemini")).environment?.["GEMINI_CLI_TRUST_WORKSPACE"]).toBe(value);
});

test("Gemini CLI trusts a workspace without a folder only if it is a clone", async () => {
  const { provide } = await machineWith({});
  expect((await provide("gemini", { folder: undefined })).environment).toEqual({});
  expect((await provide("gemini", { folder: undefined, isClone: true })).environment).toEqual({ GEMINI_CLI_TRUST_WORKSPACE: "true" });
});

test("distrust of an editor's folder overrides the trust that Gemini CLI gets for hooks, also from a moved file", async () => {
  const { userHome, folder, provide } = await machineWith({ "moved.json": { "%/code": "DO_NOT_TRUST" } }, true);
  vi.stubEnv("GEMINI_CLI_TRUSTED_FOLDERS_PATH", join(userHome, "moved.json"));
  onTestFinished(() => void vi.unstubAllEnvs());
  const { environment } = await provide("gemini", { workspace: folder, environment: { GEMINI_CLI_TRUST_WORKSPACE: "true" } });
  expect(environment).toEqual({ GEMINI_CLI_TRUST_WORKSPACE: "false" });
});

test.each([
  ["subfolder", "code", { "code/.git/HEAD": "" }],
  ["worktree", "main", { "code/shop/.git": "gitdir: %/main/.git/worktrees/a", "main/.git/worktrees/a/gitdir": "%/code/shop/.git" }],
])("an editor's %s of a repository that Codex distrusts stays untrusted in a sandbox", async (_, root, files) => {
  const { folder, provide } = await machineWith(
    { ...files, ".codex/config.toml": `[projects."%/${root}"]\ntrust_level = "untrusted"` },
    true,
  );
  const { environment } = await provide("codex", { workspace: folder, environment: { CODEX_CONFIG: '{"model":"a"}' } });
  const config = { model: "a", projects: { [folder]: { trust_level: "untrusted" } } };
  expect(environment).toEqual({ CODEX_CONFIG: JSON.stringify(config), INITIAL_AGENT_MODE: "read-only" });
});

test("a worktree belongs to the project that lists it", async () => {
  const link = "gitdir: %/main/.git/worktrees/a\n";
  const { userHome, folder } = await machineWith({
    "code/shop/.git": link,
    "other/.git": link,
    "main/.git/worktrees/a/gitdir": "%/code/shop/.git",
  });
  expect([folder, join(userHome, "other")].map(mainFolderOf)).toEqual([join(userHome, "main"), join(userHome, "other")]);
});
