import { join } from "node:path";
import { expect, test } from "vitest";
import { Git } from "../../../sessions/git/git.ts";
import { DEFAULT_RULES } from "../../../sessions/git/merge-rules.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { sh } from "../../deliveries/testing/test-review.ts";
import { unexplained } from "./explained-tree.ts";

const FILES = {
  "lib/fee.js": "export function fee(order) {\n  return 5;\n}\n",
  "checks.js": 'test("one", () => {\n  check(1);\n});\n',
  "package.json": '{\n  "a": 1\n}\n',
  "db/001_start.sql": "create table a;\n",
};
const addTest = (name: string) => `printf '\\ntest("${name}", () => {\\n  check(2);\\n});\\n' >> checks.js`;
const addKey = (name: string) => `sed -i 's/1$/1,\\n  "${name}": 2/' package.json`;
const TESTS = [addTest("work"), addTest("base")] as const;
const KEEP_TESTS = `git checkout -q --theirs checks.js; ${addTest("work")}`;
const CALLER = ["echo 'fee(order);' > use.js", "sed -i s/fee/price/ lib/fee.js"] as const;
const MIGRATIONS = ["echo b > db/002_b.sql", "echo c > db/002_c.sql"] as const;
const OURS = "git checkout -q --ours .";

/** Returns the changed lines and modes that a person has to read; null if the two sides explain the repair. */
async function unreadOf(work: string, base: string, repair: string): Promise<string | null> {
  const folder = await createRepository(FILES);
  const commit = (name: string) => `git add -A; git commit -q --allow-empty -m ${name}; git rev-parse HEAD`;
  const script = `${base}; ${commit("base")}; git checkout -q HEAD~; ${work}; ${commit("work")}
    git merge -q --no-edit main > /dev/null 2>&1 || true; ${repair}; git add -A; git write-tree`;
  const [tip = "", head = "", tree = ""] = (await sh(folder, script)).split("\n");
  const path = join(folder, ".git");
  const git = Git.outside(path, { GIT_DIR: path });
  const unread = await unexplained({ git, path, mergeRules: async () => DEFAULT_RULES }, head, tip, tree);
  if (unread === undefined) return null;
  const patch = await git.text(["diff-tree", "-p", "-U0", unread.from, unread.to]);
  return [...unread.paths, ...(patch.match(/^([+-](?![+-]{2}).*|new mode.*|Binary)/gm) ?? [])].join(" ");
}

test.for<[string, string, string, string]>([
  ["keeps two tests whose last lines are equal", ...TESTS, KEEP_TESTS],
  ["keeps two last keys", addKey("b"), addKey("c"), `git checkout -q --ours .; sed -i 's/2$/2,\\n  "c": 2/' package.json`],
  ["keeps two new files of one name", "echo a > new", "echo b > new", "printf 'b\\na\\n' > new"],
  ["follows a renamed function", ...CALLER, "sed -i s/fee/price/ use.js"],
  ["follows a renamed file", `echo 'import "./lib/fee.js";' > use.js`, "mv lib/fee.js lib/cost.js", "sed -i s/fee/cost/ use.js"],
  ["follows a renamed folder", "echo new > lib/new.js", "mv lib src", "true"],
  ["renumbers a migration", ...MIGRATIONS, "mv db/002_b.sql db/003_b.sql"],
  [
    "gives a migration a new predecessor",
    "echo 'after 001_start' > db/002_b.sql",
    MIGRATIONS[1],
    "rm db/002_b.sql; echo 'after 002_c' > db/003_b.sql",
  ],
])("a repair that %s is explained", async ([, work, base, repair]) => {
  expect(await unreadOf(work, base, repair)).toBeNull();
});

test.for<[string, string, string, string, string]>([
  ["adds code beside a resolution", ...TESTS, `${KEEP_TESTS}; sed -i '1i exit();' checks.js`, "checks.js +exit();"],
  ["adds code beside a rename", ...CALLER, "sed -i s/fee/price/ use.js; echo 'exit();' >> use.js", "use.js +exit();"],
  ["wraps a renamed call", ...CALLER, "printf 'price(\\norder);\\n' > use.js", "use.js -price(order); +price( +order);"],
  ["drops a side", "echo a > new", "echo b > new", OURS, "new -<<<<<<< approved -======= -b ->>>>>>> base"],
  ["undoes the work", "sed -i s/5/6/ lib/fee.js", "touch new", "sed -i s/6/5/ lib/fee.js", "lib/fee.js -  return 6; +  return 5;"],
  ["writes a lock file", "true", "true", "echo a > yarn.lock", "yarn.lock +a"],
  ["changes a mode", ...TESTS, `${KEEP_TESTS}; chmod +x checks.js`, "checks.js new mode 100755"],
  ["chooses a symlink", "ln -s a link", "ln -s b link", OURS, "link -b +a"],
  ["chooses a binary file", "printf 'a\\0' > image", "printf 'b\\0' > image", OURS, "image Binary"],
  ["keeps what the base has deleted", "echo b > db/001_start.sql", "rm db/001_start.sql", "true", "db/001_start.sql +b"],
  ["deletes what the base has edited", "rm db/001_start.sql", "echo b > db/001_start.sql", "rm db/*", "db/001_start.sql -b"],
  ["chooses a new name", "mv db/*.sql db/a", "mv db/*.sql db/b", "rm db/b", "db/a db/b db/001_start.sql +create table a; -create table a;"],
  ["edits a renumbered migration", ...MIGRATIONS, "rm db/002_b.sql; echo x > db/003_b.sql", "db/003_b.sql -b +x"],
  [
    "swaps two migrations",
    `${MIGRATIONS[0]}; touch db/003_d.sql`,
    MIGRATIONS[1],
    "mv db/002_b.sql db/004_b.sql",
    "db/002_b.sql db/004_b.sql -b +b",
  ],
  ["renumbers the base's migration", ...MIGRATIONS, "mv db/002_c.sql db/003_c.sql", "db/002_c.sql db/003_c.sql -c +c"],
])("of a repair that %s, a person reads only that", async ([, work, base, repair, expected]) => {
  expect(await unreadOf(work, base, repair)).toBe(expected);
});
