import { execFileSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { type Reply, startModelEndpoint } from "../../agents/model/testing/model-endpoint.ts";
import { PATIENT, withGithub } from "../../features/automations/posts/testing/posting-gateway.ts";
import { GITHUB_TOKEN } from "../../repositories/hosts/github/testing/mock-github.ts";
import { GatewayProcess } from "../fixtures/gateway-process.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/recipes.md");

/** Starts a gateway whose default agent is a model, and follows a recipe. @param reply `outputs` are those of the tools so far */
async function follow(heading: string, reply: (prompt: string, outputs: readonly string[]) => Reply, SANDBOX = "off") {
  const model = await startModelEndpoint("openai", ({ body }) => {
    const messages = body.messages as { role: string; content: unknown }[];
    const of = (role: string) => messages.filter((message) => message.role === role).map(({ content }) => JSON.stringify(content));
    return reply(of("user").join("\n"), of("tool"));
  });
  onTestFinished(() => model.close());
  const folder = await temporaryFolder();
  const agents = { assistant: { runtime: "ensemble", api: "openai", url: model.url, model: "m", default: true } };
  await writeFile(join(folder, "agents.json"), JSON.stringify(agents));
  const env = { AGENTS_FILE: join(folder, "agents.json"), INTEGRATION_NETWORKS: "127.0.0.1", SANDBOX };
  const gateway = await GatewayProcess.start({ dataDir: join(folder, "data"), env });
  const connected = await withGithub(gateway);
  await connected.github.addRepository("acme", "website", undefined, { isRenamed: false });
  const repository = {
    kind: "github",
    location: `${connected.github.url}/acme/website`,
    testCommand: "for file in *.test.sh; do test ! -e $file || sh $file; done",
  };
  const { id: REPOSITORY } = await connected.api<{ id: string }>("POST", "/repositories", repository);
  const recipe = PAGE.section(heading);
  const { stdout, stderr, code } = await recipe.runShell("curl", gateway.url, { REPOSITORY });
  expect([stdout, stderr, code]).toEqual([expect.stringMatching(/^http\S+$/), "", 0]);
  connected.threads.hook = { url: stdout, secret: /"webhookSecret": "([^"]+)"/.exec(recipe.text)?.[1] ?? "" };
  return { ...connected, gateway, model, id: /\/hooks\/([^/]+)\//.exec(stdout)?.[1] ?? "" };
}

const call = (name: string, input: object, index: number): Reply => ({
  steps: [{ text: "Let me look." }, { call: `call_${index}`, name, input: JSON.stringify(input) }],
});

test("the triage gets 20 issues within a second and is killed, and each issue gets exactly one comment", async () => {
  const { gateway, threads, model, id, runsOf } = await follow("Triage new issues", (prompt, outputs) => {
    if (outputs.length === 0) return call("list_files", {}, 0);
    // The agent also asks for something that nobody is there to permit.
    if (outputs.length === 1) return call("run_command", { command: "env" }, 1);
    const number = Number(/Problem (\d+)/.exec(prompt)?.[1]);
    return { steps: [{ text: `Thanks for problem ${number}.\n\nLabels: ${number % 10 === 0 ? "bug" : "none"}` }] };
  });
  const numbers = Array.from({ length: 20 }, (_, index) => index + 1);
  const open = (some: number[]) => some.map((number) => threads.openIssue(number, `Problem ${number}`));
  // The first kill is in the middle of the burst, so that some deliveries fail. The test does not repeat them.
  await Promise.all(open(numbers.slice(0, 15)));
  const underWay = open(numbers.slice(15, 18));
  await gateway.kill();
  expect((await Promise.all([...underWay, ...open(numbers.slice(18))])).slice(-2)).toEqual([502, 502]);
  // The second one is after GitHub has stored a comment, and before it answers.
  const killed = Promise.withResolvers<void>();
  threads.faults.push(
    (accept) => accept(),
    async (accept) => {
      accept();
      await gateway.kill();
      killed.resolve();
      return null;
    },
  );
  await gateway.restart();
  await killed.promise;
  await gateway.restart();

  const statuses = async () => (await runsOf(id)).map(({ status, github }) => `${status} ${github?.status}`);
  await expect.poll(statuses, { timeout: 200_000, interval: 250 }).toEqual(numbers.map(() => "succeeded posted"));
  const found = numbers.map((number) => {
    const { comments = [], labels = [] } = threads.threads.get(number) ?? {};
    return [comments.map(({ body }) => body.split("-->\n\n")[1]), [...labels]];
  });
  expect(found).toEqual(numbers.map((number) => [[`Thanks for problem ${number}.`], number % 10 === 0 ? ["bug"] : []]));
  expect(JSON.stringify(model.requests)).not.toContain(GITHUB_TOKEN);
});

testWith("bwrap")("a pull request gets a review whose tests have no access to the remote, and a draft none", async () => {
  const { github, threads, id, outcome, runsOf } = await follow(
    "Review pull requests",
    (prompt, [output]) => {
      const command = "echo 'git ls-remote >/dev/null 2>&1 || echo No remote; grep Hello greeting' > a.test.sh";
      const findings = [{ path: "greeting", severity: "low", claim: `${/\+Helo/.exec(prompt)} is misspelled.`, testPath: "a.test.sh" }];
      return output === undefined ? call("run_command", { command }, 0) : { steps: [{ text: JSON.stringify({ findings }) }] };
    },
    "required",
  );
  const script = `tree=$( (git ls-tree main; printf '100644 blob %s\\tgreeting\\n' $(echo Helo | git hash-object -w --stdin)) | git mktree)
    commit=$(git -c user.name=Ada -c user.email=ada@example.com commit-tree -p main -m Greet $tree)
    git update-ref refs/pull/7/head $commit; printf $commit`;
  const commit = execFileSync("sh", ["-ec", script], { cwd: github.pathOf("acme", "website"), encoding: "utf8" });
  await threads.openPullRequest(6, commit, true);
  await threads.openPullRequest(7, commit);
  await outcome(id, { status: "posted", url: expect.stringContaining("/pull/7#pullrequestreview-") });
  const review = {
    event: "COMMENT",
    commit_id: commit,
    body: expect.stringMatching(/greeting \(low, reproduced.*\+Helo is misspelled.*```\nNo remote\n```$/s),
  };
  expect(threads.threads.get(7)).toMatchObject({ reviews: [review], comments: [] });
  await expect.poll(() => runsOf(id), PATIENT).toHaveLength(1);
});
