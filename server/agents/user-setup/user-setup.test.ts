import { chmod, mkdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readHomeFile } from "../home/home-files.ts";
import { copySettings } from "../home/settings-files.ts";
import { folderWith } from "../home/testing/folder-with.ts";
import { NoSandbox } from "../process/no-sandbox.ts";
import { NO_LAUNCH_SETTINGS } from "../runtime/agent-runtime.ts";
import { testIsolation } from "../sandbox/testing/test-sandbox.ts";
import { checkHooks } from "./check-hooks.ts";
import { shellReferences } from "./shell-references.ts";
import { findUserSetup, linkSetup, type SetupSituation } from "./user-setup.ts";

const hooks = (handler: string | object, event = "PreToolUse") => ({
  hooks: { [event]: [{ hooks: [typeof handler === "string" ? { type: "command", command: handler } : handler] }] },
});
const claude = (handler: string | object, event?: string) => ({ ".claude/settings.json": hooks(handler, event) });

/** Creates a user's home, in whose files `@` stands for its path. Results have `@` for that path, and `~` for the private home. */
async function machineWith(files: Record<string, string | object>, command = "claude-agent-acp") {
  const texts = Object.entries(files).map(([path, value]) => [path, typeof value === "string" ? value : JSON.stringify(value)] as const);
  const [user, home, workspace] = await Promise.all([folderWith(Object.fromEntries(texts)), folderWith(), folderWith()]);
  for (const [path, text] of texts) {
    await writeFile(join(user, path), text.replace(/@(?=\/)/g, user));
    if (text.startsWith("#!")) await chmod(join(user, path), 0o755);
  }
  const short = (path: string) => path.replace(user, "@").replace(home, "~").replace(workspace, ".");
  const find = async (changes: Partial<SetupSituation> = {}) => {
    const places = {
      workspace,
      home,
      environment: { HOME: home },
      named: {},
      gatewayHome: user,
      inherits: true,
      shared: [],
      personal: undefined,
    };
    const entry = { runtime: "acp" as const, command, env: { ANTHROPIC_API_KEY: "secret" } };
    const setup = await findUserSetup({ ...places, entry, isolation: testIsolation(), env: { PATH: `${user}/path` }, ...changes });
    return { setup, readable: setup.readable.map(short).sort(), needs: setup.needs.map(({ value }) => short(value)) };
  };
  return { user, home, workspace, find };
}

test.each<[string, string[]]>([
  ['FOO=1 timeout 5 ~/bin/guard --rules=~/rules 2>&1 >> "$HOME/a b"', ["program $HOME/bin/guard", "input $HOME/rules", "output $HOME/a b"]],
  ["cd ~/tools && uv run guard.py", ["program cd", "input $HOME/tools", "program uv", "script $HOME/tools/guard.py"]],
  [`bash -c 'source ~/.profile; "$(git rev-parse --show-toplevel)/x"'`, ["program bash", "script $HOME/.profile", "program $PWD/x"]],
  ["jq -r .path | grep -q ~/.ssh/id_rsa || grep -qf ~/patterns", ["program jq", "program grep", "program grep", "data $HOME/patterns"]],
  ['DIR=$(dirname "$0"); "$DIR/x"; curl -d @- localhost:1/a', ["program curl", "url localhost:1/a", "program dirname", "input $0"]],
])("the command %s names its needs", (command, expected) => {
  expect(shellReferences(command).map(({ role, word }) => `${role} ${word}`)).toEqual(expected);
});

test("a script is shown with its interpreter and the scripts that it imports, but other files only have to exist", async () => {
  const { find } = await machineWith({
    ...claude("~/tools/guard.py @/token"),
    "tools/guard.py": '#!@/venv/bin/python\nimport rules\nopen("patterns.txt")\nPROTECTED = "~/.ssh/id_rsa"',
    ...Object.fromEntries(["tools/rules.py", "tools/other.py", "tools/patterns.txt", "token", ".ssh/id_rsa"].map((path) => [path, ""])),
    ...{ "venv/pyvenv.cfg": "", "venv/bin/python": "#!" },
  });
  const { readable, needs } = await find();
  expect(readable).toEqual(["@/tools/guard.py", "@/tools/rules.py", "@/venv", "@/venv/bin"]);
  expect(needs).toEqual(["~/tools/guard.py", "@/venv/bin/python", "~/tools/patterns.txt", "~/tools/rules.py", "@/token"]);
});

test.each<[string, Record<string, string | object>, string[]]>([
  ["a missing guard", claude("guard"), ["guard"]],
  ["a guard that may be missing", claude("guard || true"), []],
  ["a missing program of another event", claude("play", "Stop"), []],
  ["a notifier that the machine lacks", claude('notify-send Claude "needs permission"', "PermissionRequest"), []],
  ["a missing script of a prompt's guard", claude("~/a.sh", "UserPromptSubmit"), ["~/a.sh"]],
  ["commands in the background", claude("a && b &>/dev/null; (c; ~/d) & e | curl localhost:1 & f 2>&1 # g & h"), ["a", "b", "f"]],
  ["a command that is waited for", claude("a & wait"), ["a", "wait"]],
  ["an asynchronous hook", claude({ command: "guard", async: true }), []],
  ["a script with an interpreter", { ...claude("python3 ~/a.py"), "a.py": "#!/usr/bin/env -S uv run" }, ["python3", "~/a.py"]],
  [
    "a script without one",
    { ...claude("python3 ~/a.py; ~/a.py"), "a.py": "#!/usr/bin/env -S uv run" },
    ["python3", "~/a.py", "~/a.py", "uv"],
  ],
  ["a program that the machine has", { ...claude("play || true", "Stop"), "path/play": "#!" }, ["play"]],
  ["a script of the project", claude({ command: "node", args: [`\${CLAUDE_PROJECT_DIR}/a b.js`] }), ["node", "./a b.js"]],
  [
    "a program of a script",
    { ...claude("sh ~/a.sh || true"), "a.sh": "X=(\n~/.ssh/key\n)\njq .", "path/jq": "#!", ".ssh/key": "" },
    ["~/a.sh", "jq"],
  ],
  ["a rejected host", claude({ type: "http", url: "http://localhost:1/" }), [expect.stringContaining("SANDBOX_HOSTS=localhost:1")]],
  [
    "a sub-agent",
    { ".claude/agents/a.md": "---\nhooks:\n  PreToolUse:\n  - matcher: *\n    hooks: [{ command: guard }]\n---\n" },
    ["guard"],
  ],
  ["hooks that are off", { ".claude/settings.json": { ...hooks("guard"), disableAllHooks: true } }, []],
])("needs of %s", async (_, files, expected) => {
  expect((await (await machineWith(files)).find()).needs).toEqual(expected);
});

test.each<[string, string, boolean]>([
  ["a.sh", "if grep -qf ~/rules; then exit 2; fi", true],
  ["a.sh", 'F="$HOME/rules"\nwhile read -r x; do :; done < "$F"', true],
  ["a.sh", 'F=~/rules; X=$(cat "$F")', true],
  ["a.sh", "jq -r .deny @/rules 2>/dev/null", true],
  ["a.sh", ". ~/rules", true],
  ["a.py", 'open(os.path.expanduser("~/rules"))', true],
  ["a.js", 'fs.readFileSync("@/rules", "utf8")', true],
  ["a.sh", "grep -q '~/rules'; grep -e a -e ~/rules; jq --arg p ~/rules .; [ -f ~/rules ]; rm -f ~/rules; cat ~/absent /dev/stdin", false],
  ["a.sh", "cat ~/rules; date > ~/rules", false],
  ["a.py", 'DENY = ["~/rules"]\nopen("@/rules", "a")', false],
])("a guard %s with %j needs the file: %s", async (name, text, isNeeded) => {
  const path = `.claude/hooks/${name}`;
  const settings = { hooks: { ...hooks(`~/${path}`, "Stop").hooks, ...hooks(`~/${path}`).hooks } };
  const { readable, needs } = await (await machineWith({ ".claude/settings.json": settings, [path]: text, rules: "" })).find();
  expect([readable, needs.some((need) => need.endsWith("/rules"))]).toEqual([["@/.claude/hooks"], isNeeded]);
});

const PLUGIN = { "plugin/hooks/hooks.json": hooks(`\${CLAUDE_PLUGIN_ROOT}/guard`) };
const installed = { plugins: { "safe@m": [{ installPath: "@/plugin" }], "off@m": [{ installPath: "@/off" }] } };

test.each<[string, Record<string, string | object>, string[], string[]]>([
  [
    "claude",
    {
      ...PLUGIN,
      "off/a": "",
      ".claude/settings.json": { enabledPlugins: { "safe@m": true } },
      ".claude/plugins/installed_plugins.json": installed,
    },
    ["@/plugin"],
    ["@/plugin/guard", "@/plugin"],
  ],
  [
    "codex",
    {
      ".codex/config.toml": 'notify = ["@/a.sh"]',
      "a.sh": "#!",
      ".codex/plugins/cache/m/p/1/.codex-plugin/plugin.json": { hooks: hooks("guard") },
    },
    ["@/.codex/plugins/cache", "@/a.sh"],
    ["guard", "@/.codex/plugins/cache/m/p/1", "@/a.sh"],
  ],
  [
    "gemini",
    { ...PLUGIN, ".gemini/extensions/e/.gemini-extension-install.json": { type: "link", source: "@/plugin" } },
    ["@/.gemini/extensions", "@/plugin"],
    ["@/plugin/guard", "@/plugin"],
  ],
  [
    "opencode",
    {
      ".config/opencode/opencode.json": { plugin: ["./a.js", "of-npm"] },
      ".config/opencode/a.js": "",
      ".config/opencode/node_modules/b": "",
    },
    ["@/.config/opencode/a.js", "@/.config/opencode/node_modules"],
    ["~/.config/opencode/a.js"],
  ],
])("the plugins of %s are shown and checked", async (command, files, readable, needs) => {
  expect(await (await machineWith(files, command)).find()).toMatchObject({ readable, needs });
});

test("a guard that Gemini CLI skips is a need that nothing meets", async () => {
  const { find } = await machineWith({ ".gemini/settings.json": hooks("true || true", "BeforeTool") }, "gemini");
  expect((await find()).setup.needs).toMatchObject([{ test: "event", hook: "BeforeTool in ~/.gemini/settings.json (true)" }]);
});

test("hooks that a session can write show nothing of the machine, and no variable", async () => {
  const { user, find } = await machineWith({ ...claude("@/a.sh; ~/$ANTHROPIC_API_KEY"), "a.sh": "#!", ".claude/hooks/b": "" });
  for (const changes of [{ shared: [join(user, ".claude")] }, { gatewayHome: await folderWith(), workspace: user }]) {
    const { readable, needs, setup } = await find(changes);
    expect([readable, needs, setup.links.size, setup.folders.size]).toEqual([[], ["@/a.sh"], 0, 0]);
  }
  expect(await find({ inherits: false })).toMatchObject({ readable: [], needs: [] });
});

test("a home gets links beside its own files, and links of the user lead to no wide folder", async () => {
  const { user, find } = await machineWith({ ".claude/hooks/guard": "mine", ".claude/hooks/a.log": "", "dotfiles/linked": "linked" });
  await Promise.all([symlink(join(user, "dotfiles/linked"), join(user, ".claude/hooks/b")), symlink(user, join(user, ".claude/hooks/c"))]);
  const [{ setup, readable }, home] = [await find(), await folderWith({ ".claude/hooks/guard": "stub", ".claude/hooks/own": "own" })];
  expect(readable).toEqual(["@/.claude/hooks", "@/.claude/hooks/b"]);
  expect(await linkSetup(home, setup, [], () => undefined)).toEqual(["b", "c", "guard"].map((name) => `.claude/hooks/${name}`));
  const texts = ["guard", "own"].map((name) => readFile(join(home, ".claude/hooks", name), "utf8"));
  expect(await Promise.all(texts)).toEqual(["mine", "own"]);
});

test("Codex trusts the copies of the hooks that the user has trusted", async () => {
  const path = ".codex/config.toml";
  const { user, home, find } = await machineWith({ [path]: '[hooks.state."@/.codex/hooks.json:pre_tool_use:0:0"]' }, "codex");
  await copySettings(home, { path, source: { folder: user, path } }, (await find()).setup.replacements.get(path));
  expect(await readHomeFile(home, path)).toBe(`[hooks.state."${home}/.codex/hooks.json:pre_tool_use:0:0"]`);
});

test.each([
  ["true", undefined],
  ["KEY=secret absent-guard secret", /json \(absent-guard\) cannot.* gateway's PATH, or add `\|\| true` [^_]*$/],
  ["sh .claude/b.sh", /json \(b.sh\) cannot.* copyFiles/],
])("the check names the first hook that lacks something, and the remedy for %s", async (command, error) => {
  const { home, workspace, find } = await machineWith({ ...claude("sh ~/a.sh"), "a.sh": "" });
  await mkdir(join(workspace, ".claude"));
  await writeFile(join(workspace, ".claude/settings.local.json"), JSON.stringify(hooks(command)));
  const { setup } = await find();
  const launchSettings = { ...NO_LAUNCH_SETTINGS, isolation: testIsolation(), home: { path: home, mounts: [], hookNeeds: setup.needs } };
  const check = () => checkHooks({ sandbox: new NoSandbox(), workspace, launchSettings }, { PATH: process.env["PATH"] ?? "" });
  await expect(check()).rejects.toThrow(/^The hook PreToolUse in ~\/.claude\/settings.json \(a.sh\) cannot run.* It needs ~\/a.sh,/);
  await linkSetup(home, setup, [], () => undefined);
  await (error === undefined ? check() : expect(check()).rejects.toThrow(error));
});

test("the user's MCP servers and imported texts are shown to the user's sessions only, and a server that lacks something is reported", async () => {
  const mcpServers = {
    works: { command: "sh", args: ["@/mcp/dist/a.sh"] },
    key: { url: "https://example.com", headers: { a: `\${TOKEN}` } },
    near: { url: "http://localhost:1" },
    boxed: { command: "docker" },
    off: { command: "absent" },
  };
  const { user, home, workspace, find } = await machineWith({
    ...{
      ".claude.json": { mcpServers, projects: { "@/shop": { disabledMcpServers: ["off"] } } },
      "mcp/dist/a.sh": "",
      "mcp/package.json": "",
    },
    ...{ ".claude/CLAUDE.md": "@~/a.md @~/token", "a.md": "@b.md", "b.md": "", token: "" },
  });
  expect(await find()).toMatchObject({ readable: [], needs: [] });
  const { setup, readable } = await find({ personal: { folder: join(user, "shop") }, env: { TOKEN: "secret", PATH: "/bin" } });
  expect([readable.filter((path) => path.startsWith("@")), [...setup.links.keys()]]).toEqual([
    ["@/a.md", "@/b.md", "@/mcp/dist"],
    ["a.md", "b.md"],
  ]);
  const launchSettings = { ...NO_LAUNCH_SETTINGS, isolation: testIsolation(), home: { path: home, mounts: [], hookNeeds: setup.needs } };
  const failures = await checkHooks({ sandbox: new NoSandbox(), workspace, launchSettings }, { PATH: "/bin" });
  expect(failures).toMatchObject([
    { type: "agent.notice", title: expect.stringContaining("server key"), description: expect.stringContaining("TOKEN") },
    { type: "mcp_server.failed", name: "boxed", reason: expect.stringContaining("docker") },
    { type: "mcp_server.failed", name: "near", reason: expect.stringContaining("SANDBOX_HOSTS") },
  ]);
});
