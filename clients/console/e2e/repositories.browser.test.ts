import { expect, test, vi } from "vitest";
import { WorkspaceFiller } from "../../../server/repositories/clones/workspace-filler.ts";
import { GITHUB_TOKEN, MockGithub } from "../../../server/repositories/hosts/github/testing/mock-github.ts";
import { createRepository, GitServer, registerRepository } from "../../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { findings, findingsInBothThemes } from "./accessibility.ts";
import { expectNoOverflow, openConsole, PHONE } from "./console-page.ts";

/** A console whose tenant is connected to GitHub. */
async function open() {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website", undefined, { isRenamed: false });
  await github.addRepository("acme", "billing", undefined, { isRenamed: false });
  const gateway = await startTestGateway({ config: { integrationNetworks: ["127.0.0.1"] } });
  const api = async (method: string, path: string, body: object) =>
    expect((await gateway.request(method, `/api/v1${path}`, { body })).ok).toBe(true);
  await api("PUT", "/integrations/github", { token: GITHUB_TOKEN, url: github.apiUrl });
  await api("POST", "/github/repositories/acme/website/issues", { title: "The login fails", body: "Once a day." });
  return { gateway, ...(await openConsole(await useBrowser(), gateway.url)) };
}

test("a person begins a session with an issue of a repository", async () => {
  const { page, complaints } = await open();
  await page.getByLabel("Agent", { exact: true }).selectOption("Echo");
  await page.getByRole("button", { name: "No repository" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Find a repository").fill("WEB");
  await dialog.getByRole("button", { name: "acme/website" }).waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await dialog.getByRole("button", { name: "acme/billing" }).waitFor({ state: "detached" });
  await dialog.getByRole("button", { name: "acme/website" }).click();
  await page.setViewportSize(PHONE);
  await dialog.getByRole("button", { name: "The login fails" }).waitFor();
  await expectNoOverflow(page);
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole("button", { name: "The login fails" }).click();
  await page.getByRole("button", { name: "acme/website" }).waitFor();
  await page.getByRole("textbox").press("Enter");

  await page.getByText(/acme\/website · .*into main/).waitFor();
  await page.getByText("Once a day.").first().waitFor();
  expect(complaints).toEqual([]);
});

test("a project names the agent and the repository of its new tasks", async () => {
  const { gateway, page, complaints } = await open();
  await page.goto(`${gateway.url}/settings/projects`);
  await page.getByRole("button", { name: "Create a project" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("Login");
  await dialog.getByLabel("Agent of new sessions").selectOption("Echo");
  await dialog.getByLabel("Repository of new sessions").fill("acme/billing@main");
  expect(await findings(page)).toEqual([]);
  await dialog.getByRole("button", { name: "Create a project" }).click();
  await page.getByText("Echo · acme/billing@main").waitFor();
  expect(await findingsInBothThemes(page)).toEqual([]);
  await page.setViewportSize(PHONE);
  await expectNoOverflow(page);
  await page.getByRole("button", { name: "New task in Login" }).click();
  await page.locator("span.cut", { hasText: "acme/billing" }).waitFor();
  await page.getByRole("textbox").fill("Hello");
  await page.getByRole("textbox").press("Enter");
  await page.getByText(/acme\/billing · .*hello.*into main/).waitFor();
  const { items } = (await (await gateway.request("GET", "/api/v1/sessions")).json()) as {
    items: { agentType: string; projectId: string }[];
  };
  expect(items).toMatchObject([{ agentType: "echo", projectId: expect.any(String) }]);
  expect(complaints).toEqual([]);
});

test("a wrong URL is explained in the terms of the form, and a failed clone is reported once", async () => {
  const server = await GitServer.start();
  const gateway = await startTestGateway({ config: { integrationNetworks: ["127.0.0.1"] } });
  const { page } = await openConsole(await useBrowser(), gateway.url, { viewport: { ...PHONE, height: 500 } });
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: "Add a repository" }).click();
  await dialog.getByLabel("Location").selectOption("git");
  await dialog.getByLabel("URL").fill("git@127.0.0.1:acme/missing.git");
  await page.keyboard.press("Enter");
  expect(await dialog.getByRole("alert").innerText()).toMatch(/^The URL must /);
  expect((await dialog.getByRole("alert").boundingBox())?.y).toBeLessThan(480);
  await dialog.getByLabel("URL").fill(`${server.url}/acme/missing.git`);
  await page.keyboard.press("Enter");
  await dialog.waitFor({ state: "detached" });
  await page.getByRole("textbox").fill("Hello");
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Run it again" }).waitFor();
  await page.getByText("missing could not be cloned.").waitFor({ state: "attached" });
  expect(await page.locator(".scroller").getByText("The repository cannot be").count()).toBe(1);
});

test("the palette asks for the files of a session only after its clone", async () => {
  const [mayClone, { fill }] = [Promise.withResolvers<void>(), WorkspaceFiller.prototype];
  vi.spyOn(WorkspaceFiller.prototype, "fill").mockImplementation(function (this: WorkspaceFiller, ...args) {
    return mayClone.promise.then(() => fill.apply(this, args));
  });
  const gateway = await startTestGateway();
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: await createRepository() });
  const client = await gateway.connect();
  const id = await client.createSession("echo", { name: "Readme", source: { repositoryId } });
  const { page } = await openConsole(await useBrowser(), "about:blank");
  const sent: string[] = [];
  page.on("websocket", (socket) => socket.on("framesent", ({ payload }) => sent.push(JSON.parse(String(payload)).type)));
  await page.goto(`${gateway.url}/s/${id}`);
  await page.getByRole("link", { name: "Readme" }).first().waitFor();

  await page.keyboard.press("Control+k");
  await page.getByRole("dialog").getByRole("combobox").fill("readme");
  await page.getByRole("option", { name: "Readme", exact: true }).waitFor();
  const beforeClone = [...sent];
  mayClone.resolve();
  await page.getByRole("option", { name: "README.md" }).waitFor();
  expect(beforeClone).not.toContain("list_files");
  expect(sent).toContain("list_files");
});
