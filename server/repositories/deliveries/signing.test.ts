import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { Git } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { SessionConventions } from "./git-conventions.ts";
import { listCommits, Signer, signCommits } from "./signing.ts";
import { sh, signingProgram } from "./testing/test-review.ts";

test("unsigned commits get copies that differ only in signature and parents, once, and those of others stay", async () => {
  const folder = await createRepository();
  const [base = "", theirs, head = ""] = (
    await sh(
      folder,
      `GIT_COMMITTER_EMAIL=bob@example.com git commit -qm Theirs --allow-empty; git commit -q --allow-empty -m Öne -m '# Text'
      git commit -qm Two --allow-empty --author 'Bob <bob@example.com>' --date '@5 +0530'; git rev-parse HEAD~3 HEAD~2 HEAD`,
    )
  ).split("\n");
  const path = join(folder, ".git");
  const store = { path, git: Git.outside(path, { GIT_DIR: path }) };
  vi.stubEnv("GIT_CONFIG_GLOBAL", "/dev/null");
  const signer = new Signer(folder, [{ key: "gpg.program", value: await signingProgram(), file: ".git/config" }]);
  const commits = await listCommits(store.git, [head], [base, "1".repeat(40)]);
  const copies = await signCommits(signer, store as never, commits, "Ada@example.com");
  const copy = copies.get(head) ?? "";
  expect(await listCommits(store.git, [copy], [base])).toMatchObject([{ id: theirs }, { isSigned: true }, { isSigned: true }]);
  const log = (commit: string) => sh(folder, `git log --date=raw --format='%T %an %ae %ad %cn %ce %cd %B' ${commit}`);
  expect(await log(copy)).toBe(await log(head));
  const broken = new Signer(folder, [{ key: "gpg.program", value: "false", file: ".git/config" }]);
  expect(await signCommits(broken, store as never, commits, "ada@example.com")).toEqual(copies);
  await expect(broken.sign(path, head)).rejects.toMatchObject({ data: { details: [{ path: "/skipSigning" }] } });
  for (const setting of [
    { key: "gpg.program", value: "tools/sign", file: ".git/config" },
    { key: "gpg.ssh.defaultkeycommand", value: "true", file: join(folder, ".git/../shared.gitconfig") },
  ]) {
    await expect(new Signer(folder, [setting]).sign(path, head)).rejects.toThrow("from the repository's own files");
  }
});

test("a sandboxed program gets no signature, and pushes no unsigned commit if the user signs", async () => {
  const folder = await createRepository();
  const head = await sh(folder, "git rev-parse HEAD");
  const situation = { folder, store: { path: join(folder, ".git") }, session: { record: { source: null } }, signer: {} };
  const check = (isIsolated: boolean, ...published: string[]) =>
    new SessionConventions({ storage: {} } as never, { ...situation, isIsolated } as never).checkSigned(head, published);
  await expect(check(true)).rejects.toThrow("Ask the user to review and push");
  await Promise.all([check(true, head), check(false)]);
});
