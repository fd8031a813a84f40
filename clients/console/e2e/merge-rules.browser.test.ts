import { expect, test } from "vitest";
import type { Step } from "../../shared/next-step.ts";
import { useBrowser } from "../../testing/browser.ts";
import { companyPullRequest } from "../../testing/company-pull-request.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole } from "./console-page.ts";

async function begin() {
  const company = await companyPullRequest();
  const opened = await openConsole(await useBrowser(), `${company.url}/s/${company.id}/changes`);
  const { page } = opened;
  const [dialog, card] = [page.getByRole("dialog"), page.locator(".changes .pull-request")];
  const step = (name: Step) => page.locator(`.split-button[data-step="${name}"]`);
  const choose = async (name: string) => {
    await page.getByRole("button", { name: "Other ways" }).click();
    await page.locator(".split-button").getByRole("button", { name, exact: true }).click();
  };
  const take = async (next: Step, name: string) => {
    await step(next).waitFor();
    await choose(name);
  };
  return { ...company, ...opened, dialog, card, step, take, choose };
}

test("a pull request gets past a review, a failed check, a thread and a moved base, and is merged", async () => {
  const { page, complaints, dialog, card, step, take, choose, repository, pull, poll, readSession } = await begin();
  await poll();
  await take("requestReview", "Request a review");
  await dialog.getByLabel("Reviewers").fill("@grace");
  await page.keyboard.press("Enter");
  await card.getByText("A review is requested from grace.").waitFor();

  const run = repository.checks.fail(pull.commit);
  await poll();
  await card.getByText("1 test failed").waitFor();
  await card.getByText("5 cancelled").waitFor();
  await card.getByRole("button", { name: "Run again" }).click();
  await card.getByRole("link", { name: "running" }).waitFor();
  for (const job of run.jobs) job.conclusion = job === run.jobs[0] ? "cancelled" : "success";
  await poll();
  await card.getByRole("link", { name: "1 check cancelled" }).waitFor();
  await take("rerun", "Run checks again");
  await card.getByRole("link", { name: "running" }).waitFor();
  repository.checks.pass(pull.commit);
  await poll();

  const thread = pull.startThread("login.js", "Why?");
  pull.review("APPROVED");
  await poll();
  await take("resolveThreads", "Resolve threads");
  await dialog.getByRole("button", { name: "Reply" }).press("Enter");
  await dialog.getByLabel("Reply").fill("For the form.");
  pull.reply(thread, "Just curious.");
  await poll();
  await dialog.getByText("Just curious.").waitFor();
  await expectGoodPage({ page, complaints });
  await dialog.getByLabel("Reply").press("Control+Enter");
  await dialog.getByRole("paragraph").getByText("For the form.").waitFor();
  await dialog.getByLabel("Reply").waitFor({ state: "detached" });
  await dialog.getByRole("button", { name: "Reply" }).click();
  await dialog.getByLabel("Reply").fill("Done.");
  await dialog.getByRole("button", { name: "Reply and resolve" }).click();
  await dialog.waitFor({ state: "detached" });
  expect(thread).toMatchObject({
    isResolved: true,
    comments: [{}, {}, { body: expect.stringContaining("For the form.") }, { body: expect.stringContaining("Done.") }],
  });

  repository.rules.upToDate = true;
  repository.commit("main");
  await poll();
  await take("update", "Update from main");
  await page.getByRole("dialog", { name: "Update the branch" }).getByRole("radio", { name: "Rebase" }).check();
  await dialog.getByText("the next push replaces the commits").waitFor();
  await dialog.getByRole("radio", { name: "Merge" }).check();
  await dialog.getByRole("button", { name: "Update", exact: true }).click();
  await take("pull_request", "Update pull request");
  await dialog.getByRole("button", { name: "Update pull request" }).click();
  await dialog.waitFor({ state: "detached" });
  pull.settle();
  repository.checks.pass(pull.commit);
  await poll();
  await step("mergePullRequest").waitFor();

  repository.checks.pass(repository.commit((await readSession()).pullRequest?.head ?? ""));
  pull.settle();
  await poll();
  await step("pull").getByText("Update from the pull request").waitFor({ state: "attached" });
  await choose("Merge");
  await dialog.getByText("a commit that the session lacks").waitFor();
  const deletion = Promise.withResolvers<void>();
  await page.route("**/pull-request/branch", (route) => deletion.promise.then(() => route.continue()));
  await dialog.getByLabel("Delete the branch").check();
  await dialog.getByRole("button", { name: "Merge" }).click();
  await card.getByText("Deleting the branch").waitFor();
  expect(await card.getByRole("button", { name: "Delete the branch" }).count()).toBe(0);
  deletion.resolve();
  await expect.poll(readSession).toMatchObject({ archived: true, pullRequest: { state: "merged" } });
  await expect.poll(() => [...repository.branches().keys()]).toEqual(["main"]);
  expect(repository.git("show", "main:login.js")).toBe("login");
  expect(complaints).toEqual([]);
});

test("auto-merge and the merge queue archive nothing, and unreadable checks are reported", async () => {
  const { page, complaints, dialog, card, step, take, choose, github, repository, pull, poll, readSession } = await begin();
  await poll();
  await choose("Merge when ready");
  await dialog.getByRole("button", { name: "Turn on auto-merge" }).click();
  await card.getByText("Auto-merge is on.").waitFor();
  expect(pull.autoMerge).toBe("squash");
  await card.getByRole("button", { name: "Turn off auto-merge" }).click();
  await card.getByText("Auto-merge is on.").waitFor({ state: "detached" });
  expect(pull.autoMerge).toBeNull();

  repository.rules = { queue: true };
  github.forbidden.push("actions/");
  await poll();
  await card.getByRole("link", { name: "Checks unreadable" }).waitFor();
  expect(await step("mergePullRequest").count()).toBe(0);
  github.forbidden.pop();
  await poll();
  const enqueue = async () => {
    await take("mergePullRequest", "Merge");
    await dialog.getByRole("button", { name: "Add to the merge queue" }).click();
    await dialog.waitFor({ state: "detached" });
    await card.getByRole("link", { name: "In the merge queue" }).waitFor();
  };
  await enqueue();
  pull.dequeue();
  await poll();
  await page.locator(".page-header").getByRole("link", { name: "Removed from the queue" }).waitFor();
  await enqueue();
  expect(await readSession()).toMatchObject({ archived: false });
  pull.dequeue("merged");
  await poll();
  await card.getByRole("button", { name: "Delete the branch" }).click();
  await card.locator(".merge-state").waitFor({ state: "detached" });
  expect([...repository.branches().keys()]).toEqual(["main"]);
  expect(complaints).toEqual([]);
});
