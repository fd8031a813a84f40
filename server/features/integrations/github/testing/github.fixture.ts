import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { startTurn } from "../../../../sessions/testing/sessions.fixture.ts";
import type { Fixture, FixtureTenant } from "../../../../test/endpoints/fixture.ts";
import { GITHUB_TOKEN, MockGithub } from "../../../../test/fixtures/mock-github.ts";

const REPOSITORY = { owner: "acme", name: "website" };

async function connection() {
  const github = await MockGithub.start();
  await github.addRepository(REPOSITORY.owner, REPOSITORY.name);
  return { path: { integration: "github" }, body: { token: GITHUB_TOKEN, url: github.apiUrl } };
}

/** A repository with an issue. */
async function repository(tenant: FixtureTenant) {
  const values = await connection();
  await tenant.call("Integrations.write", values);
  // The gateway would delay its next write to GitHub by seconds, so the issue is created without it.
  const issue = { method: "POST", headers: { authorization: `token ${GITHUB_TOKEN}` }, body: JSON.stringify({ title: "Login", body: "" }) };
  await (await fetch(`${values.body.url}/repos/${REPOSITORY.owner}/${REPOSITORY.name}/issues`, issue)).text();
  return { path: { owner: REPOSITORY.owner, repository: REPOSITORY.name, number: "1" } };
}

/** A session with a commit in its clone of the repository. */
export async function checkout(tenant: FixtureTenant) {
  await tenant.call("Integrations.write");
  const { sessionId, workspace, end } = await startTurn(tenant, { repository: REPOSITORY });
  const author = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"];
  await promisify(execFile)("git", [...author, "commit", "--allow-empty", "-m", "Change"], { cwd: workspace });
  await end();
  return { path: { sessionId } };
}

export default {
  config: { integrationNetworks: ["127.0.0.1"] },
  hasGlobalIds: true,
  requests: { "Integrations.write": connection, Integrations: () => ({}), Github: repository },
} satisfies Fixture;
