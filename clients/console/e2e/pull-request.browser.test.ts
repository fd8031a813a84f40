import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Session } from "#sdk";
import { startGithub } from "../../../server/repositories/hosts/github/testing/mock-github-host.ts";
import { git, registerRepository, runShell, shellAgents } from "../../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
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
  await page.locator(".split-button > button").getByText("Land").waitFor();
  await page.getByRole("button", { name: "Other ways" }).click();
  await page.locator(".split-button").getByRole("button", { name: "Send 1 comment and 1 failed check" }).waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".changes").getByText("1 test failed").waitFor();
  await page.locator(".diff-rows").getByText("Why?").waitFor();

  await runShell(client, id, "echo 2 > login.js && git commit -qa --amend -m Two");
  await page.locator('[data-step="pull_request"]').waitFor();
  await page.getByRole("button", { name: "Other ways" }).click();
  await page.getByRole("button", { name: "Update pull request" }).click();
  await dialog.getByRole("button", { name: "Update pull request" }).click();
  await dialog.getByRole("button", { name: "Replace the branch" }).waitFor();
  expect(await git(host.pushUrl, "show", `${source?.branch}:login.js`)).toBe("login.js");
  await dialog.getByRole("button", { name: "Replace the branch" }).click();
  await dialog.waitFor({ state: "detached" });
  expect(await git(host.pushUrl, "show", `${source?.branch}:login.js`)).toBe("2");

  host.repository.checks.pass(await git(host.pushUrl, "rev-parse", source?.branch ?? ""));
  await call("GET", `/sessions/${id}/pull-request`);
  await page.getByRole("button", { name: "Other ways" }).click();
  await page.getByRole("button", { name: "Send 1 comment" }).waitFor();
  await page.getByRole("button", { name: "Merge", exact: true }).click();
  await dialog.getByRole("button", { name: "Merge" }).click();
  await expect.poll(() => call("GET", `/sessions/${id}`)).toMatchObject({ archived: true, pullRequest: { state: "merged" } });
  expect(complaints).toEqual([expect.stringContaining("409")]);
});

/** Registers a folder whose origin is at GitHub, where the account `work` of `gh` has access. */
async function registerClone(activeAccount: "home" | "work") {
  const host = await startGithub();
  // A token of git does not name the kind of its server, so the gateway also tries Gitea's and GitLab's API.
  onTestFinished(() => expect(host.github.violations.splice(0).filter((text) => !/^GET \/api\/v[14]\//.test(text))).toEqual([]));
  const [folder, programs] = [await temporaryFolder(), await temporaryFolder()];
  const gh = `#!/bin/sh
    case "$2 $6" in
      "token work") echo ${host.token};;
      "token ") echo ${activeAccount === "work" ? host.token : "of-home"};;
      *) printf 'Logged in to host account %s (keyring)\\n- Active account: %s\\n' home true work false;;
    esac`;
  await writeFile(join(programs, "gh"), gh, { mode: 0o755 });
  vi.stubEnv("PATH", `${programs}:${process.env["PATH"]}`);
  await git(folder, "clone", "-q", host.pushUrl, ".");
  await git(folder, "remote", "set-url", "origin", host.location);
  const gateway = await startTestGateway({ catalogue: shellAgents() });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", location: folder });
  return { host, gateway, repositoryId };
}

test("another account of gh is offered after a denial, and used once it is chosen", async () => {
  const { host, gateway, repositoryId } = await registerClone("home");
  await gateway.request("PATCH", `/api/v1/repositories/${repositoryId}`, { body: { ownLogin: host.location.replace(/\.git$/, "") } });
  const created = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "shell", source: { repositoryId } } });
  const { id } = (await created.json()) as Session;
  const client = await gateway.connect();
  await client.join(id);
  await runShell(client, id, "echo login > login.js && git add . && git commit -qm Login");

  const { page } = await openConsole(await useBrowser(), `${gateway.url}/s/${id}/changes`);
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: "Create pull request" }).click();
  await dialog.getByLabel("Title").fill("Log in");
  await dialog.getByRole("button", { name: "Create pull request" }).click();
  const offer = dialog.getByRole("button", { name: "Use the account work" });
  await offer.waitFor();
  expect(host.repository.pulls).toEqual([]);
  await offer.click();
  await dialog.waitFor({ state: "detached" });
  expect(host.repository.pulls).toMatchObject([{ title: "Log in" }]);
});

test("several sessions land by pull request once the person has agreed to the use of their login", async () => {
  const { host, gateway, repositoryId } = await registerClone("work");
  await gateway.request("PATCH", `/api/v1/repositories/${repositoryId}`, { body: { testCommand: "true" } });
  const client = await gateway.connect();
  for (const name of ["login", "logout"]) {
    const created = await gateway.request("POST", "/api/v1/sessions", { body: { agentType: "shell", name, source: { repositoryId } } });
    const { id } = (await created.json()) as Session;
    await client.join(id);
    await runShell(client, id, `echo ${name} > ${name}.js`);
  }
  const { page } = await openConsole(await useBrowser(), gateway.url);
  const dialog = page.getByRole("dialog");
  await page.getByRole("button", { name: "Land several sessions" }).click();
  for (const name of ["login", "logout"]) await dialog.getByRole("checkbox", { name }).check();
  await dialog.getByRole("button", { name: "Agree, approve and land" }).click();
  await expect.poll(() => dialog.allInnerTexts()).toEqual([]);
  await expect.poll(() => host.repository.pulls.length).toBeGreaterThan(0);
});
