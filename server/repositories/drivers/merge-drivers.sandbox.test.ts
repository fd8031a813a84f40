import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { BranchState, BranchUpdateReceipt, ChangedFilePage } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { createRepository, registerRepository } from "../../test/fixtures/git-repository.ts";
import { startClones } from "../clones/testing/test-clones.ts";
import { LINES } from "../deliveries/testing/test-delivery.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";
import { landingClient } from "../landings/testing/test-landings.ts";

test("a merge driver runs in the sandbox once the folder is trusted, and until then its files conflict", async () => {
  const folder = await createRepository({ ".gitattributes": "a merge=own\n", a: LINES, "driver.sh": 'echo "Merged $2" > "$1"' });
  await sh(folder, `git config merge.own.driver 'touch ${folder}/escaped; sh driver.sh %A %P'`);
  const { gateway, open } = await startClones({ SANDBOX: "required", SANDBOX_HOSTS: "none" });
  const { call, post } = landingClient(gateway);
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder, isTrusted: false });
  const { id, workspace } = await open({ source: { repositoryId } });
  // The clone's own settings do not count.
  await sh(workspace, "git config merge.own.driver true; sed -i s/1/agent/ a; git commit -qam agent");
  await sh(folder, "sed -i s/9/user/ a; git commit -qam user");
  const update = (body: object) => post<BranchUpdateReceipt>(`/sessions/${id}/branch/updates`, body);
  const preview = async () => (await call<BranchState>("GET", `/sessions/${id}/branch?fetch=true`)).base?.conflicts;
  await call<ChangedFilePage>("GET", `/sessions/${id}/changes`);

  expect(await preview()).toEqual(["a"]);
  expect(await update({ method: "merge" })).toMatchObject({ outcome: "conflicts", conflicts: ["a"] });
  await update({ action: "abort" });
  await call("PATCH", `/repositories/${repositoryId}`, { isTrusted: true });
  expect(await preview()).toEqual([]);
  expect(await update({ method: "merge" })).toMatchObject({ outcome: "updated" });
  expect([await sh(workspace, "git show HEAD:a"), existsSync(join(folder, "escaped"))]).toEqual(["Merged a", false]);
});

testWith("git-crypt")("files of git-crypt conflict, unless a driver decrypts and merges them", async () => {
  const script =
    "for file; do git-crypt smudge < $file > $file.plain; done; git merge-file -p $1.plain $2.plain $3.plain | git-crypt clean > $1";
  const folder = await createRepository({ ".gitattributes": "secret filter=git-crypt merge=crypt\n", "driver.sh": script });
  await sh(folder, "git-crypt init; seq 9 > secret; git add -A; git commit -qm Secret");
  const { call, work } = await startReview(folder, {}, { SANDBOX: "required", SANDBOX_HOSTS: "none" });
  const commit = await work("sed -i s/1/agent/ secret; git commit -qam agent; git rev-parse HEAD");
  await sh(folder, "sed -i s/9/user/ secret; git commit -qam user");
  await call("GET", "/changes");
  const deliver = () => call("POST", "/deliveries", { commit, how: "merge" });
  expect(await deliver()).toMatchObject({ code: "CONFLICT", details: [{ message: "secret" }] });
  await sh(folder, "git config merge.crypt.driver 'sh driver.sh %A %O %B'");
  expect(await deliver()).toMatchObject({ how: "merge" });
  expect(await sh(folder, "sed -n '1p;$p' secret; git grep -l GITCRYPT HEAD")).toBe("agent\nuser\nHEAD:secret");
});
