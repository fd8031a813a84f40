import { spawnSync } from "node:child_process";
import { appendFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { onPath } from "../../test/find-programs.ts";
import { startBrowser } from "../browser.ts";
import { cpuTimeOfChildren } from "../cpu-time.ts";
import { GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, notMeasured, progress } from "../result.ts";
import { alternate, compare, forAllSystems, forEachSystem, type Lineup, type Sample } from "./compare.ts";
import { ConsoleUser } from "./console-user.ts";
import { joinSession } from "./echo-load.ts";
import { CHECKOUTS, type MeasuredGateway, SHELL_AGENT, withAndWithoutSandbox } from "./gateway.ts";
import { traceGit } from "./git-commands.ts";
import { generateRepository, git, registerRepository, WARM_UP_BRANCH } from "./repository.ts";
import { rounds, size } from "./settings.ts";
import { BRIEFLY, cpuTimeWithSandboxes, settle } from "./usage.ts";

const CHANGED_FILES = 5;
const EDIT = `edit=${CHANGED_FILES}`;
/** Time in ms after which git trusts the timestamp of a file. People take longer to send their second turn. */
const RACY_MS = size(2500, 0);

/** Size of the load, and the targets that depend on it. */
export interface RepositoryPlan {
  files: number;
  /** New sessions on each system. */
  sessions: number;
  /** Later turns in a round. Several make up for the steps of 10 ms in which Linux counts the time of git. */
  turnsPerRound: number;
  /** Target for a later turn, as a ratio to git. */
  maxLaterRatio?: number;
  /** Whether git commands are counted too. Their number does not depend on the files. */
  countsCommands?: boolean;
}

/** A gateway or plain git, with the repository in place. */
interface System {
  /** Holds all that it stores. */
  readonly folder: string;
  /** Does what precedes a task, and is not measured. */
  open?(): Promise<void>;
  /** Makes a new checkout. A gateway also runs the first turn in it. Returns the time for which a person waits, in ms. */
  begin(): Promise<number>;
  /** Changes a number of files in the latest checkout, and records them. */
  turn(files: number): Promise<void>;
  /** Returns the CPU time of a load, in ms. */
  cpuTimeOf(load: () => Promise<void>): Promise<number>;
}

/** Measures sessions in the console on a generated repository, beside plain git. */
export async function measureRepository(plan: RepositoryPlan): Promise<Figure[]> {
  if (onPath("chromium") === null) return [notMeasured("sessions in the console", "Chromium is not installed")];
  await using browser = await startBrowser();
  return [...(plan.countsCommands ? await countCommands(browser) : []), ...(await measureCosts(browser, plan))];
}

async function countCommands(browser: Browser): Promise<Figure[]> {
  progress("counting git commands");
  const counts = await forEachSystem(CHECKOUTS, async (checkout) => {
    const { first, unchanged } = await traceGit(browser, checkout, EDIT);
    return { first: first.length, unchanged: unchanged.length };
  });
  return compare(counts, [
    { key: "first", name: "git commands of a first task", unit: "", maxRatio: 0.5 },
    { key: "unchanged", name: "git commands of a turn without changes", unit: "" },
  ]);
}

function measureCosts(browser: Browser, plan: RepositoryPlan): Promise<Figure[]> {
  return inTemporaryFolder(async (folder) => {
    const origin = join(folder, "origin");
    await generateRepository(origin, plan.files);
    const bare = await plainGit(origin, join(folder, "worktrees"));
    progress("starting gateways");
    return withAndWithoutSandbox(SHELL_AGENT, async (gateways) =>
      measure(plan, [bare, ...(await forAllSystems(gateways, (gateway) => gatewayWith(browser, origin, gateway)))]),
    );
  });
}

/**
 * Removes no checkout before the end, because a file system is slower after many deletions.
 *
 * @param systems plain git, this checkout, the baseline, and this checkout with a sandbox
 */
async function measure(plan: RepositoryPlan, systems: Lineup<System>): Promise<Figure[]> {
  const first = await alternate(plan.sessions, systems, firstTurn);
  progress("later turns");
  await sleep(RACY_MS);
  const later = await alternate(rounds(), systems, (system) => laterTurn(system, plan.turnsPerRound, CHANGED_FILES));
  progress("turns without changes");
  const unchanged = await alternate(rounds(), systems, (system) => laterTurn(system, plan.turnsPerRound, 0));
  progress("removing files");
  const worktree = "`git worktree add`";
  const figuresAt = (index: number, prefix: string) => [
    ...compare(
      [first[index], first[2], first[0]],
      [
        { key: "cpu", name: `${prefix}: first task, CPU time`, unit: "ms", beside: { name: worktree } },
        { key: "wall", name: "from Send to the end of its turn", unit: "ms" },
        { key: "disk", name: "disk of the session", unit: "MiB", beside: { name: worktree } },
      ],
    ),
    ...compare(
      [later[index], later[2], later[0]],
      [
        {
          key: "cpu",
          name: "later turn, CPU time",
          unit: "ms",
          beside: { name: "`git status`, `git add`", maxRatio: plan.maxLaterRatio },
        },
      ],
    ),
    // The baseline has no sandbox.
    ...compare(
      [unchanged[index], unchanged[2]],
      [{ key: "cpu", name: "turn without changes, CPU time", unit: "ms", maxRatio: index === 1 ? 0.35 : undefined }],
    ),
  ];
  return [
    ...figuresAt(1, `${plan.files.toLocaleString("en-US")} files`),
    ...(systems[3] === undefined ? [] : figuresAt(3, "in a sandbox")),
  ];
}

async function firstTurn(system: System): Promise<Sample<"cpu" | "wall" | "disk">> {
  progress("a first task");
  await system.open?.();
  const before = diskMiB(system.folder);
  let wall = 0;
  const cpu = await system.cpuTimeOf(async () => {
    wall = await system.begin();
  });
  return { cpu, wall, disk: diskMiB(system.folder) - before };
}

async function laterTurn(system: System, turns: number, files: number): Promise<Sample<"cpu">> {
  const cpu = await system.cpuTimeOf(async () => {
    for (let turn = 0; turn < turns; turn++) await system.turn(files);
  });
  return { cpu: cpu / turns };
}

async function gatewayWith(browser: Browser, origin: string, gateway: MeasuredGateway): Promise<System> {
  const { pid, port, dataDir } = gateway;
  const source = await registerRepository(port, origin);
  const client = await GatewayClient.connect(port);
  const { sessionId } = await joinSession(client, await client.createSession("measured", { ...source, ref: WARM_UP_BRANCH }));
  for (let turn = 0; turn < 2; turn++) await client.runTurn(sessionId, EDIT);
  client.close();
  await settle(pid, BRIEFLY);
  const user = await ConsoleUser.of(browser, gateway);
  return {
    folder: dataDir,
    open: () => user.open(source.repositoryId),
    begin: () => user.firstTask(EDIT),
    turn: (files) => user.turn(`edit=${files}`),
    cpuTimeOf: (load) => cpuTimeWithSandboxes(pid, load),
  };
}

async function plainGit(origin: string, folder: string): Promise<System> {
  await mkdir(folder);
  let count = 0;
  const latest = () => join(folder, String(count));
  return {
    folder,
    async begin() {
      count++;
      const began = performance.now();
      await git(origin, ["worktree", "add", "--quiet", "--detach", latest()]);
      return performance.now() - began;
    },
    async turn(files) {
      for (let file = 0; file < files; file++) appendFileSync(join(latest(), `src/0/${file}.txt`), `${performance.now()}\n`);
      await git(latest(), ["status", "--porcelain"]);
      await git(latest(), ["add", "--all"]);
    },
    async cpuTimeOf(load) {
      const before = cpuTimeOfChildren();
      await load();
      return cpuTimeOfChildren() - before;
    },
  };
}

/** Counts hard links once, and ignores files that are removed meanwhile. */
function diskMiB(folder: string): number {
  return Number.parseInt(spawnSync("du", ["-sk", folder], { encoding: "utf8" }).stdout, 10) / 1024;
}
