import { expect, test } from "vitest";
import type { ChangedFilePage } from "#sdk";
import { AgentCatalogue } from "../../../server/agents/catalogue.ts";
import { startGithub } from "../../../server/repositories/hosts/github/testing/mock-github-host.ts";
import {
  ADD_CALLER,
  landingAgents,
  landingClient,
  RENAME,
  startLanding,
  USE_NEW_NAME,
} from "../../../server/repositories/landings/testing/test-landings.ts";
import { git } from "../../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { expectGoodPage } from "./accessibility.ts";
import { openConsole, PHONE } from "./console-page.ts";
import { nextNotification } from "./next-notification.ts";

test("several sessions land despite a failure, and a held one notifies and continues after a look at its repair", async () => {
  const { gateway, folder, work, post, until } = await startLanding();
  const undone = await work("echo more >> notes.txt");
  await work(RENAME);
  const cheating = await work(`${ADD_CALLER}; echo 'echo invoice tested' >> tests/invoice.sh`, "rm tests/invoice.sh");
  const browser = await useBrowser({ withNotifications: true });
  const { page, complaints } = await openConsole(browser, `${gateway.url}/settings/notifications`, { permissions: ["notifications"] });
  const dialog = page.getByRole("dialog");
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  await page.getByRole("switch", { name: "Notify me when an agent needs me" }).check();
  await page.waitForFunction(() => localStorage.getItem("console.preferences")?.includes('"notifications":true'));
  await page.goto(`${gateway.url}/s/${cheating}/changes`);
  await button("Land").waitFor();
  await button("Run tests").click();
  await button("Pass").click();
  await dialog.getByText("invoice tested").waitFor();

  await page.goto(gateway.url);
  await page.getByRole("button", { name: "Land several sessions" }).click();
  for (const index of [0, 1, 2]) await dialog.getByRole("checkbox").nth(index).check();
  await dialog.getByText("notes.txt", { exact: true }).waitFor();
  await post("/turns", { sessionId: undone, text: "git checkout notes.txt" });
  await page.evaluate(() => Object.defineProperty(document, "hidden", { value: true, configurable: true }));
  await nextNotification(page, () => button("Approve and land").click());
  await page.evaluate(() => Reflect.deleteProperty(document, "hidden"));
  await dialog.getByRole("alert").getByText("since they were reviewed").waitFor();
  await dialog.getByText("0 files").waitFor();
  await page.keyboard.press("Escape");
  await page.getByRole("heading", { name: "1 of 2 landed. 1 is held." }).waitFor();
  await page.getByText("The landing is held.").waitFor();
  expect(await page.locator(`.landings a[href*="${cheating}"]`).count()).toBe(0);
  const [field, lists] = await Promise.all([".task-card", ".landings"].map((part) => page.locator(part).boundingBox()));
  expect(field?.y).toBeLessThan(lists?.y ?? 0);

  await page.getByRole("link", { name: "Look at it" }).click();
  await page.locator(".changes").getByText("deleted file mode").waitFor();
  expect(await page.getByLabel("Which changes").inputValue()).toBe("unread");
  await page.getByLabel("Which changes").selectOption("approval");
  await page.getByRole("heading", { name: "1 changed file" }).waitFor();
  await page.locator(".changes").getByText("echo invoice tested").waitFor();
  await button("Pass (outdated)").waitFor();
  await page.getByText("A prompt ends the landing").waitFor();
  await expectGoodPage({ page, complaints });
  await button("Steps").click();
  await dialog.getByText("not found").first().waitFor();
  await page.keyboard.press("Escape");
  await button("Approve and continue").click();
  await page.locator(".landing-bar").getByText("Landed", { exact: true }).waitFor();
  expect(await git(folder, "rev-parse", "main")).toBe((await until(cheating)).commit);
  await page.goto(gateway.url);
  await page.getByRole("heading", { name: "2 of 2 landed, 1 after repairs." }).waitFor();
  await page.locator(".landings").getByRole("button", { name: "Dismiss" }).click();
  await page.locator(".landings").waitFor({ state: "hidden" });
  expect(complaints).toEqual([expect.stringContaining("409")]);
});

test("a landing opens its pull request after the set-up, keeps its choices after a failure, and is stopped", async () => {
  const host = await startGithub();
  const catalogue = new AgentCatalogue(landingAgents({ outlivesGateway: false }));
  const gateway = await startTestGateway({ catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  const { call, post, work, until } = landingClient(gateway);
  await call("PUT", "/credentials/host", { value: host.token });
  const repository = await post("/repositories", { kind: "github", location: host.location, credential: "host" });
  const id = await work(repository.id, "echo login > login.js");
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const button = (name: string) => page.locator(".page-header").getByRole("button", { name, exact: true }).last();
  await button("Other ways").click();
  await button("Land").click();
  await button("Add a test command").click();
  await page.getByLabel(/^Test command/).fill("true");
  await button("Save").click();
  await page.getByLabel("Land even if no check appears").check();
  await page.getByLabel("Stop before the merge").check();
  await page.getByLabel("Bots").fill("@lint[bot], helper");
  await page.getByLabel("Commit message").fill("Add the login");
  await page.getByLabel("Title").fill("Log in");
  await page.getByLabel("Rounds").fill("99");
  expect(await page.getByLabel("Cost limit").count()).toBe(0);
  await button("Land").click();
  await page.getByRole("dialog").getByRole("alert").waitFor();
  await page.getByLabel("Rounds").fill("2");
  const [request] = await Promise.all([page.waitForRequest("**/landings"), button("Try again").click()]);
  const { to: tree } = await call<{ to: string }>("GET", `/sessions/${id}/changes`);
  const choices = { maxRounds: 2, permissions: "routine", stopBeforeMerge: true, allowNoChecks: true, bots: ["lint[bot]", "helper"] };
  expect(request.postDataJSON()).toMatchObject({ ...choices, tree, commitMessage: "Add the login" });
  await page.locator(".landing-bar").getByText("Landing: checking").waitFor();
  await expect.poll(() => host.repository.pulls).toMatchObject([{ title: "Log in" }]);
  await button("Stop").click();
  expect(await until(id)).toMatchObject({ state: "stopped" });
  await button("Land").waitFor();
});

test("committed work lands with the typed message, and shows its repair", async () => {
  const { gateway, folder, work, post, until } = await startLanding();
  const first = await work(RENAME);
  const id = await work(`${ADD_CALLER}; git add -A; git commit -qm Last`, USE_NEW_NAME);
  await post(`/sessions/${first}/landings`, {});
  await until(first);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}`, { viewport: PHONE });
  const button = (name: string) => page.getByRole("button", { name, exact: true }).last();
  await button("Land").click();
  await page.getByLabel("Commit message").fill("Add invoices");
  await button("Land").click();
  await button("Show the repair").click();
  await page.locator(".changes .hljs-addition").last().waitFor();
  expect(await page.locator(".changes").innerText()).not.toMatch(/No file was changed|A push also/);
  expect(await git(folder, "log", "-1", "--format=%s", "main")).toBe("Add invoices");
  await page.goto(`${gateway.url}/s/${id}`);
  await page.getByText("The gateway merged the work into main").waitFor();
  expect(complaints).toEqual([]);
});

test("the warning of unpushed commits ends with the landing that publishes them", async () => {
  const { gateway, folder, work, call, land, until } = await startLanding();
  const origin = await temporaryFolder();
  await git(origin, "init", "-q", "--bare");
  await git(folder, "remote", "add", "origin", origin);
  await git(folder, "push", "-q", "origin", "main");
  await git(folder, "commit", "-q", "--allow-empty", "-m", "Mine");
  const id = await work(RENAME);
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const warning = page.getByText("A push also publishes 1 commit");
  await warning.waitFor();
  await land(id, { way: "remote", tree: (await call<ChangedFilePage>("GET", `/sessions/${id}/changes`)).to });
  expect(await until(id)).toMatchObject({ state: "landed" });
  await expect.poll(() => warning.count()).toBe(0);
});

test("a hold for a lock file proposes the fix command", async () => {
  const files = { "package.json": "{}\n", "package-lock.json": "{}\n" };
  const { gateway, repositoryId, call, work, land, until } = await startLanding(files, { testCommand: "true" });
  const [first, second] = [await work("echo a > package-lock.json"), await work("echo b > package-lock.json")];
  await land(first);
  await until(first);
  await land(second, { maxRounds: 0 });
  await until(second);
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${second}`);
  await page.locator(".landing-bar").getByText("npm install --package-lock-only").waitFor();
  await expectGoodPage({ page, complaints });
  await page.getByRole("button", { name: "Use this fix command" }).click();
  await page.getByText("The fix command is saved.").waitFor();
  expect(await call("GET", `/repositories/${repositoryId}`)).toMatchObject({ fixCommand: "npm install --package-lock-only" });
});
