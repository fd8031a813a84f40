import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { copyAgentFiles } from "../folders/agent-files.ts";
import { readConfig } from "../git-commands.ts";
import { copyFiles } from "./copy-files.ts";
import { lendHooks } from "./folder-hooks.ts";
import { carriedSettings, copyConventions, copyHooksPath, copyIgnoreRules, missingHooks } from "./folder-rules.ts";
import { useLimits } from "./testing/clone-records.ts";

test("ignored files are copied with their modes up to the limits, and those of the clone are kept", async () => {
  const folder = await createRepository({ ".gitignore": "*.env\nother\n", "tracked.txt": "" });
  const clone = join(folder, "../clone");
  await sh(
    folder,
    `mkdir -p ../clone/.git; printf own > ../clone/a.env; printf 1 > a.env; printf 12 > b.env; chmod 700 b.env; printf 123 > c.env
    ln -s b.env d.env; touch e.env f.env other untracked.txt; ln -s .git g.env`,
  );
  useLimits({ copiedFiles: 3, copiedBytes: 4 });
  expect(await copyFiles(folder, ["*.env", "*.txt"], clone, new AbortController().signal)).toEqual([
    "Not copied, because they are not readable files within the folder: g.env.",
    expect.stringMatching(/limited to 3 files and .* MiB: c\.env, f\.env\.$/),
  ]);
  expect(await sh(clone, "echo *; cat .git/info/exclude *")).toBe("a.env b.env d.env e.env\n/a.env\n/b.env\n/d.env\nown1212");
  expect((await stat(join(clone, "b.env"))).mode & 0o777).toBe(0o700);
});

test("a clone gets the untracked files of agents, but no keys, no packages and no other target of a skill's link", async () => {
  const folder = await createRepository({ ".gitignore": ".claude\n*.local.md\nbuilt\n" });
  await sh(
    folder,
    `mkdir -p ../clone/.git ../skill .claude/skills .claude/worktrees built web; touch ../key ../skill/SKILL.md ../skill/.env ../clone/AGENTS.md
    touch AGENTS.md notes.md web/CLAUDE.local.md built/CLAUDE.md .claude/worktrees/a; ln -s ../../../skill .claude/skills/a; ln -s ../key ../skill/b`,
  );
  const clone = join(folder, "../clone");
  expect(await copyAgentFiles(folder, clone, new AbortController().signal)).toEqual([expect.stringMatching(/: .claude\/skills\/a\/b\.$/)]);
  expect(await sh(clone, "cat .git/info/exclude .claude/skills/a/SKILL.md")).toMatch(
    /^\/web\/CLAUDE.local.md\n\/.claude\/skills\/a\/SKILL.md\s*$/,
  );
});

test("a clone gets the path of the hooks once it has them, and until then names those that it lacks", async () => {
  const folder = await createRepository({ "hooks/pre-commit": "", "hooks/commit-msg": "", "hooks/pre-push": "" });
  const clone = join(folder, "../clone");
  await sh(folder, "chmod +x hooks/*; git config core.hooksPath hooks; mkdir -p ../clone/.git; touch ../clone/hooks");
  await copyHooksPath({ location: folder }, clone);
  expect(await missingHooks(folder, clone)).toEqual([expect.stringContaining("hooks: pre-commit, commit-msg. A set-up")]);
  await sh(clone, "rm hooks; mkdir hooks");
  for (let times = 0; times < 2; times++) await copyHooksPath({ location: folder }, clone);
  expect([await readConfig(clone), await missingHooks(folder, clone)]).toEqual(["[core]\n\thooksPath = hooks\n", []]);
});

test("in a sandbox, a hook of lefthook fails if that program is missing", async () => {
  const folder = await createRepository();
  const root = join(folder, "../clone");
  await sh(folder, `mkdir -p ../clone/.git .git/hooks; echo "echo \\"Can't find lefthook in PATH\\"" > .git/hooks/pre-commit`);
  await copyConventions({ location: folder }, { root, workspace: root, isIsolated: true, signal: new AbortController().signal });
  expect(await sh(root, "sh .git/hooks/pre-commit || echo failed")).toMatch(/set-up command.*failed$/s);
});

test("a sandbox in the folder gets global hooks, but no files that the folder's own settings name", async () => {
  const workspace = await createRepository({ check: "working" });
  const [root, hooks] = [join(workspace, "../scratch"), join(workspace, "../hooks")];
  await sh(workspace, `mkdir ${root} ${hooks}; ln -s $PWD/check ${hooks}/pre-commit; git config -f ../config core.hooksPath ${hooks}`);
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(workspace, "../config"));
  const lend = () => lendHooks({ root, workspace, isIsolated: true, signal: new AbortController().signal });
  expect([await lend(), await sh(root, "cat hooks/*; rm -r hooks")]).toEqual([{ hooksPath: join(root, "hooks"), omitted: [] }, "working"]);
  await sh(workspace, `git config core.hooksPath ${hooks}`);
  expect([await lend(), await sh(root, "ls")]).toEqual([{ hooksPath: hooks, omitted: [hooks] }, ""]);
});

test("a clone ignores what the user's usual file names, unless that is too large", async () => {
  const folder = await createRepository();
  await sh(folder, "mkdir -p ../git ../clone/.git .git/info; echo usual > ../git/ignore; echo too-long > .git/info/exclude");
  vi.stubEnv("GIT_CONFIG_GLOBAL", "/dev/null");
  vi.stubEnv("XDG_CONFIG_HOME", join(folder, ".."));
  useLimits({ fileBytes: "usual\n".length });
  await copyIgnoreRules({ location: folder }, join(folder, "../clone"));
  expect(await readFile(join(folder, "../clone/.git/info/exclude"), "utf8")).toBe("usual\n");
});

/** Returns a folder with a clone, and a function that gives the clone the conventions and runs a script in it. */
async function cloned(files: Record<string, string>, script: string) {
  const folder = await createRepository(files);
  const root = join(folder, "../clone");
  await sh(folder, `git clone -q --template= . ../clone; mkdir -p .git/hooks; touch ../global; ${script}`);
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(folder, "../global"));
  const run = async (isIsolated: boolean, commands: string) => {
    const notes = await copyConventions({ location: folder }, { root, workspace: root, isIsolated, signal: new AbortController().signal });
    return [...notes, await sh(root, `exec 2>&1; ${commands}`)].join("\n");
  };
  return { folder, run };
}

test("a clone gets the settings of conditional includes, the template and attributes, and signs only without a sandbox", async () => {
  const { folder, run } = await cloned({ a: "" }, "echo Template > ../template; echo 'a mine' > ../attributes");
  await writeFile(join(folder, "../global"), `[includeIf "gitdir:${folder}/"]\npath = work\n`);
  const files = `[commit]\ngpgSign\ntemplate = ../template\n[core]\nattributesFile = ../attributes\n`;
  await writeFile(join(folder, "../work"), `${files}[alias]\nhi = "!echo \\"a;b\\"\\necho c"\n`);
  const script = "git hi; cat $(git config commit.template); git check-attr mine a; git config commit.gpgSign";
  expect(await run(false, script)).toBe("a;b\nc\nTemplate\na: mine: set\ntrue");
  expect(await run(true, `${script}; git config alias.hi '!echo own'`)).toBe("a;b\nc\nTemplate\na: mine: set\nfalse");
  await sh(folder, "echo secret > ../key; ln -s ../key link; git config commit.template link");
  expect(await run(true, "git hi; git config commit.template || grep -c include .git/config")).toBe("own\n1");
});

test("no clone gets logins or the folder's own state, and a sandbox only gets settings that are known to be harmless", () => {
  const never = ["http.extraheader", "credential.helper", "url.a.insteadof", "github.token", "core.worktree", "remote.origin.url"];
  const [always, outside] = [
    ["alias.co", "rebase.autosquash"],
    ["user.signingkey", "gpg.ssh.program", "tag.gpgsign", "jira.project"],
  ];
  const settings = [...never, ...always, ...outside].map((key) => ({ key, value: "", file: "" }));
  const keys = (isIsolated: boolean) => carriedSettings(settings, isIsolated).map(({ key }) => key);
  expect([keys(true), keys(false)]).toEqual([always, [...always, ...outside]]);
});

test("a clone gets untracked, linked and global hooks, but no file that a working file links to", async () => {
  const { folder, run } = await cloned(
    { "tools/check": "echo tracked" },
    `mkdir -p .husky/_ ../hooks; echo 'echo own' > .git/hooks/pre-commit; ln -s ../../tools/check .git/hooks/pre-push
    echo 'echo husky' > .husky/_/pre-commit; echo secret > ../key; ln -s ../../../key .husky/_/key; touch lefthook-local.yml
    echo 'echo global' > ../hooks/pre-commit; chmod +x .git/hooks/pre-commit`,
  );
  const hook = "sh $(git rev-parse --git-path hooks/pre-commit)";
  const first =
    "echo 'echo changed' > tools/check; sh .git/hooks/pre-push; .git/hooks/pre-commit; echo 'echo set-up' > .git/hooks/pre-commit";
  expect(await run(true, first)).toBe("changed\nown");
  expect(await run(true, `${hook}; ls *.yml`)).toBe("set-up\nlefthook-local.yml");
  await sh(folder, "git config core.hooksPath ../hooks; rm .git/hooks/pre-push; touch ../clone/.git/hooks/post-merge");
  expect(await run(true, `${hook}; echo $(ls .git/hooks); git config core.hooksPath`)).toMatch(
    /^global\npost-merge pre-commit\n.*clone\/.git\/conventions\/hooks$/,
  );
  await sh(folder, "git config core.hooksPath .husky/_");
  expect(await run(true, `${hook}; git status -s`)).toMatch(/unreadable: .husky\/_\/key.\nhusky\n M tools\/check$/);
});
