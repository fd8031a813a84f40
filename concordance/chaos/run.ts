import { mkdir, readFile, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import type { Change } from "../../generated/concordance/types.ts";
import { checkText } from "../simulation/linearizability/check-file.ts";
import { Random } from "../simulation/random.ts";
import { coversNamespace } from "../store/namespaces.ts";
import { ChangeLog } from "./checks/change-log.ts";
import { checkLog } from "./checks/check-log.ts";
import { checkWrites } from "./checks/check-writes.ts";
import { compareStreams } from "./checks/compare-streams.ts";
import { checkRestored, compareBackups, compareEntries } from "./checks/end-state.ts";
import { awaitsExpiry, checkExpiredReads, expiriesOf, expiryName } from "./checks/expiries.ts";
import { ChaosCluster } from "./cluster/chaos-cluster.ts";
import { FaultContext } from "./faults/context.ts";
import { FaultScheduler } from "./faults/fault-scheduler.ts";
import type { FaultName } from "./faults/faults.ts";
import { Client, type ClientBehavior } from "./load/client.ts";
import { readEverything, writeMarkers } from "./load/final-operations.ts";
import { FLOOD } from "./load/flood.ts";
import { History } from "./load/history.ts";
import type { CheckResult, Report } from "./report.ts";
import type { Watcher } from "./watchers/watcher.ts";
import { Watchers } from "./watchers/watchers.ts";

export interface ChaosOptions {
  /** Folder for the data of the nodes and, after the run, their logs. */
  readonly folder: string;
  /** File for the history. */
  readonly history: string;
  readonly seconds: number;
  readonly seed: number;
  readonly nodes: number;
  readonly clients: number;
  readonly watchers: number;
  readonly faults: readonly FaultName[];
  /** Maximum pause of a client between two operations, in ms. The default keeps the processors busy. */
  readonly thinkMs?: number;
}

/** Time for which clients continue after the last fault, in ms. */
const CALM_MS = 1_000;
/** Number of checks whether all entries have expired or all watchers are up to date, and the pause between them in ms. */
const ATTEMPTS = 300;
const PAUSE_MS = 100;
const CHECK_MS = 300_000;

/**
 * Runs a cluster under load and faults, ends the faults, and checks the responses to clients and watchers against the final
 * state.
 */
export async function runChaos(options: ChaosOptions): Promise<Report> {
  const { folder } = options;
  await mkdir(dirname(options.history), { recursive: true });
  const cluster = await ChaosCluster.start({ folder, nodes: options.nodes });
  const run = new Run(options, cluster);
  try {
    return await run.do();
  } catch (error) {
    // Earlier problems are more informative than the final error.
    throw new Error([...run.problems, (error as Error).message].join("\n"), { cause: error });
  } finally {
    run.abandon();
    for (const { name, log } of cluster.nodes) await writeFile(join(folder, `${name}.log`), log);
    await writeFile(join(folder, "faults.log"), run.faults.join(""));
    await cluster.end();
  }
}

class Run {
  readonly #options: ChaosOptions;
  readonly #cluster: ChaosCluster;
  readonly #history: History;
  readonly #clients: readonly Client[];
  readonly #watchers: Watchers;
  readonly #log = new ChangeLog();
  readonly #context: FaultContext;
  readonly #scheduler: FaultScheduler;
  /** Time at which a watcher first received each expiry. */
  readonly #expiriesSeen = new Map<string, number>();
  readonly #faultsOver = new AbortController();
  readonly #loadOver = new AbortController();
  readonly #over = new AbortController();

  constructor(options: ChaosOptions, cluster: ChaosCluster) {
    const { seed, faults, thinkMs = 3 } = options;
    this.#options = options;
    this.#cluster = cluster;
    this.#history = new History(options.history);
    const random = new Random(seed);
    const own = () => new Random(random.below(2 ** 31));
    this.#clients = Array.from({ length: options.clients }, (_, at) => new Client(cluster, this.#history, own(), habitsOf(at, thinkMs)));
    const onChange = (change: Change) => this.#changed(change);
    this.#watchers = new Watchers({ count: options.watchers, nodes: cluster.nodes, random: own(), onChange });
    this.#context = new FaultContext(cluster, own(), this.#faultsOver.signal);
    this.#scheduler = new FaultScheduler(this.#context, faults);
  }

  async do(): Promise<Report> {
    const watching = this.#watchers.run(this.#faultsOver.signal, this.#over.signal);
    const address = () => this.#cluster.nodes.find(({ isRunning }) => isRunning)?.address ?? "";
    const following = this.#log.follow(address, this.#loadOver.signal);
    const working = Promise.all(this.#clients.map((client) => client.run(this.#loadOver.signal)));
    const failing = this.#scheduler.run();
    await delay(this.#options.seconds * 1_000);
    this.#faultsOver.abort();
    await failing;
    await this.#cluster.untilHealthy();
    await delay(CALM_MS);
    this.#loadOver.abort();
    await Promise.all([working, following]);
    await this.#entriesExpire();
    await writeMarkers(this.#cluster, this.#history);
    await readEverything(this.#cluster, this.#history);
    const leader = await this.#settledLeader();
    await this.#log.readFrom(leader);
    await this.#watchersReachTheEnd();
    this.#over.abort();
    await watching;
    const results = await this.#runChecks(leader);
    return this.#report(results);
  }

  get problems(): readonly string[] {
    return this.#context.problems;
  }

  /** Log of the faults, one line each. */
  get faults(): readonly string[] {
    return this.#scheduler.log;
  }

  /** Stops all activities. */
  abandon(): void {
    for (const controller of [this.#faultsOver, this.#loadOver, this.#over]) controller.abort();
  }

  #changed(change: Change): void {
    if (change.op !== "expire") return;
    const name = expiryName(change);
    if (!this.#expiriesSeen.has(name)) this.#expiriesSeen.set(name, this.#history.now());
  }

  async #settledLeader(): Promise<string> {
    await this.#cluster.untilHealthy();
    const leader = await this.#cluster.leader();
    if (leader === undefined) throw new Error("The healthy cluster has no leader.");
    return leader.address;
  }

  /** Waits for the last expiry. */
  async #entriesExpire(): Promise<void> {
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      await this.#log.readFrom(await this.#settledLeader());
      if (!awaitsExpiry(this.#history, this.#log.changes)) return;
      await delay(PAUSE_MS);
    }
    throw new Error("Some entries did not expire.");
  }

  /** Waits for all watchers. Those that remain behind are reported when their streams are compared. */
  async #watchersReachTheEnd(): Promise<void> {
    const isThere = (watcher: Watcher) => {
      const last = this.#expectedOf(watcher).at(-1)?.revision ?? 0;
      return (watcher.delivered.at(-1)?.revision ?? 0) >= last;
    };
    for (let attempt = 0; attempt < ATTEMPTS && !this.#watchers.all.every(isThere); attempt += 1) await delay(PAUSE_MS);
  }

  #expectedOf({ namespace, begin }: Watcher): Change[] {
    return this.#log.changes.filter((change) => change.revision > (begin ?? 0) && coversNamespace(namespace, change.namespace));
  }

  async #runChecks(leader: string): Promise<CheckResult[]> {
    const { changes } = this.#log;
    const written = changes.filter(({ namespace }) => namespace !== FLOOD);
    const difference = await this.#log.compareWith(leader);
    const entries = await compareEntries(this.#cluster, changes);
    const backups = await compareBackups(this.#cluster);
    const restored = await checkRestored(leader, this.#options.folder, changes);
    const ends = await Promise.all(this.#cluster.nodes.map(async (node) => ({ node, code: await node.end("SIGTERM") })));
    for (const expiry of expiriesOf(this.#history, written, this.#expiriesSeen)) this.#history.record(expiry);
    await this.#history.close();
    return [
      {
        claim: "nodes run, restart and shut down as expected",
        problems: [
          ...this.#context.problems,
          ...ends.filter(({ code }) => code !== 0).map(({ node, code }) => `${node.name} exited with ${code}.`),
        ],
      },
      { claim: "clients receive only expected errors", problems: this.#clients.flatMap(({ problems }) => problems).slice(0, 10) },
      { claim: "no read returns an expired entry", problems: checkExpiredReads(this.#history).slice(0, 10) },
      { claim: "the change log is consistent", problems: checkLog(changes) },
      {
        claim: "the change log read during the run equals the leader's final one",
        problems: difference === null ? [] : [difference],
      },
      {
        claim: "acknowledged writes are in the change log, rejected ones are not, and revisions follow time",
        problems: checkWrites(this.#history.operations, written),
      },
      {
        claim: "every watcher received every change once, in order",
        problems: this.#watchers.all.flatMap((watcher) => this.#streamProblems(watcher)),
      },
      { claim: "every node has the entries that result from the change log", problems: entries },
      { claim: "the backups of all nodes are identical", problems: backups },
      { claim: "a restored backup has the same entries, and accepts no earlier revision", problems: restored },
      { claim: "the history is linearizable", problems: await this.#linearizability() },
    ];
  }

  #streamProblems(watcher: Watcher): string[] {
    const difference = compareStreams(this.#expectedOf(watcher), watcher.delivered);
    return [...watcher.problems, ...(difference === null ? [] : [difference])].map((problem) => `${watcher.name}: ${problem}`);
  }

  /** Checks the history file, like `npm run check:linearizable`. */
  async #linearizability(): Promise<string[]> {
    const { verdict, detail = "" } = checkText(await readFile(this.#options.history, "utf8"), { timeoutMs: CHECK_MS });
    return verdict === "linearizable" ? [] : [`${verdict}\n${detail}`];
  }

  #report(results: readonly CheckResult[]): Report {
    const { seed, seconds } = this.#options;
    const { operations } = this.#history;
    const logs = this.#cluster.nodes.map(({ log }) => log).join("");
    const outcomes = new Map<string, number>();
    for (const client of this.#clients) for (const [name, count] of client.outcomes) outcomes.set(name, (outcomes.get(name) ?? 0) + count);
    const { all } = this.#watchers;
    return {
      seed,
      seconds,
      operations: operations.length,
      unknown: operations.filter(({ result }) => result === "unknown").length,
      outcomes,
      faults: this.#scheduler.done,
      failovers: occurrences(logs, '"role":"leader"') - 1,
      snapshotsInstalled: occurrences(logs, "snapshot installed"),
      changes: this.#log.changes.length,
      watchers: {
        count: all.length,
        connections: all.reduce((sum, { connections }) => sum + connections, 0),
        events: all.reduce((sum, { delivered }) => sum + delivered.length, 0),
      },
      results,
    };
  }
}

/** Varies timeouts, whether a client uses forwarding, and how it sends expected versions. */
function habitsOf(client: number, thinkMs: number): ClientBehavior {
  return { forward: client % 2 === 0, timeoutMs: client % 4 < 2 ? 1_000 : 6_000, thinkMs, usesHeaders: client % 4 === 1 };
}

function occurrences(text: string, part: string): number {
  return text.split(part).length - 1;
}
