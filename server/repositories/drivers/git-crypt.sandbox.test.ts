import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import type { FileDiff } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { isOmitted } from "../../core/storage/data-folder/folder-rules.ts";
import { entriesOf } from "../../features/import-export/testing/archives.ts";
import { TransferClient } from "../../features/import-export/testing/transfer-client.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { sh, startReview } from "../deliveries/testing/test-review.ts";
import { commit, deliver } from "./testing/test-filters.ts";

testWith("git-crypt")("git-crypt works in the sandbox, and its key stays in the folder", async () => {
  const folder = await createRepository({ ".gitattributes": "secrets/** filter=git-crypt diff=git-crypt\n" });
  await sh(folder, "git-crypt init; mkdir secrets; echo one > secrets/a; git add -A; git commit -qm Secret");
  const review = await startReview(folder, {}, { SANDBOX: "required", SANDBOX_HOSTS: "none" });
  const { turn, call, changes, client, gateway, session } = review;
  expect(session.source?.message).toBeUndefined();
  expect(await turn("cat secrets/a; git status -s; echo own > secrets/own; git add -A; git commit -qm Own; echo two >> secrets/a")).toBe(
    "one",
  );
  const { from, to } = await changes();
  expect((await call<FileDiff>("GET", `/changes/diff?from=${from}&to=${to}&path=secrets/a`)).hunks[0]?.lines).toEqual([" one", "+two"]);

  expect(await turn("echo bad > secrets/a; rm secrets/own; touch .git/git-crypt/keys/default")).toContain("Read-only");
  const turnId = client.heard.findLast((event) => event.type === "turn_started")?.turnId;
  await call("POST", "/rewind", { turnId });
  expect(await turn("cat secrets/*; git status -s")).toBe("one\ntwo\nown\n M secrets/a");
  await commit(review);
  await sh(folder, "echo theirs > secrets/theirs; git add -A; git commit -qm Theirs");
  expect((await call("POST", "/branch/updates", {})).detail).toBeUndefined();
  expect(await turn("cat secrets/theirs; git status -s")).toBe("theirs");
  expect(await deliver(review, "merge")).toMatchObject({ how: "merge" });
  expect(await sh(folder, "cat secrets/*; git status -s; git grep -c GITCRYPT HEAD | wc -l")).toMatch(/^one\ntwo\nown\ntheirs\n *3$/);

  const key = await readFile(join(folder, ".git/git-crypt/keys/default"));
  const exported = await entriesOf((await new TransferClient(gateway).export()).archive);
  expect(
    Object.entries(exported).filter(([name, content]) => /git-crypt|drivers/.test(name) || Buffer.from(content).includes(key)),
  ).toEqual([]);
  expect(await sh(gateway.dataDir, "grep -rlas GITCRYPTKEY . || true")).toBe("");
  expect(isOmitted(`sessions/${session.id}/workspace/.git/conventions/drivers`)).toBe(true);
});
