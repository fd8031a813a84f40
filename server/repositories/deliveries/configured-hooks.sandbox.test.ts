import { join } from "node:path";
import { expect, onTestFinished, vi } from "vitest";
import type { CommitReceipt } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { Git } from "../../sessions/git/git.ts";
import { createRepository } from "../../test/fixtures/git-repository.ts";
import { openProject } from "../../transports/acp/testing/in-place.ts";
import { OfficialClient } from "../../transports/acp/testing/official-client.ts";
import { missingHooks } from "../clones/folder-rules.ts";
import { startClones } from "../clones/testing/test-clones.ts";
import { userGit } from "../folders/user-git.ts";
import { gitWithUserLogins } from "../folders/user-logins.ts";
import { HookOutput, runHook } from "./hook-output.ts";
import { sh, startReview } from "./testing/test-review.ts";

const test = testWith("RECENT_GIT");
const SANDBOX = { SANDBOX: "required", SANDBOX_HOSTS: "none" };
/** Defines `hook NAME EVENT COMMAND [OPTION…]`. */
const HOOK = 'hook() { n=$1 e=$2 c=$3; shift 3; git config "$@" --add "hook.$n.event" "$e"; git config "$@" "hook.$n.command" "$c"; }';
/** Adds a global hook whose script is outside of the folder, and an untracked one of the repository. */
const MESSAGE_HOOKS = `printf '#!/bin/sh\\necho $1 >> $2\\n' | tee ../global.sh > local.sh; chmod +x ../global.sh local.sh
  echo local.sh >> .git/info/exclude; hook global commit-msg "$(dirname $PWD)/global.sh Global" -f ../config
  hook local commit-msg './local.sh Local'; hook off commit-msg false -f ../config; git config hook.off.enabled false`;

/** Creates a folder with a script, and lets the gateway use a git that knows configured hooks. Its global settings are in `../config`. */
async function folderWithHooks(script: string): Promise<string> {
  const folder = await createRepository();
  await sh(folder, `${HOOK}; mkdir -p .git/info; touch ../config; ${script}`);
  vi.stubEnv("PATH", `${process.env["RECENT_GIT"]}:${process.env["PATH"]}`);
  vi.stubEnv("GIT_CONFIG_GLOBAL", join(folder, "../config"));
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}

async function reviewOf(folder: string, env: Record<string, string> = {}) {
  const review = await startReview(folder, {}, env);
  const commit = async (file: string, more: object = {}) => {
    await review.work(`touch ${file}`);
    return review.call<CommitReceipt>("POST", "/commits", { message: "Work\n", tree: (await review.changes()).to, ...more });
  };
  return { ...review, commit };
}

test.for([{}, SANDBOX])("global hooks and those of the folder run once and in order, for commits and merges: %o", async (env) => {
  const folder = await folderWithHooks(`${MESSAGE_HOOKS}; hook after post-merge 'touch ../merged #'`);
  const { commit, call, work } = await reviewOf(folder, env);
  const receipt = await commit("a");
  expect(await work("git log -1 --format=%B"), JSON.stringify(receipt)).toBe("Work\nGlobal\nLocal");
  await sh(folder, "git commit -qn --allow-empty -m Other");
  const delivery = JSON.stringify(await call("POST", "/deliveries", { commit: receipt.commit, how: "merge" }));
  expect(await sh(folder, "git log -1 --format=%B"), delivery).toMatch(/^Merge.*Global\nLocal$/s);
  if (env === SANDBOX) expect(delivery).toContain("post-merge did not run");
  else expect(await sh(folder, "ls ../merged")).toBe("../merged");
});

test("each hook of a push reads all of its input, and can reject it", async () => {
  const folder = await folderWithHooks(`hook a pre-push 'cat >> ../seen #'; hook b pre-push 'cat >> ../seen; test ok ='`);
  const push = (remote: string) => runHook(Git.outside(folder), ["pre-push", remote], new HookOutput(), { input: "refs\n" });
  await push("ok");
  expect(await sh(folder, "cat ../seen")).toBe("refs\nrefs");
  await expect(push("other")).rejects.toThrow("The hook pre-push has failed.");
});

test("no hook runs where hooks are off, even if one is named like its event", async () => {
  const script = (name: string, options = "") =>
    ["reference-transaction", "post-index-change", "pre-commit", "post-merge", "post-checkout"]
      .map((event) => `hook '${name}' ${event} "echo ${event} >> $PWD/../ran #" ${options}; git config ${options} hook.${event}.command x`)
      .join("\n");
  const folder = await folderWithHooks(`${script("global", "-f ../config")}; ${script("a.B=c")}`);
  const { commit, call, work } = await reviewOf(folder);
  await work(`${HOOK}; ${script("of the agent").replaceAll("$PWD", folder)}`);
  const receipt = await commit("a", { skipHooks: true });
  expect(await call("POST", "/deliveries", { commit: receipt.commit, how: "merge", skipHooks: true })).toMatchObject({
    commit: receipt.commit,
  });
  expect((await call("POST", "/deliveries", { commit: receipt.commit, how: "branch", skipHooks: true })).code).toBeUndefined();
  await userGit(folder).bytes(["branch", "one"]);
  await gitWithUserLogins(folder).bytes(["branch", "two"]);
  expect(await sh(folder, "ls a; cat ../ran 2>/dev/null || true")).toBe("a");
  await userGit(folder, []).bytes(["branch", "three"]);
  expect(await sh(folder, "ls ../ran")).toBe("../ran");
});

test("a hook of an untrusted folder never runs, and stops only the steps of its event", async () => {
  const folder = await folderWithHooks(`hook a pre-push "touch $PWD/../ran #"; hook b reference-transaction "touch $PWD/../ran #"`);
  const { gateway, session, commit, call } = await reviewOf(folder);
  await gateway.request("PATCH", `/api/v1/repositories/${session.source?.repositoryId}`, { body: { isTrusted: false } });
  const receipt = await commit("a");
  await sh(folder, "rm -f ../ran");
  expect(await call("POST", "/deliveries", { commit: receipt.commit, how: "merge" })).toMatchObject({ commit: receipt.commit });
  await sh(folder, "git config --add hook.a.event pre-commit");
  expect(JSON.stringify(await commit("b"))).toMatch(/nobody has accepted.*hook\.a\.command.*skipHooks/);
  expect(await sh(folder, "ls ..")).not.toContain("ran");
  expect(await missingHooks(folder, session.workspace)).toEqual([expect.stringContaining("hooks: pre-commit.")]);
});

test("a commit in a sandbox on the folder itself runs global hooks", async () => {
  const folder = await folderWithHooks(MESSAGE_HOOKS);
  const { gateway } = await startClones(SANDBOX);
  const { sessionId } = await openProject(await OfficialClient.connect(gateway.url), folder);
  await sh(folder, "touch a");
  const { to: tree } = (await (await gateway.request("GET", `/api/v1/sessions/${sessionId}/changes`)).json()) as { to: string };
  const response = await gateway.request("POST", `/api/v1/sessions/${sessionId}/commits`, {
    body: { message: "Work\n", tree, paths: ["a"] },
  });
  expect(await sh(folder, "git log -1 --format=%B"), await response.text()).toBe("Work\nGlobal\nLocal");
});
