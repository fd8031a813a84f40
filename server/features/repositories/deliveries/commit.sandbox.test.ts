import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { CommitReceipt } from "../../../../generated/gateway/types.ts";
import { createRepository } from "../../../test/fixtures/git-repository.ts";
import { sh, startReview } from "./testing/test-review.ts";

test("the hooks of a commit run in the sandbox, where they cannot write the folder", async () => {
  const folder = await createRepository();
  const { call, changes, work } = await startReview(folder, {}, { SANDBOX: "required", SANDBOX_HOSTS: "none" });
  await work(`echo 1 > a; mkdir -p .git/hooks; cd .git/hooks
    printf '#!/bin/sh\\ntouch ${folder}/escaped; echo 2 > a; git add a\\n' > pre-commit; chmod +x pre-commit`);
  const { commit } = await call<CommitReceipt>("POST", "/commits", { message: "Work", tree: (await changes()).to });
  expect(await call("POST", "/deliveries", { commit, how: "merge" })).toMatchObject({ commit });
  expect(existsSync(join(folder, "escaped"))).toBe(false);
  expect(await sh(folder, "cat a")).toBe("2");
});

test("a commit whose hook fails names the host that the sandbox has rejected", async () => {
  const { call, changes, work } = await startReview(await createRepository(), {}, { SANDBOX: "required", SANDBOX_HOSTS: "none" });
  await work(`echo 1 > a; mkdir -p .git/hooks; cd .git/hooks
    printf '#!/bin/sh\\ngit ls-remote https://hooks.invalid/a\\n' > pre-commit; chmod +x pre-commit`);
  const problem = await call("POST", "/commits", { message: "Work", tree: (await changes()).to });
  expect(JSON.stringify(problem)).toContain("SANDBOX_HOSTS=hooks.invalid");
});
