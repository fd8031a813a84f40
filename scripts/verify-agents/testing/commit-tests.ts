/* Tests commits without the gateway. */
import { execFile } from "node:child_process";
import { setTimeout } from "node:timers/promises";
import { onTestFinished } from "vitest";
import type { RealGitea } from "../../../server/repositories/hosts/gitea/testing/real-gitea.ts";
import { git } from "../../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";

const CI_DELAY_MS = 3000;

/** Returns the folder of a new clone. */
export async function cloneForTests(source: string): Promise<string> {
  const clone = await temporaryFolder();
  await git(clone, "clone", "-q", source, ".");
  return clone;
}

export async function testCommit(clone: string, commit: string, setupCommand: string): Promise<{ hasPassed: boolean; output: string }> {
  await git(clone, "checkout", "-q", "--detach", commit);
  return new Promise((resolve) => {
    execFile("sh", ["-c", `${setupCommand} && npm test`], { cwd: clone }, (error, output, errors) =>
      resolve({ hasPassed: error === null, output: output + errors }),
    );
  });
}

/**
 * Stands in for CI until the test ends: tests the head of each pull request, oldest first, and reports the status `test` some seconds late.
 *
 * @returns the time at which each commit has passed, in Unix milliseconds
 */
export function startCi(gitea: RealGitea, clone: string, setupCommand: string): ReadonlyMap<string, number> {
  const [seen, passedAt] = [new Set<string>(), new Map<string, number>()];
  const report = (commit: string, state: string) =>
    gitea.call("POST", `/repos/acme/website/statuses/${commit}`, { context: "test", state });
  let isRunning = true;
  async function work(): Promise<void> {
    while (isRunning) {
      await git(clone, "fetch", "-q", "origin", "+refs/pull/*:refs/pull/*");
      const heads = await git(clone, "for-each-ref", "--sort=version:refname", "--format=%(objectname)", "refs/pull");
      await setTimeout(CI_DELAY_MS);
      for (const commit of heads.split("\n").filter((head) => head !== "" && !seen.has(head))) {
        seen.add(commit);
        await report(commit, "pending");
        const [{ hasPassed }] = await Promise.all([testCommit(clone, commit, setupCommand), setTimeout(CI_DELAY_MS)]);
        if (hasPassed) passedAt.set(commit, Date.now());
        await report(commit, hasPassed ? "success" : "failure");
      }
    }
  }
  const ended = work();
  onTestFinished(() => {
    isRunning = false;
    return ended;
  });
  return passedAt;
}
