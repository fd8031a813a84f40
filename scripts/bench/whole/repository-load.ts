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
import { inTemporaryFolder, startIdleProcesses } from "../processes.ts";
import { type Figure, notMeasured, progress } from "../result.ts";
import { alternate, compare, forAllSystems, type Lineup, type Sample } from "./compare.ts";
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
  skipsSandbox?: boolean;
}

/** A gateway or plain git, with the repository in place. */
interface System {
  /** Holds all that it stores. */
  readonly folder: string;
  /** Does what precedes a task, and is not measured. */
  open?(): Promise<void>;
  /** Makes a new checkout. A gateway also runs the first turn in it. */
  begin(): Promise<void>;
  /** Changes files in the latest checkout, and records them. */
  turn(): Promise<void>;
  /** Returns the CPU time of a load, in ms. */
  cpuTimeOf(load: () => Promise<void>): Promise<number>;
}

/** Measures sessions in the console on a generated repository, beside plain git. */
export async function measureRepository(plan: RepositoryPlan): Promise<Figure[]> {
  if (onPath("chromium") === null) return [notMeasured("sessions in the console", "Chromium is not installed")];
  await startIdleProcesses();
  await using browser = await startBrowser();
  return [...(await measureCosts(browser, plan)), ...(plan.countsCommands ? await countCommands(browser) : [])];
}

async function countCommands(browser: Browser): Promise<Figure[]> {
  progress("counting git commands");
  const counts = await forAllSystems(CHECKOUTS, async (checkout) => {
    const { first, later } = await traceGit(browser, checkout, EDIT);
    return { first: first.length, later: later.length };
  });
  return compare(counts, [
    { key: "first", name: "git commands of a first task", unit: "" },
    { key: "later", name: "git commands of a turn that changes five files", unit: "" },
  ]);
}

function measureCosts(browser: Browser, plan: RepositoryPlan): Promise<Figure[]> {
  return inTemporaryFolder(async (folder) => {
    const origin = join(folder, "origin");
    await generateRepository(origin, plan.files);
    const bare = await plainGit(origin, join(folder, "worktrees"));
    progress("starting gateways");
    const measureAll = async (gateways: Lineup<MeasuredGateway>) =>
      measure(plan, [bare, ...(await forAllSystems(gateways, (gateway) => gatewayWith(browser, origin, gateway)))]);
    return withAndWithoutSandbox(SHELL_AGENT, measureAll, plan);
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
  const later = await alternate(rounds(), systems, (system) => laterTurn(system, plan.turnsPerRound));
  progress("removing files");
  const worktree = [{ name: "`git worktree add`" }];
  const status = [{ name: "`git status` and `git add`", maxRatio: plan.maxLaterRatio }];
  const figuresAt = (index: number, suffix: string) => [
    ...compare(
      [first[index], index === 1 ? first[2] : undefined, first[0]],
      [
        { key: "cpu", name: `first task${suffix}, CPU time`, unit: "ms", beside: worktree },
        { key: "disk", name: `disk space of a session${suffix}`, unit: "MiB", beside: worktree },
      ],
    ),
    ...compare(
      [later[index], index === 1 ? later[2] : undefined, later[0]],
      [{ key: "cpu", name: `turn that changes five files${suffix}, CPU time`, unit: "ms", beside: status }],
    ),
  ];
  return [...figuresAt(1, ""), ...(systems[3] === undefined ? [] : figuresAt(3, ", in a sandbox"))];
}

async function firstTurn(system: System): Promise<Sample<"cpu" | "disk">> {
  progress("a first task");
  await system.open?.();
  const before = diskMiB(system.folder);
  const cpu = await system.cpuTimeOf(system.begin);
  return { cpu, disk: diskMiB(system.folder) - before };
}

async function laterTurn(system: System, turns: number): Promise<Sample<"cpu">> {
  const cpu = await system.cpuTimeOf(async () => {
    for (let turn = 0; turn < turns; turn++) await system.turn();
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
    turn: () => user.turn(EDIT),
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
      await git(origin, ["worktree", "add", "--quiet", "--detach", latest()]);
    },
    async turn() {
      for (let file = 0; file < CHANGED_FILES; file++) appendFileSync(join(latest(), `src/0/${file}.txt`), `${performance.now()}\n`);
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
