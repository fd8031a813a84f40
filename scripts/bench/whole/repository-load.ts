import { spawnSync } from "node:child_process";
import { appendFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { cpuTimeOfChildren } from "../cpu-time.ts";
import { GatewayClient } from "../gateway-client.ts";
import { inTemporaryFolder } from "../processes.ts";
import { type Figure, progress } from "../result.ts";
import { alternate, compare, forAllSystems, type Lineup, type Sample } from "./compare.ts";
import { joinSession } from "./echo-load.ts";
import { type MeasuredGateway, SHELL_AGENT, withAndWithoutSandbox } from "./gateway.ts";
import { generateRepository, git, registerRepository, WARM_UP_BRANCH } from "./repository.ts";
import { rounds, size } from "./settings.ts";
import { BRIEFLY, cpuTimeWithSandboxes, settle } from "./usage.ts";

const CHANGED_FILES = 5;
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
  /** Target for the disk space, as a ratio to the baseline. */
  maxDiskRatio?: number;
}

/** A gateway or plain git, with the repository in place. */
interface System {
  /** Holds all that it stores. */
  readonly folder: string;
  /** Makes a new checkout. A gateway also runs the first turn in it. */
  begin(): Promise<void>;
  /** Changes files in the latest checkout, and records them. */
  turn(): Promise<void>;
  /** Returns the CPU time of a load and of its background work, in ms. */
  cpuTimeOf(load: () => Promise<void>, patience?: typeof BRIEFLY): Promise<number>;
}

/** Measures sessions on a generated repository, beside plain git. */
export function measureRepository(plan: RepositoryPlan): Promise<Figure[]> {
  return inTemporaryFolder(async (folder) => {
    const origin = join(folder, "origin");
    await generateRepository(origin, plan.files);
    const bare = await plainGit(origin, join(folder, "worktrees"));
    progress("starting gateways");
    return withAndWithoutSandbox(SHELL_AGENT, async (gateways) =>
      measure(plan, [bare, ...(await forAllSystems(gateways, (gateway) => gatewayWith(origin, gateway)))]),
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
  const later = await alternate(rounds(), systems, (system) => laterTurn(system, plan.turnsPerRound));
  progress("removing files");
  const worktree = "`git worktree add`";
  const figuresAt = (index: number, prefix: string) => [
    ...compare(
      [first[index], first[2], first[0]],
      [
        { key: "cpu", name: `${prefix}: first turn, CPU time`, unit: "ms", maxRatio: 0.4, beside: { name: worktree, maxRatio: 1.5 } },
        { key: "wall", name: "the same, wall time", unit: "ms", beside: { name: worktree } },
        { key: "disk", name: "disk of the session", unit: "MiB", maxRatio: plan.maxDiskRatio, beside: { name: worktree } },
      ],
    ),
    ...compare(
      [later[index], later[2], later[0]],
      [
        {
          key: "cpu",
          name: "later turn, CPU time",
          unit: "ms",
          maxRatio: 0.5,
          beside: { name: "`git status`, `git add`", maxRatio: plan.maxLaterRatio },
        },
      ],
    ),
  ];
  return [
    ...figuresAt(1, `${plan.files.toLocaleString("en-US")} files`),
    ...(systems[3] === undefined ? [] : figuresAt(3, "in a sandbox")),
  ];
}

async function firstTurn(system: System): Promise<Sample<"cpu" | "wall" | "disk">> {
  progress("a first turn");
  const before = diskMiB(system.folder);
  let wall = 0;
  const cpu = await system.cpuTimeOf(async () => {
    const began = performance.now();
    await system.begin();
    wall = performance.now() - began;
  });
  return { cpu, wall, disk: diskMiB(system.folder) - before };
}

async function laterTurn(system: System, turns: number): Promise<Sample<"cpu">> {
  const cpu = await system.cpuTimeOf(async () => {
    for (let turn = 0; turn < turns; turn++) await system.turn();
  }, BRIEFLY);
  return { cpu: cpu / turns };
}

async function gatewayWith(origin: string, { pid, port, dataDir }: MeasuredGateway): Promise<System> {
  const source = await registerRepository(port, origin);
  const client = await GatewayClient.connect(port);
  let sessionId = "";
  const turn = () => client.runTurn(sessionId, `edit=${CHANGED_FILES}`);
  const begin = async (ref = "main") => {
    ({ sessionId } = await joinSession(client, await client.createSession("measured", { ...source, ref })));
    await turn();
  };
  await begin(WARM_UP_BRANCH);
  await turn();
  await settle(pid, BRIEFLY);
  return {
    folder: dataDir,
    begin,
    turn,
    cpuTimeOf: (load, patience) => cpuTimeWithSandboxes(pid, () => load().then(() => settle(pid, patience))),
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
