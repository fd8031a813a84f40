import { execFile } from "node:child_process";
import { mkdir, readdir, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect, test } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { minimalEnvironment } from "../../agents/process/process-environment.ts";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { GITHUB_TOKEN, MockGithub } from "../hosts/github/testing/mock-github.ts";

async function git(cwd: string, ...args: string[]): Promise<string> {
  const author = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"];
  return (await promisify(execFile)("git", [...author, ...args], { cwd, env: minimalEnvironment(process.env) })).stdout.trim();
}

test("git clones and pushes in a sandbox, where links below .git/objects do not reach the objects of another workspace", async () => {
  const github = await MockGithub.start();
  await github.addRepository("acme", "website");
  const remote = github.pathOf("acme", "website");
  const agents = new ScriptedAgents();
  const env = { SANDBOX: "required", SANDBOX_HOSTS: "none" };
  const gateway = await startTestGateway({ catalogue: agents.catalogue, env, config: { integrationNetworks: ["127.0.0.1"] } });
  const post = (path: string, body: object) => gateway.request("POST", `/api/v1${path}`, { body });
  await gateway.request("PUT", "/api/v1/integrations/github", { body: { token: GITHUB_TOKEN, url: github.apiUrl } });
  const created = await post("/sessions", { agentType: "scripted", repository: { owner: "acme", name: "website" } });
  const { id, source } = (await created.json()) as Session;
  await post(`/sessions/${id}/turns`, { text: "go" });
  (await agents.next()).succeed();
  const workspace = agents.context?.workspace ?? "";
  expect(await readdir(workspace)).toEqual([".git", "README.md"]);

  await git(workspace, "commit", "--allow-empty", "-m", "Change");
  const propose = (commit: string) => gateway.request("PUT", `/api/v1/sessions/${id}/pull-request`, { body: { commit, title: "Review" } });
  expect((await propose(await git(workspace, "rev-parse", "HEAD"))).status).toBe(200);
  expect(await git(remote, "rev-parse", source?.branch ?? "")).toBe(await git(workspace, "rev-parse", "HEAD"));

  const other = join(workspace, "..", "..", "other", "workspace");
  await mkdir(other, { recursive: true });
  await git(other, "init");
  await writeFile(join(other, "secret"), "secret");
  await git(other, "add", "secret");
  await git(other, "commit", "-m", "Secret");
  await git(other, "gc", "--quiet");
  const foreign = await git(other, "rev-parse", "HEAD");
  const pack = join(".git", "objects", "pack");
  for (const name of await readdir(join(other, pack))) await symlink(join(other, pack, name), join(workspace, pack, name));
  await git(workspace, "checkout", "-b", "leak", foreign);
  const response = await propose(foreign);
  expect(await response.json()).toMatchObject({ code: "INVALID_STATE", detail: expect.not.stringContaining(dirname(workspace)) });
  await expect(git(remote, "cat-file", "-e", foreign)).rejects.toThrow();
  expect((await readdir(dirname(workspace))).filter((name) => name.startsWith("git-"))).toEqual([]);
});
