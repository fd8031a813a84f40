import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { startTurn } from "../../../../sessions/testing/sessions.fixture.ts";
import { type Fixture, type FixtureTenant, oncePerTest } from "../../../../test/endpoints/fixture.ts";
import { git } from "../../../../test/fixtures/git-repository.ts";
import { GITHUB_TOKEN, MockGithub } from "./mock-github.ts";

const REPOSITORY = { owner: "acme", name: "website" };

async function startGithub() {
  const github = await MockGithub.start();
  const hosted = await github.addRepository(REPOSITORY.owner, REPOSITORY.name);
  return { hosted, values: { path: { integration: "github" }, body: { token: GITHUB_TOKEN, url: github.apiUrl } } };
}

/** Connects a tenant to GitHub, and returns the repository there that its sessions clone. */
export const clonedRepository = oncePerTest(async (tenant) => {
  const { hosted, values } = await startGithub();
  await tenant.call("Integrations.write", values);
  return hosted;
});

/** A repository with an issue, and with the branch that the example of a pull request names. */
async function repository(tenant: FixtureTenant) {
  const { hosted, values } = await startGithub();
  hosted.commit("fix/login-timeout");
  await tenant.call("Integrations.write", values);
  // The gateway would delay its next write to GitHub by seconds, so the issue is created without it.
  const issue = { method: "POST", headers: { authorization: `token ${GITHUB_TOKEN}` }, body: JSON.stringify({ title: "Login", body: "" }) };
  await (await fetch(`${values.body.url}/repos/${REPOSITORY.owner}/${REPOSITORY.name}/issues`, issue)).text();
  return { path: { owner: REPOSITORY.owner, repository: REPOSITORY.name, number: "1" } };
}

/** A session with a commit in its clone of the repository. */
export async function checkout(tenant: FixtureTenant) {
  await clonedRepository(tenant);
  const { sessionId, workspace, end } = await startTurn(tenant, { repository: REPOSITORY });
  const author = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"];
  await promisify(execFile)("git", [...author, "commit", "--allow-empty", "-m", `Change ${sessionId}`], { cwd: workspace });
  await end();
  return { path: { sessionId }, body: { commit: await git(workspace, "rev-parse", "HEAD") } };
}

export default {
  config: { integrationNetworks: ["127.0.0.1"] },
  hasGlobalIds: true,
  requests: { "Integrations.write": async () => (await startGithub()).values, Integrations: () => ({}), Github: repository },
} satisfies Fixture;
