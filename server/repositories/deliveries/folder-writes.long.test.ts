import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { Git } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { CommitDelivery } from "./commit-delivery.ts";
import { deliverApply } from "./deliver-apply.ts";
import { deliverBranch } from "./deliver-branch.ts";
import { deliverMerge } from "./deliver-merge.ts";
import { copyLfsContent } from "./lfs-objects.ts";
import { withStaging } from "./staging.ts";
import { LINES, startWork } from "./testing/test-delivery.ts";
import { sh } from "./testing/test-review.ts";

test("apply leaves out the commits that the agent has merged from the folder, also after it has dropped them", async () => {
  const folder = await createRepository({ a: LINES, b: LINES });
  await sh(folder, "sed -i s/5/draft/ b");
  const { deliver, rejected, work } = await startWork(folder, "sed -i s/5/draft/ b");
  await sh(folder, "sed -i s/draft/five/ b; sed -i s/9/nine/ a; echo up > up; echo kept > kept; git add .; git commit -qm Up");
  await work(`git checkout -q b; git pull -q --ff-only ${folder} main; sed -i s/1/one/ a b`);
  await sh(folder, "sed -i s/nine/last/ a; git rm -q up; git commit -qam Later");
  await deliver("apply");
  expect(await sh(folder, "ls | xargs; xargs < a; xargs < b")).toBe("a b kept\none 2 3 4 5 6 7 8 last\none 2 3 4 five 6 7 8 9");

  await work("git reset -q --hard HEAD~; sed -i s/9/other/ a");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/commit a"]);
  await work("git checkout -q a; echo new > new");
  await deliver("apply");
  expect(await sh(folder, "git status --porcelain")).toBe("?? new");
});

test("the folder is as before if a filter fails halfway, or the branch is locked", async () => {
  const folder = await createRepository({ a: LINES, "d/x": "x", file: "", "gone/x": "", z: "", ".gitattributes": "z filter=own\n" });
  await sh(
    folder,
    `ln -s a link; git add link; git commit -qm Link; mkdir ../outside; echo outside > ../outside/x; chmod 700 gone; chmod 600 a
    git config filter.own.clean cat; git config filter.own.smudge false; git config filter.own.required true`,
  );
  const { deliver, work } = await startWork(folder);
  await work(`sed -i s/1/one/ a; rm -r d file gone link; ln -s ../outside d; mkdir -p file new/deep; touch file/x new/deep/x link
    echo 2 > z; git add -A; git commit -qm Work`);
  const state = () =>
    sh(folder, "ls -ld a gone | cut -c-10; find . ../outside -name .git -prune -o -print | sort; cat a d/x; git status -sb");
  const expectRestored = async (how: "merge" | "apply", reason: string) => {
    const before = await state();
    await expect(deliver(how)).rejects.toThrow(new RegExp(`Nothing was changed.*${reason}`));
    expect(await state()).toBe(before);
  };
  await expectRestored("merge", "smudge filter own failed");
  await sh(folder, "echo uncommitted >> a");
  await expectRestored("apply", "smudge filter own failed");
  await sh(folder, "git checkout -q a; git config filter.own.smudge cat; touch .git/refs/heads/main.lock");
  await expectRestored("merge", "cannot lock ref");
});

test("the content of LFS files goes to the folder's storage, and is required only for files that are checked out", async () => {
  vi.stubEnv("GIT_CONFIG_NOSYSTEM", "1");
  vi.stubEnv("GIT_CONFIG_GLOBAL", "/dev/null");
  const hash = createHash("sha256").update("large").digest("hex");
  const path = `objects/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}`;
  const folder = await createRepository();
  const { options, work } = await startWork(folder);
  const [blob = "", commit = ""] = (
    await work(`printf 'version https://git-lfs.github.com/spec/v1\\noid sha256:${hash}\\nsize 5\\n' > a.bin
      git add a.bin; git commit -qm Large; git rev-parse HEAD:a.bin HEAD`)
  ).split("\n");
  await withStaging(options, async (staging) => {
    await copyLfsContent(staging, [blob], true);
    await sh(folder, "git config filter.lfs.clean cat; git config lfs.storage other");
    await expect(deliverMerge(staging, "work", commit, null)).rejects.toThrow(`LFS object ${hash.slice(0, 12)} is missing`);
    const bases = [await work("git rev-parse HEAD~")];
    await expect(deliverApply(staging, { bases, target: commit })).rejects.toThrow("is missing");
    await deliverBranch(staging, "without", commit, undefined);
    await sh(folder, "git branch -qD without");
    await work(`mkdir -p $(dirname .git/lfs/${path}); printf large > .git/lfs/${path}`);
    await deliverBranch(staging, "with", commit, undefined);
    await work("rm -r .git/lfs");
    await copyLfsContent(staging, [blob], true);
  });
  expect(await sh(folder, `cat .git/other/${path}`)).toBe("large");
});

test("apply changes no script that a filter of the folder runs", async () => {
  const folder = await createRepository();
  await sh(folder, "git config filter.own.clean ./strip.sh");
  const { rejected, work } = await startWork(folder);
  await work("touch strip.sh");
  expect(await rejected("apply")).toEqual(["CONFLICT", "/commit strip.sh"]);
});

test("apply knows the files of the last ten deliveries, needs the first checkpoint, and logs nothing for a deleted session", async () => {
  const folder = await createRepository({ a: "0\n" });
  const { options, work } = await startWork(folder);
  const script = "for n in 1 2 3 4 5 6 7 8 9 10 11 12; do echo $n > a; git commit -qam $n; done; git rev-list HEAD";
  const [commit = "", ...earlier] = (await work(script)).split("\n");
  const first = vi.spyOn(CheckpointHistory.prototype, "first").mockResolvedValue(earlier.pop() ?? null);
  const applied = vi.spyOn(CheckpointHistory.prototype, "delivered").mockResolvedValue(earlier.flatMap((id) => [id, id]));
  const layout = new Layout(join(folder, "../data"));
  await mkdir(layout.session("a"), { recursive: true });
  const store = { path: options.store, mergeRules: options.mergeRules, git: Git.outside(options.workspace), read: async () => ({}) };
  const queue = { run: vi.fn((_key: string, deliver: () => Promise<unknown>) => deliver()) };
  const commitDelivery = new CommitDelivery({ layout } as never, { storeOf: async () => store } as never, queue as never, {} as never, {
    check: async () => undefined,
  });
  const [append, storeResponse] = [vi.fn(), vi.fn()];
  const apply = async (content: string, deletion: object | null = null) => {
    await writeFile(join(folder, "a"), `${content}\n`);
    const call = {
      session: { record: { id: "a" }, deletion, append, log: { storeResponse } },
      membership: {},
      responseToStore: (response: object) => response,
    };
    return commitDelivery.deliver({ commit, how: "apply" }, { folder, author: options.author, conventions: null }, call as never);
  };
  await expect(apply("1")).rejects.toMatchObject({ code: "CONFLICT" });
  await apply("2");
  expect([storeResponse.mock.calls, queue.run.mock.lastCall?.[0]]).toEqual([[[{ status: 200, body: { how: "apply" } }]], folder]);
  const missing = "1".repeat(40);
  applied.mockResolvedValue([missing]);
  expect(await apply("0", {})).toEqual({ how: "apply" });
  expect(append).toHaveBeenCalledOnce();
  applied.mockResolvedValue(earlier);
  first.mockResolvedValue(missing);
  await expect(apply("0")).rejects.toThrow("The first checkpoint of the session is missing.");
});
