import { expect, test } from "vitest";
import { FIRST, repository } from "./testing/test-repository.ts";

test.each([
  ["true", ""],
  ["false", ":(odd).ENV\nProd.ENV\n"],
])("with core.ignoreCase=%s, checkpoints and their restore ignore what git ignores", async (value, stored) => {
  const { sh, store, take, restore } = await repository(`${FIRST}; echo '*.env' > .gitignore; git config core.ignoreCase ${value}`);
  const before = await take();
  sh("touch Prod.ENV ':(odd).ENV' new");
  expect(sh("git ls-files --others --exclude-standard")).toBe(`${stored}new\n`);
  expect(String(await store.git.bytes(["diff-tree", "--name-only", before.tree, (await take(before)).tree]))).toBe(`${stored}new\n`);
  await restore(before);
  expect(sh("ls").includes("Prod.ENV")).toBe(stored === "");
});

test.each([
  ["true", "true"],
  ["git config core.precomposeUnicode false", "false"],
])("checkpoints precompose names unless the repository says otherwise: %s", async (script, value) => {
  const { sh, take } = await repository(`${FIRST}; ${script}`);
  await take();
  expect(sh("git config -f ../scratch-*/git/config core.precomposeUnicode")).toBe(`${value}\n`);
});
