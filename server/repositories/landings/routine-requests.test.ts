import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { AgentPermission } from "../../agents/runtime/agent-runtime.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { askToRun } from "../permission-rules/testing/requests.ts";
import { isRoutine } from "./routine-requests.ts";

const COMMANDS = ["npm test", "cd web && npm ci", "CI=1 go test $(go list ./...) > log"];
const runs = (command: string, input?: object) =>
  isRoutine(askToRun(command, "Always", input), { workspace: "/one", commands: COMMANDS, hooksPath: null });

test.each([
  ...COMMANDS,
  ...["cd /one && npm test 2>&1 | tail -n 20", "cd web && npm ci | tail -5", "git status --short && npm test; git diff | head"],
  ...["git --no-pager log --oneline -5 main..HEAD", "git -C /one diff --name-only --diff-filter=U", "git show :2:src/a.js HEAD~1 HEAD^"],
  ...["git log --format='%h %s' -- '*.js'", "git grep -n '<<<<<<<'", "git ls-files -u", "git branch --show-current", "git diff /one/a"],
])("%j is routine", async (command) => expect(await runs(command)).toBe(true));

test.each([
  ...[
    "",
    "cd .",
    "npm test -- a",
    "npm testing",
    "X=1 npm test",
    "cd web && npm test",
    "npm ci",
    "cd web; npm ci",
    "cd web && npm ci; npm test",
  ],
  ...["npm test && rm a", "npm test > a", "npm test | sh", "git show a | npm test", "git show a |\n npm test", "npm test & rm a"],
  ...["git add a", "git commit", "git push", "git stash", "git branch new", "git branch -D main", "git config a b", "git", "./git status"],
  ...["git -c core.pager=sh log", "git -p log", "git -C web status", "git --git-dir=web log", "git --exec-path=. log", "PAGER=sh git log"],
  ...["git diff --output=a", "git diff --output a", "git diff --out=a", "git diff '--output=a'", 'git diff -""-output=a', "git log --help"],
  ...["git diff --ext-diff", "git show --textconv", "git cat-file --filters a", "git log --show-signature", "git log '--format=%G?'"],
  ...["git grep -Osh a", "git grep -nOsh a", "git grep -LOsh a", "git grep --open-files-in-pager=sh a", "git diff *", "git diff ^a"],
  ...["git diff --no-index a b", "git diff /etc/passwd a", "git diff ../a b", "git diff ~/a b", "git diff /one/../a b"],
  ...[
    "git blame --contents=/etc/passwd a",
    "git log $(rm a)",
    "git log `rm a`",
    "git log > a",
    "git log | tee a",
    "git diff {--output=a,}",
  ],
])("%j is not routine", async (command) => expect(await runs(command)).toBe(false));

test("a command is routine only in the top folder, and without further rights", async () => {
  expect(await runs("npm test", { cwd: "/one", description: "Test" })).toBe(true);
  for (const input of [{ cwd: "/one/web" }, { cwd: "/" }, { dangerouslyDisableSandbox: true }, { url: "https://a.example" }, { env: {} }]) {
    expect(await runs("npm test", input), JSON.stringify(input)).toBe(false);
  }
});

test.each([
  ["npm run test", "npm test 2>&1 | tail", true],
  ["npm test", "npm run test", true],
  ["pnpm run test && pnpm run types", "pnpm test && pnpm run types", true],
  ["yarn run test", "yarn test", true],
  ["bun run test", "bun test", false],
  ["npm run test", "pnpm test", false],
  ["npm run test", "npm test -- a", false],
  ["npm run publish", "npm publish", false],
])("with %j accepted, whether %j is routine: %s", async (accepted, command, expected) => {
  expect(await isRoutine(askToRun(command, "Always"), { workspace: "/one", commands: [accepted], hooksPath: null })).toBe(expected);
});

test("a command of Gemini CLI, which reports no input, is routine under the same rules", async () => {
  const once = { optionId: "proceed_once", name: "Allow", kind: "allow_once" } as const;
  const always = { optionId: "proceed_always", name: "Allow for this session", kind: "allow_always" } as const;
  const request = { toolCallId: "run_shell_command__1", title: "npm test", kind: "execute", options: [always, once] } as const;
  const asks = (text: string, fields: Partial<AgentPermission> = {}) =>
    isRoutine(
      { ...request, options: [...request.options], content: [{ type: "text", text }], ...fields },
      { workspace: "/one", commands: COMMANDS, hooksPath: null },
    );
  const atTop = "[current working directory /one] (Run the tests (all))";

  for (const note of [atTop, "[current working directory /one]", "[in .] (Test)", "[in /one]"]) expect(await asks(note), note).toBe(true);
  expect(await asks(atTop, { title: "git status --short" })).toBe(true);
  for (const note of ["", "[in web]", "[current working directory /two]", "[in .] (a] (Test)", "[in .] (a) [background]"]) {
    expect(await asks(note), note).toBe(false);
  }
  const others: Partial<AgentPermission>[] = [
    ...[{ title: "npm test && rm a" }, { toolCallId: "mcp_tool__1" }, { options: [once] }, { content: [] }],
    { input: { command: "rm a" } },
  ];
  for (const fields of others) expect(await asks(atTop, fields), JSON.stringify(fields)).toBe(false);
});

test("only edits of ordinary files in the working tree are routine", async () => {
  const folder = await temporaryFolder();
  const workspace = join(folder, "workspace");
  const script = `mkdir -p workspace/src workspace/.git/hooks workspace/config; touch secret; cd workspace; touch src/a.js src/check.sh
    ln -s .. out; ln -s ../secret leak; ln -s ../missing dangling; ln -s .git data; ln -s src/a.js alias; ln ../secret hard
    ln -s config .claude; ln -s ../../src/check.sh .git/hooks/pre-commit`;
  execFileSync("sh", ["-ec", script], { cwd: folder });
  const edits = (fields: Partial<AgentPermission>) =>
    isRoutine({ title: "Edit", kind: "edit", options: [], ...fields }, { workspace, commands: [], hooksPath: "tools/git" });
  const at = (...paths: string[]) => ({ locations: paths.map((path) => ({ path })) });

  for (const path of ["src/a.js", join(workspace, "src/a.js"), "new/folder/b.js", "alias", ".gitignore", "src/hooks/use-a.js"]) {
    expect(await edits(at(path)), path).toBe(true);
  }
  const others = [
    ...[".git/config", ".GIT/config", "vendor/.git", "data/config", "data/new/file", "src", "."],
    ...[".husky/pre-commit", "lefthook.yml", "tools/git/pre-push", "src/check.sh"],
    ...[".claude/settings.json", "config/settings.json", ".mcp.json", "web/.codex/config.toml", "opencode.json"],
    ...["../secret", join(folder, "secret"), "out/secret", "out/new/file", "leak", "dangling", "hard", "~/.bashrc", " /etc/passwd"],
  ];
  for (const path of others) expect(await edits(at("src/a.js", path)), path).toBe(false);
  expect(await edits({})).toBe(false);
  expect(await edits({ ...at("src/a.js"), kind: "other" })).toBe(false);
  expect(await edits({ ...at("a.js"), input: { file_path: `${workspace}/out/../a.js` } })).toBe(false);
  expect(await edits({ ...at("a.js"), content: [{ type: "diff", path: ".git/config", oldText: null, newText: "" }] })).toBe(false);
  expect(await edits(at(...Array.from({ length: 200 }, (_, index) => `${index}.js`)))).toBe(false);
});
