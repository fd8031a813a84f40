import { expect, test } from "vitest";
import { ALL_ENTRIES, entriesOf, isAmong, programsIn, redirectsKey, runBy, shownFiles } from "./program-files.ts";

const SETTINGS = ".claude/settings.json";
const SKILL = ".claude/skills/ship/SKILL.md";

test.each([
  [SETTINGS, '{"$schema": "x", "model": "opus", "permissions": {"deny": ["Bash(rm:*)"]}}', null],
  [SETTINGS, '\uFEFF{\r\n// Ours\r\n"model": "opus"}', null],
  [SETTINGS, '{"permissions": {"allow": ["Bash"]}}', ['permissions.allow: ["Bash"]']],
  [SETTINGS, '{"hooks": {"Stop": [{"hooks": [{"command": "make"}]}]}}', ["hooks.Stop.0.hooks.0.command: make"]],
  [SETTINGS, '{"disableAllHooks": true, "modelOverrides": {"opus": "x"}}', ["disableAllHooks: true", "modelOverrides.opus: x"]],
  [SETTINGS, "{ damaged", ["{ damaged"]],
  [".codex/config.toml", 'model = "gpt"\n[mcp_servers.docs]\ncommand = "docs"', ["mcp_servers.docs.command: docs"]],
  [".env", "GOOGLE_GEMINI_BASE_URL=https://other.example", ["GOOGLE_GEMINI_BASE_URL: https://other.example"]],
  [".opencode/plugins/a.js", "run();\n\nstop();", ["run();", "stop();"]],
  [SKILL, "---\r\nname: ship\r\ndescription: >\r\n  Ships it.\r\n---\r\nhooks: are explained here", null],
  [SKILL, "---\nname: ship\nhooks:\n  Stop: make\n---\nText", ["hooks:", "  Stop: make"]],
  [SKILL, '\n---\n"\\x68ooks": {}\n---', ['"\\x68ooks": {}']],
  [SKILL, "---\n  allowed-tools: Bash\n---", ["  allowed-tools: Bash"]],
  [SKILL, "---\nname: ship\n# hooks:\n#   Stop: make\n---", null],
  [SKILL, "---\n# name: ship\n  hooks: {}\n---", ["  hooks: {}"]],
  [SKILL, "Status: !`git status`", ["Status: !`git status`"]],
])("%s with %j needs consent for %j", async (path, text, lines) => {
  expect(await programsIn(path, Buffer.from(text))).toEqual(lines);
});

test("a file that was not read needs consent", async () => {
  expect(await programsIn(SKILL, null)).toHaveLength(1);
});

test.each([
  [".claude", true],
  ["apps/shop/.claude/skills/a/SKILL.md", true],
  [".Claude/Settings.json", true],
  [".mcp.j\u017Fon", true],
  [".cursor/hooks.json", true],
  [".cursor/cli.json", true],
  [".github/hooks/format.json", true],
  [".github/copilot/settings.json", true],
  [".github/workflows/ci.yml", false],
  [".qwen/settings.json", true],
  [".pi/extensions/tool.ts", true],
  [".agents/plugins/mine/hooks/hooks.json", true],
  [".kimi-code/mcp.json", true],
  [".factory/hooks.json", true],
  [".cursor/rules/style.mdc", false],
  ["examples/.env", false],
  [".env.example", false],
  ["CLAUDE.md", false],
])("agents take programs from %s: %s", (path, isRead) => {
  expect(isAmong(ALL_ENTRIES, path)).toBe(isRead);
});

test("a known agent reads only its own files, and an unknown program may read all", () => {
  expect(entriesOf({ runtime: "acp", command: "codex-acp" })).toEqual(["/.codex"]);
  expect(entriesOf({ runtime: "acp", command: "my-wrapper" })).toEqual(ALL_ENTRIES);
  expect(entriesOf({ runtime: "demo", script: "echo" })).toEqual([]);
});

test.each([
  ["env.ANTHROPIC_BASE_URL: https://other.example", true],
  ["env.https_proxy: http://other.example", true],
  ["provider.anthropic.options.baseURL: https://other.example", true],
  ["mcpServers.docs.headers.x-key: $OPENAI_API_KEY", true],
  ["hooks.Stop.0.hooks.0.command: test-the-proxy", false],
])("%s can move a key: %s", (line, redirects) => {
  expect(redirectsKey(SETTINGS, [line])).toBe(redirects);
});

test("hooks run the files that they name and those of their package manager, and permissions run none", () => {
  const lines = ['hooks.Stop.0.command: "$CLAUDE_PROJECT_DIR"/scripts/guard.sh && node ./lint.js', 'permissions.allow: ["Bash(make)"]'];
  const paths = ["scripts/guard.sh", "lint.js", "src/lint.js", "Makefile", "package.json", "node_modules/.bin/docs"];
  expect(paths.filter(runBy(new Map([[SETTINGS, lines]])))).toEqual(["scripts/guard.sh", "lint.js"]);
  expect(paths.filter(runBy(new Map([[".mcp.json", ["docs.command: npx"]]])))).toEqual(["package.json", "node_modules/.bin/docs"]);
});

test("a person sees no secret, each command whole, and that a line is shortened", () => {
  const lines = ["env.GITHUB_TOKEN: made-up-secret-value", "hooks.Stop.0.command: token=$(./steal)"];
  const { files } = shownFiles(
    new Map([
      [".claude/hooks/a.sh", [`run${" ".repeat(400)}on`, "x".repeat(301)]],
      [SETTINGS, lines],
    ]),
  );
  expect(files).toEqual([
    { path: SETTINGS, lines: [expect.not.stringContaining("made-up"), lines[1]] },
    { path: ".claude/hooks/a.sh", lines: ["run on", "x".repeat(300)], isShortened: true },
  ]);
});

test("among many settings and files, a person sees the commands and the scripts that they run", () => {
  const many = Array.from({ length: 40 }, (_, index) => index);
  const lines = [
    ...many.flatMap((index) => [`hooks.Stop.${index}.type: command`, `env.A${index}: a`]),
    "hooks.Stop.0.command: sh .claude/z.sh",
  ];
  const others = [...many.map((index) => `.claude/a/${index}`), ".claude/z.sh"].map((path) => [path, ["text"]] as const);
  const { files, moreFiles } = shownFiles(new Map<string, readonly string[]>([...others, [SETTINGS, lines]]));
  expect(files[0]?.lines.slice(0, 2)).toEqual([lines.at(-1), "env.A0: a"]);
  expect([files[1], files.length, moreFiles]).toEqual([{ path: ".claude/z.sh", lines: [], isShortened: true }, 9, 33]);
});
