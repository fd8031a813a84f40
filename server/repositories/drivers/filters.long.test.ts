import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import type { CommitReceipt, Repository } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { createRepository, GitServer, registerRepository } from "../../test/fixtures/git-repository.ts";
import { startClones } from "../clones/testing/test-clones.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";
import { BASE64, commit, deliver, filteredFolder, RULE } from "./testing/test-filters.ts";

afterEach(() => void vi.unstubAllEnvs());

test("a session reads, commits, applies and discards filtered files as the user's git does, also in a fork", async () => {
  const folder = await filteredFolder();
  await sh(folder, "echo mine > secrets/mine");
  const review = await startReview(folder, { includeUncommitted: true });
  const { turn, call, changes, work, session, url, gateway } = review;
  expect(session.source?.message).toBeUndefined();
  expect(await turn("cat secrets/*; git status -s; echo two >> secrets/a; echo new > secrets/b")).toBe("one\nmine\n?? secrets/mine");
  expect(await (await gateway.request("GET", `${url}/files/at/1?path=secrets/a`)).text()).toContain("one");
  const fork = await call<{ id: string }>("POST", "/fork", {});
  expect(await sh(join(session.workspace, "../..", fork.id, "workspace"), "cat secrets/a secrets/b")).toBe("one\ntwo\nnew");

  expect(await call("POST", "/deliveries", { commit: (await changes()).checkpoint, how: "apply" })).toMatchObject({ how: "apply" });
  expect(await sh(folder, "cat secrets/a secrets/b")).toBe("one\ntwo\nnew");
  await commit(review, { paths: ["secrets/b"] });
  expect(await work("git cat-file blob HEAD:secrets/b; git status -s")).toBe(`${btoa("new\n")}\n M secrets/a\n?? secrets/mine`);
  const { from, to } = await changes();
  expect((await call("POST", "/discards", { from, to, path: "secrets/a" })).detail).toBeUndefined();
  expect(await work("cat secrets/a")).toBe("one");
});

test("earlier versions pass if the filter has produced them, also with a random salt", async () => {
  const salted = "git config filter.crypt.clean 'echo $$; base64'; git config filter.crypt.smudge 'tail -n +2 | base64 -d'";
  for (const setUp of [BASE64, salted]) {
    const review = await startReview(await filteredFolder(setUp));
    await review.work("for text in two three; do echo $text > secrets/b; git add secrets/b; git commit -qm B; done");
    expect(await deliver(review)).toMatchObject({ how: "branch" });
  }
});

test("a filter that fails is named at the start, and stops only its own files, even if it is not required", async () => {
  const folder = await filteredFolder();
  await sh(folder, "git config filter.crypt.clean 'no-such-program hunter2'; git config filter.crypt.smudge no-such-program");
  const review = await startReview(folder);
  expect(review.session.source?.message).toMatch(/^The git filter crypt cannot run.* is missing in the session/);
  await review.work("echo plain > secrets/b; echo other > c");
  const { detail } = await commit(review);
  expect(detail).toContain("The git filter crypt cannot run for secrets/b.");
  expect(detail).not.toContain("hunter2");
  expect(await commit(review, { paths: ["c"] })).toHaveProperty("commit");
});

test("a script of the repository works as a filter until the session changes it", async () => {
  const review = await startReview(await filteredFolder("echo base64 > z.sh; git config filter.crypt.clean 'sh ./z.sh'"));
  await review.work("echo two > secrets/b");
  expect(await commit(review)).toHaveProperty("commit");
  await review.work("echo cat > z.sh; echo three > secrets/b");
  expect((await commit(review, { paths: ["secrets/b"] })).detail).toContain("The session has changed z.sh");
});

test("the filter of a folder waits for consent, and is missed when the folder loses it", async () => {
  const folder = await filteredFolder();
  const { gateway, another, session } = await startReview(folder);
  const trust = (isTrusted: boolean) =>
    gateway.request("PATCH", `/api/v1/repositories/${session.source?.repositoryId}`, { body: { isTrusted } });
  await trust(false);
  const review = await another({});
  expect(review.session.source?.message).toMatch(/^The git filter crypt cannot run.*Nobody has accepted/);
  expect(await review.work("echo two > secrets/b; cat secrets/a")).toBe(btoa("one\n"));
  expect((await commit(review)).detail).toMatch(/cannot run for secrets\/b.*Nobody has accepted/);
  await trust(true);
  expect(await review.turn("cat secrets/a")).toBe("one");
  await commit(review);
  expect(await review.work("git cat-file blob HEAD:secrets/b; git status -s")).toBe(btoa("two\n"));
  await sh(folder, "git config --remove-section filter.crypt");
  await review.work("echo three > secrets/a");
  expect((await commit(review)).detail).toContain("your git no longer has it");
});

test("a global filter runs with the folder's own attributes, and one that the user lacks is no obstacle", async () => {
  const folder = await createRepository(RULE);
  await sh(
    folder,
    "git config -f ../config filter.strip.clean 'grep -v output'; mkdir -p .git/info; echo '*.nb filter=strip' > .git/info/attributes",
  );
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(folder, "../config"));
  const review = await startReview(folder);
  expect(review.session.source?.message).toBeUndefined();
  await review.work("mkdir secrets; echo plain > secrets/a; printf 'code\\noutput\\n' > a.nb");
  await commit(review);
  expect(await review.work("git show HEAD:a.nb HEAD:secrets/a; cat a.nb")).toBe("code\nplain\ncode\noutput");
});

test("the files of a server's repository need their filter until an administrator declares it unneeded", async () => {
  const [{ gateway, open }, server] = [await startClones(), await GitServer.start()];
  const { id: repositoryId } = await registerRepository(gateway, { kind: "git", location: await server.add("site", RULE) });
  const { id, source, workspace } = await open({ source: { repositoryId } });
  expect(source?.message).toContain("--unneeded-filter crypt");
  await sh(workspace, "mkdir secrets; echo plain > secrets/a");
  const request = async <Body>(method: string, path: string, body?: object) =>
    (await gateway.request(method, `/api/v1/${path}`, body && { body })).json() as Promise<Body>;
  const body = { message: "Work", tree: (await request<{ to: string }>("GET", `sessions/${id}/changes`)).to };
  expect(await request("POST", `sessions/${id}/commits`, body)).toMatchObject({
    detail: expect.stringContaining("cannot run for secrets/a"),
  });
  const declare = (unneededFilters: string[]) => request<Repository>("PATCH", `repositories/${repositoryId}`, { unneededFilters });
  expect(await declare(["a b"])).toMatchObject({ code: "INVALID_MESSAGE" });
  expect((await declare(["crypt"])).unneededFilters).toEqual(["crypt"]);
  expect((await request<CommitReceipt>("POST", `sessions/${id}/commits`, body)).tree).toBe(body.tree);
  expect((await open({ source: { repositoryId } })).source?.message).toBeUndefined();
  expect(await declare([])).not.toHaveProperty("unneededFilters");
});

testWith("git-lfs").for([true, false])(
  "the first file under a rule of Git LFS is a pointer (the base has the rule: %s)",
  async (hasRule) => {
    const rule = "*.bin filter=lfs -text\n";
    const folder = await createRepository(hasRule ? { ".gitattributes": rule } : undefined);
    await sh(folder, "git lfs install --local");
    const review = await startReview(folder);
    await review.turn(`printf '${rule}' > .gitattributes; echo own > a.bin; git add -A; git commit -qm A; echo large > b.bin`);
    await commit(review);
    expect(await deliver(review, "merge")).toMatchObject({ how: "merge" });
    expect(await sh(folder, "cat *.bin; git show HEAD:a.bin HEAD:b.bin | grep -c ^oid")).toBe("own\nlarge\n2");
    await review.work("git update-index --add --cacheinfo 100644,$(echo raw | git hash-object -w --stdin),c.bin; git commit -qm C");
    expect((await deliver(review)).detail).toContain("Git LFS has not stored these files under its rules: c.bin.");
  },
);
