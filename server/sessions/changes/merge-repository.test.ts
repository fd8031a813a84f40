import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { sh } from "../../repositories/deliveries/testing/test-review.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { Git } from "../git/git.ts";
import { DEFAULT_RULES, type DriverCall, type MergeRules } from "../git/merge-rules.ts";
import { mergeTree } from "./trees.ts";

/** Merges the branch `other` into `main`, after a script has made both. `save` commits all files. */
async function merge(script: string, rules: Partial<MergeRules> = {}) {
  const folder = await temporaryFolder();
  const start = "git init -qb main --template=; save() { git add -A; git commit -qm save; }";
  const [ours = "", theirs = ""] = (await sh(folder, `${start}; { ${script}\n} > /dev/null; git rev-parse main other`)).split("\n");
  const path = join(folder, ".git");
  const git = Git.outside(path, { GIT_DIR: path });
  const merged = await mergeTree({ git, path, mergeRules: async () => ({ ...DEFAULT_RULES, ...rules }) }, ours, theirs);
  expect((await readdir(path)).filter((name) => /^merge-|^escaped$/.test(name))).toEqual([]);
  return { ...merged, git, read: (file: string) => git.text(["cat-file", "blob", `${merged.tree}:${file}`]) };
}

/** Returns a script in which each side changes its own end of the files. */
const apart = (files: string, before: string, ours = "true", theirs = "true") =>
  `seq 9 | tee ${files}; ${before}; save; git switch -qc other; sed -i.old s/9/theirs/ ${files}; rm ./*.old; ${theirs}; save
  git switch -q main; sed -i.old s/1/ours/ ${files}; rm ./*.old; ${ours}; save`;

test("only the attributes of the side that is checked out count, and no symlink", async () => {
  const script = apart("a b", "true", "echo a -merge > .gitattributes", "mkdir d; echo b -merge > d/.gitattributes");
  expect((await merge(script)).conflicts).toEqual(["a"]);
  expect((await merge(apart("a", "true", "true", "echo a -merge > .gitattributes"))).isClean).toBe(true);
  expect((await merge(apart("a", "ln -s 'a -merge' .gitattributes"))).isClean).toBe(true);
});

test("a path of a commit cannot lead out of the temporary repository", async () => {
  const script = String.raw`${apart("a", "true")}
    tree=$(printf '100644 blob %s\t.gitattributes\n' $(git rev-parse main:a) | git mktree)
    for name in escaped .. ..; do tree=$(printf '040000 tree %s\t%s\n' $tree $name | git mktree); done
    git update-ref refs/heads/main $(git commit-tree -p main -m escape $({ git ls-tree main; git ls-tree $tree; } | git mktree))`;
  expect((await merge(script)).isClean).toBe(true);
});

test("diff.algorithm counts if it does for git merge", async () => {
  const random = seededRandom(1);
  const bases = Array.from({ length: 100 }, () => Array.from({ length: 14 }, () => "abc"[random(3)] as string));
  const write = (lines: string[], index: number) => `printf '%s\\n' ${lines.join(" ")} > ${index}`;
  const side = () => bases.map((lines, index) => write(lines.toSpliced(random(14), 0, "a").toSpliced(random(14), 1), index)).join("; ");
  const script = `echo '* merge=union' > .gitattributes; ${bases.map(write).join("; ")}; save; git switch -qc other; ${side()}; save
    git switch -q main; ${side()}; save; git switch -qc expected; git -c diff.algorithm=myers merge -q --no-edit other`;
  const { tree, git } = await merge(script, { settings: [["diff.algorithm", "myers"]] });
  expect(tree).toBe(await git.text(["rev-parse", "expected^{tree}"]));
});

test("a driver merges each file once, and decides whether it conflicts", async () => {
  const calls: string[] = [];
  const run = async ({ files, words }: DriverCall) => {
    calls.push(`${words["P"]} ${words["L"]}`);
    return { content: Buffer.concat([..."OAB"].map((letter) => files[letter]?.subarray(0, 1) as Buffer)), isClean: words["P"] !== "b" };
  };
  const script = apart(`"it's \\$a" b`, "echo '* merge=own conflict-marker-size=9' > .gitattributes");
  const { conflicts, read } = await merge(script, { driver: (name) => (name === "own" ? { run } : null) });
  expect([conflicts, await read("it's $a"), calls.sort()]).toEqual([["b"], "1o1", ["b 9", "it's $a 9"]]);
});

test("the files of a withheld driver conflict, also with several merge bases", async () => {
  const driver = (name: string) => (name === "own" ? "withheld" : null);
  const attributes = { ...DEFAULT_RULES.attributes, local: "a merge=own" };
  expect((await merge(apart("a b", "true"), { driver, attributes })).conflicts).toEqual(["a"]);
  expect((await merge(apart("a b", "true"), { driver, settings: [["merge.default", "own"]] })).conflicts).toEqual(["a", "b"]);
  const crossed = `${apart("a", "true")}; git merge -q -s ours -m one other; git switch -q other; git merge -q -s ours -m two main~`;
  expect((await merge(crossed, { driver, attributes })).conflicts).toEqual(["a"]);
});

test("with merge.renormalize, line endings are converted, and files under a filter conflict", async () => {
  const attributes = String.raw`printf 'a text\nb filter=own\nc filter=undefined\n' > .gitattributes`;
  const script = apart("a b c", "true", attributes, String.raw`printf '%s\r\n' $(cat a) > new; mv new a`);
  const hasFilter = (name: string) => name === "own";
  expect((await merge(script, { hasFilter })).conflicts).toEqual(["a"]);
  expect((await merge(script, { hasFilter, settings: [["merge.renormalize", "true"]] })).conflicts).toEqual(["b"]);
});
