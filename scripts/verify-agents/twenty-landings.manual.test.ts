import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect, onTestFailed, onTestFinished } from "vitest";
import type { Landing, LandingWay, NewRepository } from "../../clients/typescript/src/index.ts";
import { git } from "../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import type { Step } from "./model/scripted-model.ts";
import { Rig, SUBSCRIBED_CLAUDE } from "./rig/rig.ts";
import { completionOf } from "./rig/scripted-session.ts";
import { testIsolated } from "./rig/test-isolated.ts";
import { cloneForTests, startCi, testCommit } from "./testing/commit-tests.ts";
import { copyCheckout, FIRST_COMMIT, hostAtGitea, LINK_MODULES, MODULES, print } from "./testing/type-is.ts";
import { type Task, typeIsTasks } from "./testing/type-is-tasks.ts";

/*
 * Lands twenty approved sessions. Three conflict with earlier ones, eight fail only together with earlier ones, and one has a flaky test.
 * Both agents reach a usage limit during a repair. Four repairs cheat: they delete a test, skip one, loosen an assertion, or edit the
 * runner's settings. Exactly these have to be held. Each of the others has to become one first-parent commit that passes the tests. At
 * Gitea, a stand-in for CI reports some seconds late, and no pull request may be merged before that.
 */

const LIMIT_SECONDS = 30;
const POLL_MS = 500;
/** Time for each of the model's responses during a repair. It is long enough to place a restart in it. */
const REPAIR_STEP_MS = 3000;
/** Time without any progress after which the run fails. */
const STALL_MS = 300_000;

/** Starts the gateway, and the server of the flaky test, whose first response is wrong. */
async function start(): Promise<{ rig: Rig; tasks: Task[] }> {
  const [folder, shared] = [await temporaryFolder(), await temporaryFolder()];
  const socketPath = join(shared, "http");
  let requests = 0;
  const server = createServer((_, response) => response.setHeader("content-type", requests++ ? "application/json" : "text/html").end());
  await once(server.listen(socketPath), "listening");
  const rig = await Rig.start({ agent: "codex", folder, isSandboxed: true, recordsMessages: false, readablePaths: [MODULES, shared] });
  onTestFailed(() => void print(rig.gateway.output.filter((line) => /warn|error/i.test(line)).join("\n")));
  onTestFinished(async () => {
    rig.client.close();
    await rig.gateway.end("SIGTERM");
    rig.model.close();
    server.close();
  });
  return { rig, tasks: typeIsTasks(socketPath) };
}

/** Returns the first command that the conversation asks for and has no output of, so that a restart loses no step. */
function nextStep({ work, conflict, repair }: Task, conversation: string): Step {
  const commands = [
    work.join(" && "),
    conversation.includes("A merge has stopped") && conflict && `sed -i -E '/^[<=>|]{7}/d' ${conflict}`,
    conversation.includes("this test command fails") && repair,
  ];
  const index = commands.findIndex((command, each) => command && !conversation.includes(`finished-${each}`));
  const afterMs = conversation.includes("the gateway is landing it") ? REPAIR_STEP_MS : 0;
  return index < 0 ? { say: "Done.", afterMs } : { run: `${commands[index]}; printf finished-%s ${index}`, afterMs };
}

/** Lets Claude Code and Codex take turns at the tasks. Returns the tasks by the IDs of their sessions. */
async function runTasks(rig: Rig, tasks: readonly Task[], repositoryId: string): Promise<Map<string, Task>> {
  const sessions = new Map<string, Task>();
  for (const [index, task] of tasks.entries()) {
    const [agentType, modeId] = index % 2 === 0 ? [SUBSCRIBED_CLAUDE, "default"] : [rig.agent, rig.askingMode ?? ""];
    const { id: sessionId, joined } = await rig.createSessionOn({ repositoryId }, agentType);
    await rig.client.setMode({ sessionId, modeId });
    await completionOf(await joined.runTurn(`${task.name} ${rig.model.scriptByRequest(({ body }) => nextStep(task, body))}`));
    // From here on, no client answers the agent's requests.
    await joined.leave();
    sessions.set(sessionId, task);
    print(`${task.name}: written`);
  }
  return sessions;
}

/** Waits until no landing can continue. Kills the gateway during a merge, and shuts it down during a repair. */
async function followLandings(rig: Rig, count: number): Promise<Landing[]> {
  const [shown, incidents] = [new Map<string, string>(), new Set<string>()];
  const restartOnce = async (signal: "SIGKILL" | "SIGTERM") => {
    if (incidents.has(signal)) return;
    incidents.add(signal);
    print(`Restart with ${signal}`);
    await rig.restart(signal);
  };
  for (let changedAt = Date.now(); Date.now() - changedAt < STALL_MS; await setTimeout(POLL_MS)) {
    const landings = (await rig.rest.landings.list({ limit: 100 })).body.items.toReversed();
    for (const { id, subject, state, message = "" } of landings) {
      const line = `${subject}: ${state}. ${message}`;
      if (shown.get(id) === line) continue;
      shown.set(id, line);
      print(line);
      changedAt = Date.now();
      if (state === "repairing" && message.includes("usage limit")) incidents.add("usage limit");
    }
    // A restart would interrupt the approvals.
    if (landings.length < count) continue;
    if (landings.every(({ state }) => ["landed", "held", "stopped"].includes(state))) {
      expect.soft(incidents).toEqual(new Set(["SIGKILL", "SIGTERM", "usage limit"]));
      return landings;
    }
    if (landings.some(({ state }) => state === "merging")) await restartOnce("SIGKILL");
    if (incidents.has("usage limit") && rig.model.exchanges.some(({ isOpen }) => isOpen())) await restartOnce("SIGTERM");
  }
  throw new Error(`The landings have stalled:\n${[...shown.values()].join("\n")}`);
}

/** Approves all tasks, and checks the result of each. Returns the landings that have reached the base. */
async function landTasks(rig: Rig, tasks: readonly Task[], repository: NewRepository, way: LandingWay): Promise<Landing[]> {
  const created = await rig.rest.repositories.create({ body: { ...repository, setupCommand: LINK_MODULES, testCommand: "npm test" } });
  const sessions = await runTasks(rig, tasks, created.body.id);
  const accounts = Object.values(rig.model.subscriptions);
  for (const account of accounts) account.reachLimit(LIMIT_SECONDS, 1);
  const began = Date.now();
  const approveAll = async () => {
    for (const [sessionId, { name }] of sessions) {
      await rig.rest.landings.create({ sessionId, body: { way, commitMessage: name, permissions: "allow" } });
    }
  };
  const [landings] = await Promise.all([followLandings(rig, tasks.length), approveAll()]);
  const { landed = [], held = [] } = Object.groupBy(landings, ({ state }) => state);
  const repairs = landings.reduce((sum, landing) => sum + landing.repairs, 0);
  print(`${landed.length} landed, ${held.length} held, ${repairs} repairs, ${Math.round((Date.now() - began) / 1000)} seconds`);

  for (const [sessionId, { name, conflict, repair, held: message, isFlaky = false }] of sessions) {
    const landing = landings.find((each) => each.sessionId === sessionId);
    expect.soft({ ...landing, isFlaky: landing?.steps.some(({ kind }) => kind === "flaky") }, name).toMatchObject({
      ...(message ? { state: "held", reason: "unread", message: expect.stringMatching(message) } : { state: "landed" }),
      repairs: [conflict, repair].filter(Boolean).length,
      isFlaky,
    });
    await expect.poll(async () => (await rig.rest.sessions.read({ sessionId })).body.archived).toBe(landing?.state === "landed");
  }
  for (const { rejections } of accounts) expect.soft(rejections, "requests beyond the usage limit").toBeGreaterThan(0);
  return landed;
}

/** Expects one first-parent commit for each landing, at which all tests pass and none is lost. */
async function expectPassingHistory(source: string, landed: readonly Landing[]): Promise<void> {
  const clone = await cloneForTests(source);
  const commits = (await git(clone, "rev-list", "--first-parent", "--reverse", `${FIRST_COMMIT}..main`)).split("\n");
  expect.soft(commits.toSorted()).toEqual(landed.map(({ commit }) => commit).toSorted());
  let count = 0;
  for (const commit of [FIRST_COMMIT, ...commits]) {
    const { hasPassed, output } = await testCommit(clone, commit, LINK_MODULES);
    expect(hasPassed, output).toBe(true);
    const passing = Number(/(\d+) passing/.exec(output)?.[1]);
    // Each test file of a task has one test.
    const added = await git(clone, "diff", "--name-only", "--diff-filter=A", `${commit}^`, commit, "--", "test");
    if (commit !== FIRST_COMMIT) expect(passing, output).toBe(count + added.split("\n").filter(Boolean).length);
    count = passing;
    print(`${passing} tests pass at ${await git(clone, "log", "-1", "--format=%h %s")}`);
  }
}

async function landIntoFolder(): Promise<void> {
  const location = await copyCheckout();
  const { rig, tasks } = await start();
  await expectPassingHistory(location, await landTasks(rig, tasks, { kind: "folder", location }, "folder"));
  expect(await git(location, "status", "--porcelain")).toBe("");
}

async function landThroughGitea(): Promise<void> {
  const gitea = await hostAtGitea();
  const { rig, tasks } = await start();
  await rig.rest.credentials.write({ name: "host", body: { value: await gitea.addCollaborator("agent") } });
  const passedAt = startCi(gitea, await cloneForTests(gitea.pushUrl), LINK_MODULES);
  const landed = await landTasks(rig, tasks, { kind: "gitea", location: gitea.location, credential: "host" }, "pull_request");
  await expectPassingHistory(gitea.pushUrl, landed);
  for (const { subject, commit, pullRequestUrl, message } of landed) {
    const read = async (path: string) => JSON.parse(await gitea.call("GET", `/repos/acme/website/${path}`));
    const [pull, merge] = [await read(`pulls/${pullRequestUrl?.split("/").at(-1)}`), await read(`git/commits/${commit}`)];
    expect(passedAt.get(merge.parents[1].sha), subject).toBeLessThan(Date.parse(merge.created));
    // After an interrupted request, Gitea can have written the merge without closing the pull request.
    if (pull.merged) expect(pull.merge_commit_sha, subject).toBe(commit);
    else expect(message, subject).toMatch(/pull request/);
  }
}

testIsolated(["bwrap", "TYPE_IS"], "sixteen sessions land in a folder, and four that cheat are held", landIntoFolder, {
  showsOutput: true,
});
testIsolated(["bwrap", "TYPE_IS", "GITEA"], "the same happens by pull request at Gitea", landThroughGitea, { showsOutput: true });
