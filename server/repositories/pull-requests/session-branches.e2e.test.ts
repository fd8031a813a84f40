import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import type { Session, SessionPullRequest } from "../../../generated/gateway/types.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "../hosts/github/testing/mock-github.ts";

const run = promisify(execFile);

test("an agent and a pull request push to branches that their session has created, and to no others", async () => {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website");
  const remote = async (...args: string[]) => (await run("git", args, { cwd: github.pathOf("acme", "website") })).stdout.trim();
  await remote("branch", "colleague", "main");
  const first = await remote("rev-parse", "main");
  const agents = new ScriptedAgents();
  const gateway = await startTestGateway({ catalogue: agents.catalogue, config: { integrationNetworks: ["127.0.0.1"] } });
  const post = async <Body>(path: string, body: object, method = "POST") =>
    (await (await gateway.request(method, `/api/v1${path}`, { body })).json()) as Body;
  await gateway.request("PUT", "/api/v1/integrations/github", { body: { token: GITHUB_TOKEN, url: github.apiUrl } });

  const open = async () => {
    const { id, source } = await post<Session>("/sessions", { agentType: "scripted", repository: { owner: "acme", name: "website" } });
    await post(`/sessions/${id}/turns`, { text: "go" });
    (await agents.next()).succeed();
    const options = {
      cwd: agents.context?.workspace,
      env: { ...minimalEnvironment(process.env), ...agents.context?.launchSettings.environment },
    };
    const git = async (...args: string[]) => (await run("git", args, options)).stdout.trim();
    /** Commits, and returns the branch of the pull request. */
    const propose = async () => {
      await git("commit", "--allow-empty", "-m", id);
      const commit = await git("rev-parse", "HEAD");
      const { head } = await post<SessionPullRequest>(`/sessions/${id}/pull-request`, { commit, title: "Review" }, "PUT");
      expect(await remote("rev-parse", `refs/heads/${head}`)).toBe(commit);
      return head;
    };
    return { id, git, propose, own: source?.branch };
  };

  const { id, git, propose, own } = await open();
  await git("checkout", "colleague");
  expect(await propose()).toBe(own);
  const toItself = { commit: await git("rev-parse", "HEAD"), title: "Review", base: own };
  expect(await post(`/sessions/${id}/pull-request`, toItself, "PUT")).toMatchObject({ code: "INVALID_MESSAGE" });

  const named = await open();
  await named.git("checkout", "-b", "new");
  expect([await named.propose(), await named.propose()]).toEqual(["new", "new"]);
  await named.git("push", "origin", "HEAD:pushed");
  await named.git("push", "--force", "origin", "HEAD~:pushed");
  await expect(named.git("push", "--force", "origin", "HEAD:main", ":colleague")).rejects.toThrow("can push only its own branch");
  await remote("symbolic-ref", "HEAD", "refs/heads/pushed");
  await expect(named.git("push", "origin", "HEAD:pushed")).rejects.toThrow("can push only its own branch");
  await remote("symbolic-ref", "HEAD", "refs/heads/main");

  const other = await open();
  await other.git("checkout", "new");
  const before = await remote("rev-parse", "new");
  expect(await other.propose()).toBe(other.own);
  expect(await remote("rev-parse", "main", "colleague", "new")).toBe([first, first, before].join("\n"));
});
