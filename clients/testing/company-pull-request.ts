import type { Session } from "#sdk";
import { startGithub } from "../../server/repositories/hosts/github/testing/mock-github-host.ts";
import { registerRepository, runShell, shellAgents } from "../../server/test/fixtures/git-repository.ts";
import { startTestGateway } from "../../server/test/fixtures/test-gateway.ts";

/** Starts a gateway whose session has an open pull request with `login.js` in the company's repository. */
export async function companyPullRequest() {
  const { github, repository, token, location } = await startGithub();
  const gateway = await startTestGateway({ catalogue: shellAgents(), config: { integrationNetworks: ["127.0.0.1"] } });
  const call = async <Body>(method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1${path}`, body && { body })).json()) as Body;
  await call("PUT", "/credentials/host", { value: token });
  const { id: repositoryId } = await registerRepository(gateway, { kind: "github", location, credential: "host" });
  const { id } = await call<Session>("POST", "/sessions", { agentType: "shell", name: "Login", source: { repositoryId } });
  const client = await gateway.connect();
  await client.join(id);
  await runShell(client, id, "echo login > login.js && git add . && git commit -qm Login");
  const { head: commit } = await call<{ head: string }>("GET", `/sessions/${id}/changes`);
  await call("PUT", `/sessions/${id}/pull-request`, { commit, title: "Log in" });
  const poll = () => call("GET", `/sessions/${id}/pull-request`);
  const readSession = () => call<Session>("GET", `/sessions/${id}`);
  return { url: gateway.url, id, github, repository, pull: repository.pull(1), poll, readSession };
}
