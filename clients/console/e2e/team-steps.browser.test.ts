import { setTimeout as delay } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { RestClient } from "#sdk";
import { startModelEndpoint } from "../../../server/agents/model/testing/model-endpoint.ts";
import { createRepository } from "../../../server/test/fixtures/git-repository.ts";
import { IdentityGateway, Person } from "../../../server/test/fixtures/identity-gateway.ts";
import { expectGoodPage } from "./accessibility.ts";
import { DESK, PHONE } from "./console-page.ts";
import { movedElements } from "./moved-elements.ts";
import { openAs } from "./open-as.ts";

const [AGENT, REPOSITORY, INVITATIONS] = ["Add an agent and its key", "Connect a repository", "Invite your team"];

test("the first owner is led to an agent, a repository and invitations, and each step vanishes when it is done", async () => {
  const endpoint = await startModelEndpoint("openai", () => ({ steps: [{ text: "Done." }] }));
  onTestFinished(endpoint.close);
  const folder = await createRepository({ "README.md": "Shop" });
  const gateway = await IdentityGateway.start({ REPOSITORY_ROOTS: `*=${folder}`, INTEGRATION_NETWORKS: "127.0.0.1" });
  const owner = await gateway.owner();
  const opened = await openAs(owner, "/");
  const { page, complaints } = opened;
  const steps = page.getByRole("region", { name: "Set up for your team" });
  const expectSteps = (...titles: string[]) => expect.poll(() => steps.locator("strong").allTextContents()).toEqual(titles);
  const button = (name: string) => page.getByRole("button", { name, exact: true });
  const goHome = () => page.getByRole("link", { name: "New task" }).click();
  await expectSteps(AGENT, REPOSITORY, INVITATIONS);
  await expectGoodPage(opened);

  // The responses arrive late, in separate frames, and out of order.
  let requests = 0;
  await page.route(/\/api\/v1\/|\.js$/, (route) => delay(400 - (requests++ % 4) * 100).then(() => route.continue()));
  for (const viewport of [PHONE, DESK]) {
    await page.setViewportSize(viewport);
    await page.reload();
    await steps.waitFor();
    await page.getByRole("list", { name: "Tasks to try" }).waitFor();
    expect(await movedElements(page)).toEqual([]);
  }
  await page.unrouteAll({ behavior: "wait" });

  // An agent without its key is not done.
  const rest = new RestClient({ url: gateway.url, token: await owner.token() });
  await rest.agents.write({
    agentType: "keyless",
    body: { title: "Keyless", api: "openai", url: endpoint.url, model: "m", apiKey: "LOST", key: "k" },
  });
  await rest.credentials.delete({ name: "LOST" });
  await page.reload();
  await expectSteps("Finish setting up Keyless", REPOSITORY, INVITATIONS);
  await rest.agents.delete({ agentType: "keyless" });
  await page.reload();

  await steps.getByText(AGENT).click();
  await page.getByRole("link", { name: "Compatible server" }).click();
  await page.getByLabel("URL").fill(endpoint.url);
  await page.getByLabel("API key").fill("sk-of-the-owner");
  await button("Show models").click();
  await page.getByRole("radio", { name: "medium" }).check();
  await button("Test and start").click();
  await expectSteps(REPOSITORY, INVITATIONS);

  await steps.getByText(REPOSITORY).click();
  await page.getByRole("heading", { name: "Repositories" }).first().waitFor();
  await button("Add a repository").click();
  await page.getByRole("textbox", { name: "Folder" }).fill(folder);
  await button("Add").click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await goHome();
  await expectSteps(INVITATIONS);

  await steps.getByText(INVITATIONS).click();
  await button("Invite somebody").click();
  await page.getByLabel("Email address").fill("grace@example.com");
  await button("Create the link").click();
  await button("Done").click();
  await goHome();
  await page.getByRole("list", { name: "Tasks to try" }).waitFor();
  await page.locator(".home .skeleton").first().waitFor({ state: "detached" });
  expect(await steps.count()).toBe(0);
  expect(complaints).toEqual([]);
});

test("a member sees no step, and an owner can dismiss them", async () => {
  const gateway = await IdentityGateway.start();
  const [owner, member] = [await gateway.owner(), new Person(gateway.url)];
  await member.join(await owner.invite("grace@example.com"), "grace@example.com");
  const { page: ofMember } = await openAs(member, "/");
  await ofMember.getByText("To add an agent, ask").waitFor();
  expect(await ofMember.getByText("Set up for your team").count()).toBe(0);

  const { page } = await openAs(owner, "/");
  await expect.poll(() => page.locator(".team-steps strong").allTextContents()).toEqual([AGENT, REPOSITORY]);
  await page.getByRole("button", { name: "Dismiss" }).click();
  await page.reload();
  await page.getByRole("link", { name: "Set up an agent" }).waitFor();
  expect(await page.getByText("Set up for your team").count()).toBe(0);
});
