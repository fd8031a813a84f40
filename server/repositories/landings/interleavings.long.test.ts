import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { JobPage, Landing, LandingPage, LandingState, LandingWay } from "../../../generated/gateway/types.ts";
import { currentSample } from "../../../scripts/test/sample.ts";
import { GatewayProcess } from "../../test/fixtures/gateway-process.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { PATIENT } from "../comparisons/testing/test-comparisons.ts";
import { sh } from "../deliveries/testing/test-review.ts";
import { SETTLE_MS } from "./pull-request-rules.ts";
import { GATED_BASES } from "./testing/gated-bases.ts";
import { createGates, entriesOf } from "./testing/gates.ts";
import { landingAgents, landingClient } from "./testing/test-landings.ts";

/*
 * Disturbs a queue of landings during a test run, before a write of the base, and after one. Each action happens once at each of these
 * gates. The seed chooses their order and their targets among those that the timing offers.
 */

const SEEDS = Array.from({ length: currentSample().size(1, 5, "SEEDS") }, (_, index) => index + 1);
const GATES = ["test", "before", "after"] as const;
const CLOCK = new URL("testing/skipping-clock.js", import.meta.url);
/** Number of open landings to which the queue is filled. */
const QUEUE_LENGTH = 4;
/** Ends a run in which an action never becomes possible. */
const MAX_TASKS = 60;

type Gate = (typeof GATES)[number];
type Action = "approve" | "stop" | "commit" | "comment" | "restart";
type World = Awaited<ReturnType<typeof start>>;

interface Task {
  /** Subject of its commit, and name of its file. */
  readonly name: string;
  readonly sessionId: string;
  readonly isBroken: boolean;
  /** The state in the response to its stop. */
  afterStop?: LandingState;
  comment?: string;
}

const DIRECT: readonly Action[] = ["approve", "stop", "commit", "restart"];
const PLANS: Readonly<Record<LandingWay, Readonly<Record<Gate, readonly Action[]>>>> = {
  folder: { test: DIRECT, before: DIRECT, after: DIRECT },
  remote: { test: DIRECT, before: DIRECT, after: DIRECT },
  // No host's API takes the commit that the base is expected to have, so nothing protects a merge from a commit at the last moment.
  pull_request: { test: [...DIRECT, "comment"], before: ["stop", "comment", "restart"], after: ["stop", "restart"] },
};

const isOpen = ({ state }: Landing) => !["landed", "held", "stopped"].includes(state);
const linesOf = async (path: string) => (await readFile(path, "utf8")).split("\n").slice(0, -1);

async function start(way: LandingWay, seed: number) {
  const [dataDir, scratch, gates] = await Promise.all([temporaryFolder(), temporaryFolder(), createGates()]);
  const base = await GATED_BASES[way](gates);
  const [AGENTS_FILE, SKIPPED_FILE, passes] = [join(scratch, "agents.json"), join(scratch, "skipped"), join(scratch, "passes")];
  const reflog = join(base.gitDir, "logs/refs/heads/main");
  await sh(base.gitDir, `git config core.logAllRefUpdates true; mkdir -p logs/refs/heads; : > ${reflog}; touch ${SKIPPED_FILE} ${passes}`);
  await writeFile(AGENTS_FILE, JSON.stringify(landingAgents()));
  const env = { AGENTS_FILE, SKIPPED_FILE, NODE_OPTIONS: `--import=${CLOCK}`, SANDBOX: "off", INTEGRATION_NETWORKS: "127.0.0.1" };
  const gateway = await GatewayProcess.start({ dataDir, env: { ...env, MAX_RUNNING_AGENTS: String(MAX_TASKS) } });
  const api = landingClient(gateway);
  if (base.host !== undefined) await api.call("PUT", "/credentials/host", { value: base.host.token });
  // A pass records its files, and the number of moves that the base has made by then.
  const testCommand = `${gates.at("test")}; ! ls | grep broken && git add -A && echo $(git write-tree) $(wc -l < ${reflog}) >> ${passes}`;
  const { id: repositoryId } = await api.post("/repositories", { ...base.registration, testCommand });
  const [random, tasks, trace] = [seededRandom(seed), [] as Task[], [] as string[]];
  const landings = async () => (await api.call<LandingPage>("GET", "/landings?limit=200")).items.toReversed();
  return {
    ...{ way, base, gates, gateway, api, repositoryId, scratch, reflog, passes, random, tasks, trace, landings },
    /** Commits of others. */
    foreign: [] as string[],
    pick: <T>(items: readonly T[]): T | undefined => items[random(items.length)],
    taskOf: ({ sessionId }: Landing) => tasks.find((task) => task.sessionId === sessionId) as Task,
    /** If all steps wait for their next poll, lets that time pass. */
    async skipWait(): Promise<void> {
      const { items } = await api.call<JobPage>("GET", "/jobs?limit=200");
      const steps = items.filter(({ type }) => type.startsWith("landing."));
      if (steps.length === 0 || steps.some(({ state }) => state === "running")) return;
      await appendFile(SKIPPED_FILE, ".".repeat(SETTLE_MS / 1000));
      for (const { id } of steps) await api.call("POST", `/jobs/${id}/retry`);
    },
  };
}

/** Each action returns a description, or undefined if it is not possible at the moment. */
const ACTIONS: Readonly<Record<Action, (world: World) => Promise<string | undefined>>> = {
  async approve({ api, repositoryId, way, tasks, random }) {
    expect(tasks.length).toBeLessThan(MAX_TASKS);
    const isBroken = random(8) === 0;
    const name = `${isBroken ? "broken" : "task"}-${tasks.length + 1}`;
    const sessionId = await api.work(repositoryId, `echo Work > ${name}`);
    tasks.push({ name, sessionId, isBroken });
    // The update before a repair would run the hooks of a merge, and so reach their gates.
    await api.land(sessionId, { way, commitMessage: name, maxRounds: isBroken ? 0 : 1 });
    return name;
  },

  async stop({ api, landings, pick, taskOf }) {
    // A stop would hide that a comment is ignored.
    const open = (await landings()).filter((each) => isOpen(each) && taskOf(each).comment === undefined);
    const active = open.filter(({ state, queue }) => state === "merging" || queue?.batchSize !== undefined);
    const landing = pick(active.length > 0 ? active : open);
    if (landing === undefined) return undefined;
    const task = taskOf(landing);
    task.afterStop = (await api.stop(task.sessionId)).state;
    return `${task.name}, ${landing.state}, then ${task.afterStop}`;
  },

  async commit({ base: { gitDir, workTree, host }, scratch, foreign, landings }) {
    const commit = async () => {
      if (host !== undefined && (await landings()).some(({ state }) => state === "merging")) return undefined;
      const name = `other-${foreign.length + 1}`;
      const script = `git reset -q; echo Other > ${name}; git add ${name}; git commit -qm ${name}; git rev-parse main`;
      foreign.push(await sh(workTree ?? scratch, `export GIT_DIR=${gitDir} GIT_WORK_TREE=.; ${script}`));
      return name;
    };
    return host?.whilePaused(commit) ?? commit();
  },

  /** Comments on a pull request whose checks have passed. A merge begins with a request to the host, so it has to see the comment. */
  comment: async ({ base: { host }, landings, pick, taskOf }) =>
    host?.whilePaused(async () => {
      const hasPassed = ({ steps }: Landing) => steps.some(({ text }) => text.startsWith("The checks pass"));
      const waiting = (await landings()).filter((each) => ["queued", "testing"].includes(each.state) && hasPassed(each));
      const landing = pick(waiting.filter((each) => taskOf(each).comment === undefined));
      if (landing === undefined) return undefined;
      const task = taskOf(landing);
      task.comment = `Is ${task.name} documented?`;
      host.comment(landing.pullRequestUrl ?? "", task.comment);
      return `${task.name}, ${landing.state}`;
    }),

  async restart({ gateway }) {
    await gateway.kill();
    await gateway.restart();
    return "after a kill";
  },
};

/** Returns the next gate at which a process waits; undefined once no landing is open. */
async function nextGate({ gates, landings, skipWait, trace }: World): Promise<Gate | undefined> {
  let gate: Gate | undefined;
  const read = async () => {
    const open = (await landings()).filter(isOpen);
    gate = GATES.find(gates.isReached);
    if (gate !== undefined || open.length === 0) return true;
    await skipWait();
    return [...trace, ...open.map((each) => JSON.stringify(each))].join("\n");
  };
  await expect.poll(read, PATIENT).toBe(true);
  return gate;
}

/** Performs all actions of the plan, and waits until no landing is open. */
async function interleave(world: World): Promise<void> {
  const { way, gates, trace, landings, random, pick } = world;
  const left = GATES.flatMap((gate) => PLANS[way][gate].map((action) => ({ gate, action })));
  const fill = async (length: number) => {
    for (let open = (await landings()).filter(isOpen).length; open < length; open++) trace.push(`approve ${await ACTIONS.approve(world)}`);
  };
  let lastUsed: Gate | undefined;
  for (const gate of GATES) gates.close(gate);
  for (let gate = await nextGate(world); gate !== undefined || left.length > 0; gate = await nextGate(world)) {
    if (left.length > 0 && (gate ?? "test") === "test") await fill(gate === undefined ? 1 : QUEUE_LENGTH);
    if (gate === undefined) continue;
    // An action has its effect before the next one at the same gate can hide it. Some arrivals pass, so that any member of a batch is hit.
    const passes = gate === lastUsed || (gate === "before" && way === "folder" && random(3) === 0);
    const next = passes ? undefined : pick(left.filter((each) => each.gate === gate));
    const done = next && (await ACTIONS[next.action](world));
    if (next !== undefined && done !== undefined) {
      trace.push(`at ${gate}: ${next.action} ${done}`);
      left.splice(left.indexOf(next), 1);
      lastUsed = gate;
    } else if (gate !== lastUsed) lastUsed = undefined;
    gates.open(gate);
    gates.close(gate);
  }
}

/** Returns the commits to which the gateway has moved the base before their files had passed the tests. */
async function untestedMoves({ base, reflog, passes, foreign }: World): Promise<string[]> {
  const moves = (await linesOf(reflog)).map((line) => line.split(" ")[1] ?? "");
  const trees = (await sh(base.gitDir, `git rev-parse ${moves.map((commit) => `${commit}^{tree}`).join(" ")}`)).split("\n");
  const passed = (await linesOf(passes)).map((line) => line.split(" "));
  const isTested = (index: number) => passed.some(([tree, earlierMoves]) => tree === trees[index] && Number(earlierMoves) <= index);
  return moves.filter((commit, index) => !foreign.includes(commit) && !isTested(index));
}

/** Only a stop that comes after the merge was sent leaves the result open. */
function allowedStates({ afterStop, isBroken }: Task): LandingState[] {
  if (afterStop === undefined) return [isBroken ? "held" : "landed"];
  return afterStop === "merging" ? ["landed", "stopped"] : [afterStop];
}

const RUNS = SEEDS.flatMap((seed) => (Object.keys(PLANS) as LandingWay[]).map((way) => [way, seed] as const));

test.each(RUNS)("by the way %s with seed %i, approved work lands once, and nothing else does", async (way, seed) => {
  const world = await start(way, seed);
  await interleave(world);
  const { api, base, foreign, taskOf } = world;
  const [landings, trace] = [await world.landings(), world.trace.join("\n")];
  expect(await untestedMoves(world), trace).toEqual([]);

  const landed = landings.filter(({ state }) => state === "landed").map(taskOf);
  const names = [...landed.map(({ name }) => name), ...foreign.map((_, index) => `other-${index + 1}`)].sort();
  const ours = (lines: string[]) => lines.flatMap((line) => /^(task|broken|other)-\d+/.exec(line)?.[0] ?? []).sort();
  expect(ours(await entriesOf(base.gitDir)), trace).toEqual(names);
  expect(ours((await sh(base.gitDir, "git ls-tree --name-only main")).split("\n")), trace).toEqual(names);
  for (const landing of landings) expect(allowedStates(taskOf(landing)), `${trace}\n${JSON.stringify(landing)}`).toContain(landing.state);

  for (const { sessionId, comment } of landed.filter((task) => task.comment !== undefined)) {
    const prompts = (await api.events(sessionId, "turn_started")).map(({ text }) => String(text));
    expect(prompts, trace).toContainEqual(expect.stringContaining(comment ?? ""));
  }
});
