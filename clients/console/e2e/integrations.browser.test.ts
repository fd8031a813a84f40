import { expect, test } from "vitest";
import { MockSlack } from "../../../server/features/integrations/slack/testing/mock-slack.ts";
import { MockGithub } from "../../../server/repositories/hosts/github/testing/mock-github.ts";
import { GITHUB_APP, MockGithubApp } from "../../../server/repositories/hosts/github/testing/mock-github-app.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

test("an owner connects Slack, sees the account, and disconnects it", async () => {
  const slack = await MockSlack.start();
  const gateway = await startTestGateway({ config: { integrationNetworks: ["127.0.0.1"] } });
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/settings/integrations`);
  await page.getByRole("button", { name: "Connect Slack" }).click();
  const dialog = page.getByRole("dialog", { name: "Connect Slack" });
  await dialog.getByLabel("App-level token").fill("xapp-1");
  await dialog.getByLabel("Bot token").fill("wrong");
  await dialog.locator("select[name=agentType]").selectOption("Echo");
  await dialog.getByText("More settings").click();
  await dialog.getByLabel("URL of the API").fill(slack.url);
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await dialog.getByRole("button", { name: "Connect" }).click();
  await dialog.getByText("must be the bot token of a Slack app").waitFor();
  await dialog.getByLabel("Bot token").fill("xoxb-1");
  await dialog.getByRole("button", { name: "Connect" }).click();
  await page.getByText("Connected as diminuendo in Acme (T1)").waitFor();
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);

  // Settings that somebody has made elsewhere stay when the dialog saves.
  const project = await gateway.request("POST", "/api/v1/projects", { body: { name: "Support" } });
  const { id: projectId } = (await project.json()) as { id: string };
  const settings = { url: slack.url, agentType: "echo", projectId, strangers: "dev-user-001", pullRequests: true };
  expect((await gateway.request("PUT", "/api/v1/integrations/slack", { body: settings })).status).toBe(200);
  await page.reload();
  await page.getByRole("button", { name: "Actions for Slack" }).click();
  await page.getByRole("button", { name: "Change" }).click();
  await dialog.getByRole("button", { name: "Save" }).click();
  await dialog.waitFor({ state: "detached" });
  const saved = await gateway.request("GET", "/api/v1/integrations/slack");
  expect(await saved.json()).toMatchObject(settings);

  await page.getByRole("button", { name: "Actions for Slack" }).click();
  await page.getByRole("button", { name: "Disconnect" }).click();
  await page.getByRole("dialog").getByRole("button", { name: "Disconnect" }).click();
  await page.getByRole("button", { name: "Connect Slack" }).waitFor();
  // The browser reports the rejection of the wrong token.
  expect(complaints).toHaveLength(1);
});

test("an owner connects a GitHub App with a pasted key, which stays when the dialog saves again", async () => {
  const github = await MockGithub.start();
  new MockGithubApp(github);
  const gateway = await startTestGateway({ config: { integrationNetworks: ["127.0.0.1"] } });
  const { page } = await openConsole(await useBrowser(), `${gateway.url}/settings/integrations`);
  await page.getByRole("button", { name: "Connect GitHub" }).click();
  const dialog = page.getByRole("dialog", { name: "Connect GitHub" });
  await dialog.getByLabel("Connect with").selectOption("A GitHub App");
  await dialog.getByLabel("App ID or client ID").fill(GITHUB_APP.appId);
  await dialog.getByLabel("Private key").fill(GITHUB_APP.privateKey);
  await dialog.getByLabel("URL of the API").fill(github.apiUrl);
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole("button", { name: "Connect" }).click();
  await page.getByText("Connected as acme-agents[bot]").waitFor();
  await page.getByRole("button", { name: "Actions for GitHub" }).click();
  await page.getByRole("button", { name: "Change" }).click();
  await dialog.getByRole("button", { name: "Save" }).click();
  await dialog.waitFor({ state: "detached" });
});
