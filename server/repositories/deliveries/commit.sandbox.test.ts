import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { ChangedFilePage, CommitReceipt } from "../../../generated/gateway/types.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { openProject } from "../../transports/acp/testing/in-place.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { startClones } from "../clones/testing/test-clones.ts";
import { sh, startReview } from "./testing/test-review.ts";

test("the hooks of a commit run in the sandbox with the session's tools, where they cannot write the folder", async () => {
  const folder = await createRepository();
  const { call, changes, turn } = await startReview(folder, {}, { SANDBOX: "required", SANDBOX_HOSTS: "none" });
  await turn(`echo 1 > a; cd .git/hooks
    mkdir -p ~/.local/bin; echo 'echo 2 >/dev/stdout' > ~/.local/bin/installed-tool; chmod +x ~/.local/bin/installed-tool
    printf '#!/bin/sh\\ntouch ${folder}/escaped; installed-tool > a; git add a\\n' > pre-commit; chmod +x pre-commit`);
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

test("a commit in the user's folder runs their global hooks, and names others that the sandbox lacks", async () => {
  const folder = await createRepository();
  await sh(
    folder,
    `mkdir ../hooks; printf '#!/bin/sh\\necho Checked >> $1' > ../hooks/commit-msg; chmod +x ../hooks/*
    git config -f ../config core.hooksPath $(dirname $PWD)/hooks`,
  );
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(folder, "../config"));
  onTestFinished(() => void vi.unstubAllEnvs());
  const { gateway } = await startClones({ SANDBOX: "required", SANDBOX_HOSTS: "none" });
  const { sessionId } = await openProject(await OfficialClient.connect(gateway.url), folder);
  const commit = async (script: string) => {
    await sh(folder, script);
    const { to: tree } = (await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/changes`)).json()) as ChangedFilePage;
    return (
      await gateway.request("POST", `/api/v1/sessions/${sessionId}/commits`, { body: { message: "Work\n", tree, omitPersonal: false } })
    ).text();
  };
  expect(await commit("touch a")).toContain(await sh(folder, "git rev-parse HEAD"));
  expect(await sh(folder, "git log -1 --format=%B")).toBe("Work\nChecked");
  expect(await commit("touch b; git config core.hooksPath ../hooks")).toMatch(/cannot run in the sandbox.*skipHooks/);
});
