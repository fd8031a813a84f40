import { globSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import type { InboxPage, RecordedRun } from "../../../generated/gateway/types.ts";
import { AgentCatalogue } from "../../agents/catalogue.ts";
import { startEndpoint } from "../../agents/model/testing/start-endpoint.ts";
import { withGithub } from "../../features/automations/posts/testing/posting-gateway.ts";
import { commitFiles, GitServer, git } from "../fixtures/git-repository.ts";
import { startMailServer } from "../fixtures/mail-server.ts";
import { temporaryFolder } from "../fixtures/temporary-folder.ts";
import { startTestGateway, type TestGatewayOptions } from "../fixtures/test-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/guides/recipes.md");
const COMMIT = "git -c user.name=Agent -c user.email=agent@example.com commit -q --allow-empty";

/**
 * Follows a recipe with a git server, and a model agent that asks before each command. Its model runs one command for each prompt, and
 * answers with the output.
 */
async function follow(heading: string, commandFor: (prompt: string) => string, config: TestGatewayOptions["config"] = {}) {
  const server = await GitServer.start();
  const location = await server.add("acme/website");
  const model = await startEndpoint("openai", ({ body }, index) => {
    const { role, content } = body.messages.at(-1);
    const text = typeof content === "string" ? content : JSON.stringify(content);
    if (role === "tool" || body.tools === undefined) return { steps: [{ text }] };
    const command = commandFor(text).replace("$URL", /http:\S+\.git/.exec(text)?.[0] ?? "");
    return { steps: [{ call: `call${index}`, name: "run_command", input: JSON.stringify({ command }) }] };
  });
  const catalogue = new AgentCatalogue({ assistant: { runtime: "ensemble", api: "openai", url: model.url, model: "m", default: true } });
  const gateway = await startTestGateway({ catalogue, config: { integrationNetworks: ["127.0.0.1"], ...config } });
  const github = PAGE.section(heading).text.includes("$api/projects") ? (await withGithub(gateway)).github : null;
  await github?.addRepository("acme", "website", undefined, { isRenamed: false });
  const { stdout, stderr, code } = await PAGE.with("https://github.com/acme/website", location)
    .section(heading)
    .runShell("curl", gateway.url);
  expect([stderr, code], stdout).toEqual(["", 0]);
  const id = /"id":"([^"]+)","name"/.exec(stdout)?.[1];
  const call = async <Body>(method: string, path: string, body?: object) =>
    (await (await gateway.request(method, `/api/v1/${path}`, body && { body })).json()) as Body;
  const until = async (runId: string, status: string) => {
    const read = () => call<RecordedRun>("GET", `automation-runs/${runId}`);
    await expect.poll(read).toMatchObject({ status });
    return read();
  };
  return {
    call,
    until,
    location,
    run: async (status = "succeeded") => until((await call<RecordedRun>("POST", `automations/${id}/run`)).id, status),
    inbox: async () => (await call<InboxPage>("GET", "inbox")).items,
    branches: () =>
      git(github?.pathOf("acme", "website") ?? server.pathOf("acme/website"), "for-each-ref", "--format=%(refname:short) %(subject)"),
  };
}

test("a test follows each recipe", async () => {
  const files = globSync(`${import.meta.dirname}/recipes*test.ts`);
  const tests = (await Promise.all(files.map((file) => readFile(file, "utf8")))).join("\n").replaceAll(/\(\s+/g, "(");
  const headings = PAGE.text.match(/(?<=^## ).+/gm) ?? [];
  expect(headings).not.toEqual([]);
  expect(headings.filter((heading) => !tests.includes(`("${heading}"`))).toEqual([]);
});

test("the nightly review clones, pulls in the next night, reports, and cannot push", async () => {
  const review = `(git clone -q $URL 2>/dev/null || git -C website pull -q --no-rebase); cd website; git log -1 --format=%s; git push origin HEAD:mine`;
  const { run, inbox, branches, location, call } = await follow("Review a repository every night", () => review);
  const first = await run();
  expect(first.answer).toMatch(/First commit.*this-session-is-read-only/s);
  await expect.poll(inbox).toMatchObject([{ title: "Nightly review", kind: "report" }]);
  expect(JSON.stringify(await call("GET", `sessions/${first.sessionId}/events`))).toContain('"permission_requested"');

  const colleague = await temporaryFolder();
  await git(colleague, "clone", "-q", location, ".");
  await commitFiles(colleague, { "index.html": "Hello" }, "Greet");
  await git(colleague, "push", "-q");
  expect(await run()).toMatchObject({ sessionId: first.sessionId, answer: expect.stringContaining("Greet") });
  expect((await branches()).trim()).toBe("main Greet");
});

test("the summary of the commits arrives by email", async () => {
  const mails = await startMailServer();
  mails.accept();
  const config = { publicUrl: "https://gateway.example", email: { smtpUrl: mails.url, from: "gateway@example.com" } };
  const { run } = await follow("Get a summary by mail every morning", () => "git clone -q $URL; git -C website log --format=%s", config);
  await run();
  await expect.poll(() => mails.messages).toEqual([expect.stringMatching(/Morning summary.*First commit/s)]);
});

test("the workflow plans in a clone, waits for a decision, and succeeds only if its push arrives", async () => {
  const commandFor = (prompt: string) =>
    prompt.includes("is approved") ? `git switch -qc simpler; ${COMMIT} -m Simplify$$; git push -q origin simpler` : "echo Remove $(ls)";
  const { run, until, call, inbox, branches } = await follow("Plan, decide, do", commandFor);
  const { id, steps } = await run("waiting");
  expect(steps?.[1]?.question).toContain("Remove README.md");
  await expect.poll(inbox).toMatchObject([{ kind: "approval", title: "Pay off technical debt" }]);
  await call("POST", `automation-runs/${id}/steps/decide/decide`, { approved: true });
  await until(id, "succeeded");
  expect(await branches()).toContain("simpler Simplify");

  // The next run chooses the same name, which git rejects by itself.
  const next = await run("waiting");
  await call("POST", `automation-runs/${next.id}/steps/decide/decide`, { approved: true });
  expect((await until(next.id, "failed")).error?.message).toMatch(/^Step work: A push of the agent has failed\. Git did not send/);
});
