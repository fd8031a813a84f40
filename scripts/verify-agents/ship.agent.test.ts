import { expect, onTestFinished } from "vitest";
import { CommandProcess } from "../../clients/cli/testing/command-process.ts";
import type { PullRequestFeedback } from "../../clients/typescript/src/index.ts";
import { startGitea } from "../../server/repositories/hosts/gitea/testing/real-gitea.ts";
import { startGithub } from "../../server/repositories/hosts/github/testing/mock-github-host.ts";
import type { TestHost } from "../../server/repositories/pull-requests/testing/mock-hosts.ts";
import { git } from "../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { Rig } from "./rig/rig.ts";
import { wasSent } from "./rig/scripted-session.ts";
import { testIsolated } from "./rig/test-isolated.ts";

/** A host whose `main` needs a passed check and an approval. */
interface ProtectedHost extends TestHost {
  readonly reviewer: string;
  /** Whether it also needs resolved threads. */
  readonly needsResolvedThreads: boolean;
  reportSuccess(commit: string): Promise<unknown>;
  approve(): Promise<unknown>;
}

const QUESTION = "Please greet the whole world.";

async function shipTask(host: ProtectedHost): Promise<void> {
  const rig = await Rig.start({ agent: "claude", folder: await temporaryFolder(), isSandboxed: true, recordsMessages: false });
  const { rest, model, client, gateway } = rig;
  onTestFinished(async () => {
    client.close();
    await gateway.end("SIGTERM");
    model.close();
  });
  await rest.credentials.write({ name: "host", body: { value: host.token } });
  const repository = await rest.repositories.create({ body: { kind: host.kind, location: host.location, credential: "host" } });
  const session = await rig.createSessionOn({ repositoryId: repository.body.id });
  const sessionId = session.id;
  await client.setMode({ sessionId, modeId: rig.askingMode ?? "" });

  const attempt = (name: string, ...args: string[]) =>
    new CommandProcess(["sessions", name, sessionId, ...args, "--url", gateway.url]).result;
  const cli = async (name: string, ...args: string[]) => {
    const { code, output, errors } = await attempt(name, ...args);
    expect(code, errors).toBe(0);
    return args.includes("--json") ? output : output + errors;
  };
  const expectNext = (command: string) => expect.poll(() => cli("ship")).toContain(`The next step is: diminuendo sessions ${command} `);
  const ship = async (...args: string[]) => {
    await cli("ship", "--message", "Greet", ...args);
    const commit = await git(session.workspace, "rev-parse", "HEAD");
    await expect.poll(async () => (await rest.sessionPullRequests.read({ sessionId })).body).toMatchObject({ number: 1, commit });
    return commit;
  };
  const sendFeedback = async (text: string) => {
    await expectNext("feedback");
    expect(wasSent(model, text)).toBe(false);
    const completed = new Promise((resolve) => session.joined.on("turn_complete", resolve));
    await cli("feedback", "--send");
    await completed;
    expect(wasSent(model, text), text).toBe(true);
  };
  const expectBlocked = async (reason: RegExp) => {
    expect(await attempt("merge", "--archive")).toMatchObject({ code: 1, errors: expect.stringMatching(reason) });
    expect((await rest.sessions.read({ sessionId })).body).toMatchObject({ archived: false, pullRequest: { state: "open" } });
  };

  // The script has the steps of three turns: the task, the check and the thread.
  await session.run(["Helo", "Hello", "Hello, world"].flatMap((text) => [{ run: `echo "${text}" > greeting` }, { say: "Written." }]));
  await host.reportFailure(await ship("--title", "Greet", "--body", "Adds a greeting."));
  await sendFeedback("1 test failed");
  await expectBlocked(/check|approval/i);

  await host.reportSuccess(await ship());
  await expectNext("request-review");
  await cli("request-review", host.reviewer);
  await host.comment(1, "greeting", QUESTION);
  await sendFeedback(QUESTION);
  await expectBlocked(/approval|conversation/i);

  await host.reportSuccess(await ship());
  await host.approve();
  if (host.needsResolvedThreads) {
    await expectNext("reply");
    await expectBlocked(/conversation/i);
  }
  const { threads } = JSON.parse(await cli("feedback", "--json")) as PullRequestFeedback;
  const thread = threads.find(({ path }) => path === "greeting");
  await cli("reply", thread?.id ?? "", "--message", "Done", ...(thread?.canResolve ? ["--resolve"] : []));
  await expectNext("merge");
  expect(await cli("merge", "--method", "squash", "--delete-branch", "--archive")).toMatch(/Merged #1 into main.*Archived/);

  const clone = await temporaryFolder();
  await git(clone, "clone", "-q", "--bare", host.pushUrl, ".");
  expect(await git(clone, "show", "main:greeting")).toBe("Hello, world");
  expect([await git(clone, "rev-list", "--count", "main"), await git(clone, "branch")]).toEqual(["2", "* main"]);
  expect((await rest.sessions.read({ sessionId })).body).toMatchObject({ archived: true, pullRequest: { state: "merged" } });
}

testIsolated(["bwrap"], "Claude Code's work is merged after a failed check and a review, in a company's repository at GitHub", async () => {
  const { repository, ...host } = await startGithub();
  await shipTask({
    ...host,
    reviewer: "grace",
    needsResolvedThreads: true,
    reportSuccess: async (commit) => repository.checks.pass(commit),
    approve: async () => repository.pull(1).review("APPROVED"),
  });
  expect(repository.pull(1).threads).toMatchObject([
    { isResolved: true, comments: [{ body: QUESTION }, { body: expect.stringMatching(/^Done/) }] },
  ]);
});

testIsolated(["bwrap", "GITEA"], "so it is at a real Gitea with branch protection", async () => {
  const gitea = await startGitea(process.env["GITEA"] ?? "");
  const post = (path: string, body: object) => gitea.call("POST", `/repos/acme/website${path}`, body);
  await post("/branch_protections", {
    rule_name: "main",
    required_approvals: 1,
    enable_status_check: true,
    status_check_contexts: ["test"],
  });
  await shipTask({
    ...gitea,
    // The owner could bypass the protection.
    token: await gitea.addCollaborator("agent"),
    reviewer: "acme",
    needsResolvedThreads: false,
    reportSuccess: (commit) => post(`/statuses/${commit}`, { context: "test", state: "success" }),
    approve: () => post("/pulls/1/reviews", { event: "APPROVED" }),
  });
});
