import { expect, test } from "vitest";
import { companyPullRequest } from "../../testing/company-pull-request.ts";
import { CommandProcess } from "../testing/command-process.ts";

/** Returns a function that runs a command for a session, expects it to succeed, and returns what it has printed. */
function succeeding(url: string, id: string) {
  return async (name: string, ...args: string[]) => {
    const { code, output, errors } = await new CommandProcess(["sessions", name, id, ...args, "--url", url]).result;
    expect(code, errors).toBe(0);
    return output + errors;
  };
}

test("sessions ship names what a pull request waits for, and the commands that take it to the merge", async () => {
  const { url, id, repository, pull } = await companyPullRequest();
  const run = succeeding(url, id);
  expect(await run("ship")).toMatch(/approval.*sessions request-review.*--auto/s);
  await run("request-review", "grace");
  expect([...pull.requestedReviewers]).toEqual(["grace"]);
  for (const job of repository.checks.fail(pull.commit).jobs) job.conclusion = "cancelled";
  expect(await run("ship")).toContain(`sessions rerun ${id}`);
  expect(await run("rerun")).toContain("pending");
  repository.checks.pass(pull.commit);
  expect(await run("merge", "--auto", "--archive")).toMatch(/not merged yet.*Auto-merge is on.*not archived/);
  await run("merge", "--disable-auto");
  expect(pull.autoMerge).toBeNull();

  const thread = pull.startThread("login.js", "Why?");
  pull.review("APPROVED");
  expect(await run("ship")).toContain(`sessions reply ${id} THREAD --resolve`);
  const [, threadId = ""] = /^(\w+) .*unresolved/m.exec(await run("feedback")) ?? [];
  await run("reply", threadId, "--message", "Done", "--resolve");
  expect(thread).toMatchObject({ isResolved: true, comments: { length: 2 } });
  expect(await run("merge", "--archive")).toMatch(/Merged #1 into main.*sessions delete-branch/s);
  await run("delete-branch");
  expect([...repository.branches().keys()]).toEqual(["main"]);
});

test("sessions ship reports a denied token, a commit that the session lacks, and its merge", async () => {
  const { url, id, github, repository, pull, readSession } = await companyPullRequest();
  const run = async (name: string, ...args: string[]) => {
    const { code, output, errors } = await new CommandProcess(["sessions", name, id, ...args, "--url", url]).result;
    return `${code} ${output}${errors}`;
  };
  repository.rules = {};
  github.forbidden.push("pulls");
  expect(await run("ship")).toMatch(/^1 .*#1 cannot be read/s);
  expect(await run("ship", "--how", "push")).toMatch(/^0 .*has the work.*#1 cannot be read/s);
  github.forbidden.pop();

  const commit = repository.commit((await readSession()).pullRequest?.head ?? "");
  pull.settle();
  const advice = `the session lacks.*--from pushed.*--commit ${commit}.*--replaces ${commit}`;
  expect(await run("ship")).toMatch(new RegExp(`^0 .*${advice}`, "s"));
  expect(await run("merge")).toMatch(new RegExp(`^1 .*${advice}`, "s"));
  expect(await run("merge", "--commit", commit)).toMatch(/^0 .*Merged #1/s);
  expect(await run("ship", "--yes")).toMatch(/^0 .*#1 is merged.*sessions archive/s);
  await run("delete-branch");
  expect(await run("ship", "--yes")).toMatch(/^0 .*#1 is merged.*sessions archive/s);
});

test("a rewind of all commits turns off auto-merge, and the command that ship names removes them from the branch", async () => {
  const { url, id, repository, pull } = await companyPullRequest();
  const run = succeeding(url, id);
  await run("merge", "--auto");
  await run("rewind", "--yes");
  expect(pull.autoMerge).toBeNull();
  const replacing = ["--how", "push", "--replaces", pull.commit];
  expect(await run("ship")).toContain(replacing.join(" "));
  await run("ship", ...replacing);
  expect(repository.branches().get(pull.head)).toBe(repository.branches().get("main"));
});
