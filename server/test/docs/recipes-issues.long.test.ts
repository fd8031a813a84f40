import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { RecordedRun } from "../../../generated/gateway/types.ts";
import { testWith } from "../../../scripts/test/needs.ts";
import { startModelEndpoint } from "../../agents/model/testing/model-endpoint.ts";
import { startGitea } from "../../repositories/hosts/gitea/testing/real-gitea.ts";
import { MockGithub } from "../../repositories/hosts/github/testing/mock-github.ts";
import { startGithub } from "../../repositories/hosts/github/testing/mock-github-host.ts";
import { MockThreads } from "../../repositories/hosts/github/testing/mock-github-threads.ts";
import { landingClient, SHOP, TEST_COMMAND } from "../../repositories/landings/testing/test-landings.ts";
import type { TestHost } from "../../repositories/pull-requests/testing/mock-hosts.ts";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { commitFiles, git } from "../fixtures/git-repository.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { Page } from "./page.ts";

const RECIPE = (await Page.read("docs/guides/recipes.md")).section("Land labelled issues");
const SECRET = "choose-a-long-secret";
const PATIENT = { timeout: 60_000, interval: 250 };
const WORK = `echo 'tax() { echo 2; }' > lib/tax.sh; echo '[ "$(tax)" = 2 ]' > tests/tax.sh
  git add -A; git -c user.name=Agent -c user.email=agent@example.com commit -qm 'Add the tax' -m 'Fixes #1'`;

/** Follows the recipe with a model that does `WORK`, and finds nothing in a review. */
async function follow(host: TestHost, SANDBOX: string, recipe = RECIPE) {
  const clone = await temporaryFolder();
  await git(clone, "clone", "-q", host.pushUrl, ".");
  await commitFiles(clone, SHOP);
  await git(clone, "push", "-q");
  const model = await startModelEndpoint("openai", ({ body }) => {
    const messages = JSON.stringify(body.messages);
    if (messages.includes("Review the change below")) return { steps: [{ text: '{ "findings": [] }' }] };
    const call = { call: "call_0", name: "run_command", input: JSON.stringify({ command: WORK }) };
    return { steps: [messages.includes("call_0") ? { text: "Done." } : call] };
  });
  onTestFinished(() => model.close());
  const folder = await temporaryFolder();
  const agents = { assistant: { runtime: "ensemble", api: "openai", url: model.url, model: "m", default: true } };
  await writeFile(join(folder, "agents.json"), JSON.stringify(agents));
  const env = { AGENTS_FILE: join(folder, "agents.json"), INTEGRATION_NETWORKS: "127.0.0.1", SANDBOX };
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env });
  const api = landingClient(gateway);
  await api.call("PUT", "/credentials/host", { value: host.token });
  const { id } = await api.post("/repositories", {
    kind: host.kind,
    location: host.location,
    credential: "host",
    testCommand: TEST_COMMAND,
  });
  const { stdout: url } = await recipe.runShell("curl", gateway.url, { REPOSITORY: id });
  const runs = async () => (await api.call<{ items: RecordedRun[] }>("GET", `/automations/${url.split("/").at(-2)}/runs`)).items;
  /** Expects that one run lands, and returns what the model has got. @param pass reports a successful check of a commit */
  async function lands(pass: (commit: string) => unknown): Promise<string[]> {
    await expect.poll(runs, PATIENT).toMatchObject([{ status: "succeeded" }]);
    const sessionId = (await runs())[0]?.sessionId ?? "";
    await expect.poll(() => api.latest(sessionId), PATIENT).toHaveProperty("pullRequestUrl");
    await git(clone, "fetch", "-q");
    const head = (await git(clone, "for-each-ref", "--format=%(objectname)", "refs/remotes/origin/diminuendo")).trim();
    expect(await git(clone, "log", "-1", head)).toContain("Fixes #1");
    await pass(head);
    const landing = await api.until(sessionId, undefined, PATIENT);
    expect(landing, landing.message).toMatchObject({ state: "landed", reviewer: "assistant" });
    await git(clone, "pull", "-q");
    expect(await git(clone, "log", "--name-only")).toContain("tests/tax.sh");
    expect(await runs()).toHaveLength(1);
    return model.requests.map(({ body }) => JSON.stringify(body.messages));
  }
  return { url, lands };
}

test("labelled issues cannot land without a sandbox", async () => {
  expect((await follow(await startGithub(), "off")).url).toMatch(/INVALID_MESSAGE.*without a sandbox/);
});

testWith("bwrap")("an issue lands only if maintainers have written and labelled it", async () => {
  const host = await startGithub();
  host.repository.rules = { checks: ["test"] };
  const { url, lands } = await follow(host, "required");
  // These threads would hide the pull requests of the host.
  const threads = new MockThreads(await MockGithub.start());
  threads.hook = { url, secret: SECRET };
  const label = (name: string, sender: string, author: string) => {
    const issue = { number: 1, title: "Tax", body: "It is two.", user: { login: author } };
    return threads.send("issues", { action: "labeled", label: { name }, sender: { login: sender }, issue });
  };
  const ignored = [label("bug", "ada", "ada"), label("agent", "visitor", "ada"), label("agent", "ada", "visitor")];
  expect([...(await Promise.all(ignored)), await label("agent", "ada", "ada")]).toEqual([200, 200, 200, 202]);
  const prompts = await lands((commit) => host.repository.checks.report(commit, { context: "test", state: "success" }));
  expect(prompts.at(-1)).toMatch(/Review the change below.*It is two/);
});

testWith("bwrap", "GITEA")("an issue of a real Gitea lands with the text that it had at its label", async () => {
  const gitea = await startGitea(process.env["GITEA"] ?? "");
  const call = (method: string, path: string, body: object, token?: string) =>
    gitea.call(method, `/repos/acme/website/${path}`, body, token);
  const forGithub = /\{.*"labeled".*\n.*/.exec(RECIPE.text)?.[0] ?? "";
  const recipe = RECIPE.with(forGithub, RECIPE.block("text", "label_updated"));
  const [{ url, lands }, ada] = [await follow(gitea, "required", recipe), await gitea.addCollaborator("ada")];
  await call("POST", "hooks", {
    type: "gitea",
    active: true,
    events: ["issues", "issue_label"],
    config: { url, content_type: "json", secret: SECRET },
  });
  for (const name of ["agent", "bug"]) await call("POST", "labels", { name, color: "#ffffff" });
  await call("POST", "issues", { title: "Tax", body: "It is two." }, ada);
  await call("POST", "issues/1/labels", { labels: ["agent"] }, ada);
  await call("PATCH", "issues/1", { body: "It is nine." }, ada);
  await call("POST", "issues/1/labels", { labels: ["bug"] }, ada);
  const prompts = await lands((commit) => call("POST", `statuses/${commit}`, { context: "test", state: "success" }));
  expect(prompts.join()).toContain("It is two.");
  expect(prompts.join()).not.toContain("It is nine.");
});
