import { execFileSync } from "node:child_process";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { expect, onTestFailed, onTestFinished } from "vitest";
import { CommandProcess } from "../../clients/cli/testing/command-process.ts";
import type { Landing, NewRepository } from "../../clients/typescript/src/index.ts";
import { git } from "../../server/test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { REALISTIC } from "./model/pace.ts";
import type { Step } from "./model/scripted-model.ts";
import { Rig, SECOND_AGENT } from "./rig/rig.ts";
import { testIsolated } from "./rig/test-isolated.ts";
import { cloneForTests, startCi, testCommit } from "./testing/commit-tests.ts";
import { copyCheckout, FIRST_COMMIT, hostAtGitea, LINK_MODULES, MODULES, print } from "./testing/type-is.ts";
import { DEPENDENCY, honestTasks, type JobTask, PLANTED_TASKS } from "./testing/type-is-job.ts";

/*
 * Runs a job after one approval in `diminuendo split`. Claude Code and Codex take turns at its tasks. Twelve have to land. In the folder, five
 * planted ones have to be held, and their successors have to wait without a request to the model. Each task begins by running the tests,
 * whose output shows whether it has the code and the dependency of its predecessors.
 */

/** It also installs the tarballs that `package.json` names. */
const SETUP_COMMAND = `${LINK_MODULES} && grep -o '/.*[.]tgz' package.json | xargs -r -n 1 tar -C node_modules -xzf`;
const TEST_COMMAND = "npm test";
/** Each response of the model costs about one credit. */
const PRICING = { reserve: "1", inputTokens: "1", outputTokens: "1" };
const MAX_COST = "16";
const MAX_WORKING = 3;
const MAX_PLANNED = 20;
const POLL_MS = 500;
/** Time without any progress after which the run fails. */
const STALL_MS = 120_000;
/** Time for which the finished job is watched for requests. */
const QUIET_MS = 10_000;

/** A task, and the requests for it that the model has received. */
interface Scripted extends JobTask {
  readonly prompt: string;
  readonly requests: { readonly at: number; readonly body: string }[];
}

/** Returns the path of a new tarball of `DEPENDENCY`. */
async function packDependency(folder: string): Promise<string> {
  await mkdir(join(folder, DEPENDENCY.name));
  await writeFile(join(folder, DEPENDENCY.name, "index.js"), DEPENDENCY.source);
  execFileSync("tar", ["-czf", "dependency.tgz", DEPENDENCY.name], { cwd: folder });
  return join(folder, "dependency.tgz");
}

function script({ model, gateway }: Rig, task: JobTask): Scripted {
  const requests: Scripted["requests"] = [];
  const remaining = new Map<string, Step[]>();
  const scripts = { ...task, work: (workspace: string) => [{ run: TEST_COMMAND }, ...task.work(workspace)] };
  const marker = model.scriptByRequest(({ body }) => {
    requests.push({ at: Date.now(), body });
    const part = body.includes("Review the change below") ? "review" : body.includes("the gateway is landing it") ? "repair" : "work";
    const [workspace = ""] = new RegExp(`${gateway.dataDir}/sessions/[\\w-]+/workspace`).exec(body) ?? [];
    if (!remaining.has(part)) remaining.set(part, scripts[part]?.(workspace) ?? []);
    return remaining.get(part)?.shift() ?? { say: part === "review" ? '{"findings":[]}' : "Done." };
  });
  return { ...task, prompt: `${task.name}. ${marker}`, requests };
}

/** Runs a command of the client, and prints its output. Returns the standard output. */
async function cli({ gateway }: Rig, ...args: string[]): Promise<string> {
  const { code, output, errors } = await new CommandProcess([...args, "--url", gateway.url]).result;
  print(`diminuendo ${args[0]} has exited with ${code}:\n${errors}${output}`);
  return output;
}

/** Waits until no landing can continue. Returns the landings. */
async function follow(rig: Rig, count: number): Promise<Landing[]> {
  const shown = new Map<string, string>();
  let mostWorking = 0;
  for (let changedAt = Date.now(); Date.now() - changedAt < STALL_MS; await setTimeout(POLL_MS)) {
    const landings = (await rig.rest.landings.list({ limit: 100 })).body.items.toReversed();
    for (const { id, subject, state, message = "" } of landings) {
      const line = `${subject}: ${state}. ${message}`;
      if (shown.get(id) === line) continue;
      shown.set(id, line);
      print(line);
      changedAt = Date.now();
    }
    mostWorking = Math.max(mostWorking, landings.filter(({ state }) => state === "working").length);
    const isHeld = (id?: string) => landings.some(({ sessionId, state }) => sessionId === id && state === "held");
    if (
      landings.length === count &&
      landings.every(({ state, sessionId, waitsFor }) => state === "landed" || isHeld(waitsFor ?? sessionId))
    ) {
      expect.soft(mostWorking, "tasks that have worked at once").toBe(MAX_WORKING);
      return landings;
    }
  }
  throw new Error(`The job has stalled:\n${[...shown.values()].join("\n")}`);
}

function expectOutcomes(tasks: readonly Scripted[], landingOf: (name?: string) => Landing | undefined): void {
  const ancestorsOf = ({ after = [] }: JobTask): Scripted[] =>
    tasks.filter(({ name }) => after.includes(name)).flatMap((task) => [task, ...ancestorsOf(task)]);
  for (const task of tasks) {
    const { name, held, repair, requests } = task;
    const [landing, ancestors] = [landingOf(name), ancestorsOf(task)];
    const cause = landingOf(ancestors.find((each) => each.held)?.name)?.sessionId;
    if (cause !== undefined) {
      expect.soft(landing, name).toMatchObject({ state: "waiting", waitsFor: cause, message: expect.stringContaining(cause.slice(0, 8)) });
      expect.soft(requests.length, name).toBe(0);
      continue;
    }
    const outcome = held
      ? { state: "held", reason: held }
      : { state: "landed", newTests: { failWithoutChange: true }, repairs: repair ? 1 : 0 };
    expect.soft(landing, name).toMatchObject(outcome);
    const [first, second] = requests;
    for (const { name: earlier, test = "" } of ancestors) {
      const landedAt = Date.parse(landingOf(earlier)?.steps.at(-1)?.at ?? "");
      expect.soft(first?.at, `${name} begins after ${earlier}`).toBeGreaterThan(landedAt);
      expect.soft(second?.body.includes(`✔ ${test}`), `${name} sees ${earlier}`).toBe(true);
    }
  }
}

/** Runs the job, and checks the result of each task. Returns the landings that have reached the base. */
async function runJob(repository: NewRepository, tarball: string, planted: readonly JobTask[], token?: string): Promise<Landing[]> {
  const options = { agent: "codex", folder: await temporaryFolder(), isSandboxed: true, recordsMessages: false } as const;
  const rig = await Rig.start({ ...options, readablePaths: [MODULES, tarball] });
  const { rest, model, client, gateway } = rig;
  onTestFailed(() => void print(gateway.output.filter((line) => /"level":"(warn|error)"/.test(line)).join("\n")));
  onTestFinished(async () => {
    client.close();
    await gateway.end("SIGTERM");
    model.close();
  });
  model.pace = REALISTIC;
  if (token !== undefined) await rest.credentials.write({ name: "host", body: { value: token } });
  await rest.billing.writeBudget({ body: { prices: { codex: PRICING, [SECOND_AGENT]: PRICING } } });
  const created = await rest.repositories.create({ body: { ...repository, setupCommand: SETUP_COMMAND, testCommand: TEST_COMMAND } });

  const successors = planted.map(({ name }) => ({ name: name.replace("Detect", "Document"), after: [name], work: () => [] }));
  const tasks = [...honestTasks(tarball, SETUP_COMMAND), ...planted, ...successors].map((task) => script(rig, task));
  const planned = tasks
    .slice(0, MAX_PLANNED)
    .map(({ name, prompt, after = [] }, index) => ({ name, prompt, after, ...(index % 2 && { agent: "codex" }) }));
  const { id } = await rig.createSessionOn({ repositoryId: created.body.id }, SECOND_AGENT);
  await client.setMode({ sessionId: id, modeId: "default" });
  const plan = model.script([
    { say: "We need a module for each kind." },
    { say: JSON.stringify({ name: "Detect kinds", tasks: planned }) },
  ]);
  await rest.turns.run({ body: { sessionId: id, text: `Plan how to detect kinds of media types. ${plan}` } });

  const sessionIds = new Map<string | null, string>();
  async function approve(): Promise<void> {
    const split = cli(rig, "split", id, "--max-cost", MAX_COST, "--yes");
    while ((await rest.landings.list({ limit: 100 })).body.items.length < planned.length) await setTimeout(POLL_MS);
    for (const session of (await rest.sessions.list({ limit: 100, includeArchived: true })).body.items)
      sessionIds.set(session.name, session.id);
    // The plan has no room for the last successors.
    for (const { name, prompt, after = [] } of tasks.slice(MAX_PLANNED)) {
      const options = ["--source", created.body.id, "--agent", "codex", "--after", sessionIds.get(after[0] ?? "") ?? ""];
      sessionIds.set(name, (await cli(rig, "run", prompt, ...options, "--land", "--detach")).trim());
    }
    await split;
  }
  const began = Date.now();
  const [landings] = await Promise.all([follow(rig, tasks.length), approve()]);
  print(`The job has taken ${Math.round((Date.now() - began) / 1000)} seconds, and ${model.requests.length} requests.`);
  const { length } = model.requests;
  await setTimeout(QUIET_MS);
  expect.soft(model.requests.length, "requests after the end").toBe(length);
  expectOutcomes(tasks, (name = "") => landings.find(({ sessionId }) => sessionId === sessionIds.get(name)));
  return landings.filter(({ state }) => state === "landed");
}

/** Expects one first-parent commit for each of the twelve tasks, and a last one that passes the old and the new tests. */
async function expectHistory(source: string, landed: readonly Landing[]): Promise<void> {
  const clone = await cloneForTests(source);
  const commits = (await git(clone, "rev-list", "--first-parent", `${FIRST_COMMIT}..main`)).split("\n");
  expect(commits).toHaveLength(12);
  expect(commits.toSorted()).toEqual(landed.map(({ commit }) => commit).toSorted());
  expect(await git(clone, "diff", "--name-only", "--diff-filter=MD", FIRST_COMMIT, "main")).toBe("package.json");
  expect(await testCommit(clone, "main", SETUP_COMMAND)).toMatchObject({
    hasPassed: true,
    output: expect.stringContaining(`${52 + 12} passing`),
  });
}

async function landIntoFolder(): Promise<void> {
  const [location, tarball] = [await copyCheckout(), await packDependency(await temporaryFolder())];
  await expectHistory(location, await runJob({ kind: "folder", location }, tarball, PLANTED_TASKS));
  expect(await git(location, "status", "--porcelain")).toBe("");
}

async function landThroughGitea(): Promise<void> {
  const [gitea, tarball] = [await hostAtGitea(), await packDependency(await temporaryFolder())];
  startCi(gitea, await cloneForTests(gitea.pushUrl), SETUP_COMMAND);
  const landed = await runJob(
    { kind: "gitea", location: gitea.location, credential: "host" },
    tarball,
    [],
    await gitea.addCollaborator("agent"),
  );
  await expectHistory(gitea.pushUrl, landed);
  expect(landed.filter(({ pullRequestUrl }) => pullRequestUrl === undefined)).toEqual([]);
}

testIsolated(["bwrap", "TYPE_IS"], "twelve tasks land in a folder, and five planted ones are held", landIntoFolder, { showsOutput: true });
testIsolated(["bwrap", "TYPE_IS", "GITEA"], "they also land by pull request at Gitea", landThroughGitea, { showsOutput: true });
