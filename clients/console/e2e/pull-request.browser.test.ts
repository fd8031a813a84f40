import { expect, test } from "vitest";
import type { Session } from "#sdk";
import { git, registerRepository, runShell, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { startGithub } from "../../../server/test/fixtures/mock-github-host.ts";
import { startTestGateway } from "../../../server/test/fixtures/test-gateway.ts";
import { useBrowser } from "../../testing/browser.ts";
import { openConsole } from "./console-page.ts";

test("a pull request is created from the review, shows its feedback, is replaced only after a warning, and is merged", async () => {
  const host = await startGithub();
  host.repository.rules = {};
  const gateway = await startTestGateway({ catalogue: shellAgents(), config: { integrationNetworks: ["127.0.0.1"] } });
  const call = async <Body>(method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1${path}`, body && { body })).json()) as Body;
  await call("PUT", "/credentials/host", { value: host.token });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "github", location: host.location, credential: "host" });
  const { id, source } = await call<Session>("POST", "/sessions", { agentType: "shell", name: "Login", source: { repositoryId } });
  const client = await gateway.connect();
  await client.join(id);
  await runShell(client, id, "echo login.js > login.js");
  const { page, complaints } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: "Create pull request" }).click();
  await dialog.getByLabel("Title").fill("Log in");
  await page.reload();
  await page.getByRole("button", { name: "Create pull request" }).click();
  await dialog.getByLabel("Commit message").fill("One");
  await dialog.getByRole("button", { name: "Create pull request" }).click();
  await dialog.waitFor({ state: "detached" });
  expect(await call("GET", `/sessions/${id}/pull-request`)).toMatchObject({ title: "Log in" });

  await host.reportFailure(await git(host.pushUrl, "rev-parse", source?.branch ?? ""));
  await host.comment(1, "login.js", "Why?");
  await call("GET", `/sessions/${id}/pull-request`);
  await page.locator(".page-header").getByRole("link", { name: "#1 · 1 check failed" }).waitFor();
  await page.locator(".split-button").getByRole("button", { name: "Send 1 comment and 1 failed check" }).waitFor();
  await page.locator(".changes").getByText("1 test failed").waitFor();
  await page.locator(".diff-rows").getByText("Why?").waitFor();

  await runShell(client, id, "echo 2 > login.js && git commit -qa --amend -m Two");
  await page.getByRole("button", { name: "Update pull request" }).click();
  await dialog.getByRole("button", { name: "Update pull request" }).click();
  await dialog.getByRole("button", { name: "Replace the branch" }).waitFor();
  expect(await git(host.pushUrl, "show", `${source?.branch}:login.js`)).toBe("login.js");
  await dialog.getByRole("button", { name: "Replace the branch" }).click();
  await dialog.waitFor({ state: "detached" });
  expect(await git(host.pushUrl, "show", `${source?.branch}:login.js`)).toBe("2");

  host.repository.checks.pass(await git(host.pushUrl, "rev-parse", source?.branch ?? ""));
  await call("GET", `/sessions/${id}/pull-request`);
  await page.getByRole("button", { name: "Send 1 comment" }).waitFor();
  await page.getByRole("button", { name: "Other ways" }).click();
  await page.getByRole("button", { name: "Merge", exact: true }).click();
  await dialog.getByRole("button", { name: "Merge" }).click();
  await expect.poll(() => call("GET", `/sessions/${id}`)).toMatchObject({ archived: true, pullRequest: { state: "merged" } });
  expect(complaints).toEqual([expect.stringContaining("409")]);
});
