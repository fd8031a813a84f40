import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import type { SessionPage } from "#sdk";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { SHELL_AGENT } from "../../../server/agents/sandbox/testing/shell-agent-entry.ts";
import { createGates } from "../../../server/repositories/landings/testing/gates.ts";
import { answer } from "../../../server/repositories/landings/testing/reviewed-landings.ts";
import { landingClient, SHOP, TEST_COMMAND } from "../../../server/repositories/landings/testing/test-landings.ts";
import { createRepository, git } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole, PHONE } from "./console-page.ts";

/** The agent proposes `plan.json`, finds nothing in a review, and runs the first line of any other prompt. */
const SCRIPT = `case $PROMPT in
  "Split the job"*) cat plan.json;;
  "Review the change below"*) ${answer()};;
  *) eval "$(printf '%s\\n' "$PROMPT" | head -1)";;
esac`;
const ADD_REFUND = `echo 'refund() { echo 5; }' > lib/refund.sh; echo '[ "$(refund)" = 5 ]' > tests/refund.sh`;

async function startShop(files: Record<string, string>, settings: object) {
  const author = { ...SHELL_AGENT, outlivesGateway: false, env: { SCRIPT, LOADS_SESSION: "1" } };
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const gateway = await startTestGateway({ catalogue: new AgentCatalogue({ author }), config });
  const [api, folder] = [landingClient(gateway), await createRepository({ ...SHOP, ...files })];
  const { id: repositoryId } = await api.post("/repositories", { kind: "folder", location: folder, name: "shop", ...settings });
  const create = async (name: string) => (await api.post("/sessions", { name, agentType: "author", source: { repositoryId } })).id;
  return { ...api, url: gateway.url, folder, repositoryId, create };
}

test("a new task that cannot land keeps its text and leaves no session, and otherwise waits for another one and lands", async () => {
  const { url, folder, repositoryId, call, create } = await startShop({ "package.json": '{"scripts":{"test":"true"}}' }, {});
  const earlier = await create("Store refunds");
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/?repository=${repositoryId}`);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const [field, terms, bar] = [page.getByPlaceholder("Describe a task"), page.locator(".task-landing"), page.locator(".landing-bar")];
  const expectRejection = async (reason: string) => {
    await button("Send").click();
    await page.getByRole("alert").getByText(reason).waitFor();
    expect(await field.inputValue()).toBe(ADD_REFUND);
    expect((await call<SessionPage>("GET", "/sessions?includeArchived=true")).items).toHaveLength(1);
  };
  await field.fill(ADD_REFUND);
  await page.getByRole("button", { name: /^Options/ }).click();
  await button("Land when done").click();
  await terms.getByText("No person will read this work").waitFor();
  await page.locator(".composer input[type=file]").setInputFiles({ name: "a.txt", mimeType: "text/plain", buffer: Buffer.from("A") });
  await expectRejection("takes no attachments");
  await button("Remove a.txt").click();
  await expectRejection("Accept or dismiss the set-up of shop first.");
  await terms.getByRole("button", { name: "Dismiss" }).click();
  await terms.getByRole("button", { name: "Add a test command" }).waitFor();
  await expectRejection("has no test command");
  await call("PATCH", `/repositories/${repositoryId}`, { testCommand: TEST_COMMAND });
  await terms.getByLabel("Way").selectOption("pull_request");
  await expectRejection("shop cannot land this way");
  // Stands for a folder whose remote is at a server.
  await page.route("**/delivery-ways", (route) => route.fulfill({ json: { ways: [], ownLogin: "https://git.example.com/shop" } }), {
    times: 1,
  });
  await expectRejection("Pull requests need your own login");
  await terms.getByLabel("I agree").waitFor();
  await terms.getByLabel("Way").selectOption("folder");
  await terms.getByLabel("After").selectOption(earlier);
  await terms.getByLabel("Reviewer").selectOption("No reviewer");
  await terms.getByLabel("Existing tests that may change").fill("tests/fee.sh");
  await expectGoodPage({ page, complaints });
  await button("Send").click();

  await page.getByRole("region", { name: "Task" }).getByText("Tests that may change: tests/fee.sh").waitFor();
  await bar.getByRole("link", { name: "Store refunds" }).waitFor();
  await expectGoodPage({ page, complaints });
  await call("DELETE", `/sessions/${earlier}`);
  await button("Start without waiting").waitFor();
  await button("Start without waiting").click();
  await bar.getByText("Landed", { exact: true }).waitFor();
  await bar.getByText(/without it\. Unread/).waitFor();
  expect(await git(folder, "show", "main:lib/refund.sh")).toContain("refund()");
});

test("a phone splits a job, approves an edited list, follows it, stops the rest, and keeps the summary until it is dismissed", async () => {
  const gates = await createGates();
  const tasks = [
    { name: "Store refunds", prompt: `${gates.at("work")}; ${ADD_REFUND}`, after: [] },
    { name: "Refund button", prompt: "rm tests/fee.sh; echo Button >> notes.txt", after: ["Store refunds"] },
    { name: "Test a full refund", prompt: "echo true > tests/full.sh", after: ["Refund button"], changesTests: ["tests/refund.sh"] },
  ];
  const { url, create } = await startShop({ "plan.json": JSON.stringify({ name: "Refunds", tasks }) }, { testCommand: TEST_COMMAND });
  const { page, complaints } = await openConsole(await useBrowser(), `${url}/s/${await create("Plan refunds")}`, { viewport: PHONE });
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const [dialog, job] = [page.getByRole("dialog"), page.locator(".landing-job")];
  const expectStates = (...states: string[]) => expect.poll(() => job.locator("li > span").allTextContents()).toEqual(states);
  await button("More actions").click();
  await page.getByText("Split into tasks").click();
  await button("Propose tasks").click();
  await dialog.getByText("May change these tests: tests/refund.sh").waitFor();
  await dialog.getByText("No person will read this work").waitFor();
  await button("Edit as JSON").click();
  await dialog.getByLabel("The list as JSON").fill(JSON.stringify({ name: "Refunds", tasks: tasks.slice(1) }));
  await dialog.getByText("no task has that name").waitFor();
  await dialog.getByLabel("The list as JSON").fill(JSON.stringify({ name: "Refund orders", tasks }));
  await button("Show the list").click();
  await dialog.getByText("Change these terms").click();
  await dialog.getByLabel("Minutes for each turn").fill("30");
  await dialog.getByText("30 minutes for each turn").waitFor();
  await dialog.getByLabel("Reviewer").press("End");
  await dialog.getByText("No person and no agent will read").waitFor();
  await dialog.getByLabel("Reviewer").press("Home");
  await dialog.getByText("It is reviewed by author").waitFor();
  await expectGoodPage({ page, complaints });
  gates.close("work");
  await button("Approve and start 3 tasks").click();

  await job.getByRole("heading", { name: /^Refund orders/ }).waitFor();
  await expectStates("working", "waiting", "waiting");
  expect(await page.locator(".needs-you-cards").count()).toBe(0);
  await gates.reached("work");
  expect(await job.locator("li p").first().textContent()).toBe("");
  gates.open("work");
  await expectStates("landed", "held", "waiting");
  await job.locator("li").last().getByRole("link", { name: "Refund button" }).waitFor();
  expect(await page.locator(".needs-you-cards h3").allTextContents()).toEqual(["Refund button"]);
  await expectGoodPage({ page, complaints });
  await page.getByRole("button", { name: /^Details: / }).click();
  await page.getByRole("link", { name: "Look at it" }).click();
  await button("Approve these changes").waitFor();
  await button("Ask for changes").click();
  await dialog.getByText("Nothing is undone.").waitFor();

  await page.goto(url);
  await button("Stop all").click();
  await dialog.getByRole("button", { name: "Stop all" }).click();
  await expectStates("landed", "stopped", "stopped");
  await page.reload();
  await job.getByText("1 of 3 landed. 2 were stopped.").waitFor();
  await button("Dismiss").click();
  await job.waitFor({ state: "detached" });
  expect(complaints).toEqual([]);
});
