import { Random } from "../../../concordance/simulation/random.ts";
import { Timeline } from "../../../concordance/simulation/timeline.ts";
import { ModelDatabase } from "./model-database.ts";
import { SimulatedGateway, type World } from "./simulated-gateway.ts";

/** CPU time in ms, as `npm run bench -- cluster-costs` measures it. */
const COSTS = {
  /** In PostgreSQL: a heartbeat, and each gateway that it returns. */
  heartbeat: 0.47,
  heartbeatRow: 0.0016,
  /** In PostgreSQL: a commit of events, and each session in it. */
  tick: 0.53,
  tickRow: 0.014,
  /** In PostgreSQL: the status, journal entries and usage of a turn. */
  turn: 1.9,
  /** In PostgreSQL: a read of the log of changes, and each row that it returns. */
  read: 0.2,
  readRow: 0.0034,
  /** In each gateway: a read of the log of changes, and the notifications of each row. */
  sync: 0.36,
  apply: 0.01,
};

/** Work of each gateway: as many agents as fit into 32 GB, of which a tenth write at any time. */
const LOAD = {
  writingSessions: 10,
  /** Text is gathered for so long. */
  tickMs: 10,
  /** Sections a second of a session that writes. */
  sectionsPerSecond: 50,
  /** A turn lasts 20 s. */
  turnsPerSecond: 0.5,
  /** Its start and its end each change the registry, and add a row of notifications. */
  changesPerTurn: 2,
};
const DATABASE_CORES = 32;
const TAKEOVER_MS = 6000;
const DURATION_MS = 15_000;
/** Time of a statement on the network and on the disk, in ms. */
const WAIT_MS = 1;

export interface ScaleResult {
  readonly gateways: number;
  /** Shares of the CPUs of PostgreSQL. */
  readonly database: Readonly<Record<"heartbeats" | "events" | "changes", number>>;
  /** Share of one CPU that each gateway needs to follow the notifications of all. */
  readonly applying: number;
  /** Median duration of a commit of events, in ms. */
  readonly commitMs: number;
  /** Number of gateways whose agents were held, or that were declared gone, although nothing failed. */
  readonly disturbed: number;
}

/** Runs gateways without faults against a database whose statements queue for its CPUs. */
export function simulateScale(count: number): ScaleResult {
  return new Scale().run(count);
}

class Scale implements World {
  readonly timeline = new Timeline();
  readonly database = new ModelDatabase();
  readonly takeoverMs = TAKEOVER_MS;
  readonly flaw = null;
  readonly #random = new Random(1);
  /** Time at which each CPU is free again. */
  readonly #cores = Array.from({ length: DATABASE_CORES }, () => 0);
  readonly #spent = { heartbeats: 0, events: 0, changes: 0 };
  readonly #commits: number[] = [];
  /** Functions that wake the readers that wait for a change. */
  #waiting: (() => void)[] = [];
  #changes = 0;
  #applyingMs = 0;

  run(count: number): ScaleResult {
    const { timeline } = this;
    const gateways: SimulatedGateway[] = [];
    for (let index = 0; index < count; index++) {
      timeline.after(this.#random.between(0, 500), () => {
        gateways.push(new SimulatedGateway(`g${index}`, this));
        this.#write(timeline.now);
        this.#read(this.#changes);
      });
    }
    const disturbed = new Set<SimulatedGateway>();
    for (let time = 3000; time <= DURATION_MS; time += 100) {
      timeline.runUntil(time);
      for (const gateway of gateways) if (!gateway.agentsWork) disturbed.add(gateway);
    }
    const share = (ms: number) => ms / (DURATION_MS * DATABASE_CORES);
    const { heartbeats, events, changes } = this.#spent;
    return {
      gateways: count,
      database: { heartbeats: share(heartbeats), events: share(events), changes: share(changes) },
      applying: this.#applyingMs / (count * DURATION_MS),
      commitMs: this.#commits.sort((left, right) => left - right)[this.#commits.length >> 1] ?? Number.POSITIVE_INFINITY,
      disturbed: disturbed.size,
    };
  }

  send<T>(_from: SimulatedGateway, statement: () => T, answer: (result: T) => void): void {
    this.#execute("heartbeats", COSTS.heartbeat + COSTS.heartbeatRow * this.database.heartbeats.size, () => answer(statement()));
  }

  accusationDelay(): number {
    return 0;
  }

  acknowledged(): void {}

  violated(message: string): void {
    throw new Error(message);
  }

  #execute(kind: keyof ScaleResult["database"], costMs: number, done: () => void): void {
    const { timeline } = this;
    const core = this.#cores.indexOf(Math.min(...this.#cores));
    const end = Math.max(this.#cores[core] ?? 0, timeline.now) + costMs;
    this.#cores[core] = end;
    if (end <= DURATION_MS) this.#spent[kind] += costMs;
    timeline.after(end - timeline.now + WAIT_MS, done);
  }

  /** Commits what has gathered since a time. One commit of a gateway runs at a time, so slow commits grow larger. */
  #write(since: number): void {
    const { timeline } = this;
    const began = timeline.now;
    const seconds = Math.max(began - since, LOAD.tickMs) / 1000;
    const rows = LOAD.writingSessions * Math.min(1, seconds * LOAD.sectionsPerSecond);
    const changes = Math.floor(seconds * LOAD.turnsPerSecond * LOAD.changesPerTurn + this.#random.next());
    this.#execute("events", COSTS.tick + COSTS.tickRow * rows + (COSTS.turn * changes) / LOAD.changesPerTurn, () => {
      this.#commits.push(timeline.now - began);
      this.#changes += changes;
      if (changes > 0) for (const wake of this.#waiting.splice(0)) wake();
      timeline.after(began + LOAD.tickMs - timeline.now, () => this.#write(began));
    });
  }

  /** Reads and applies the changes after a position, as soon as there are any. */
  #read(position: number): void {
    const rows = this.#changes - position;
    if (rows === 0) this.#waiting.push(() => this.#read(position));
    else
      this.#execute("changes", COSTS.read + COSTS.readRow * rows, () => {
        const costMs = COSTS.sync + COSTS.apply * rows;
        this.#applyingMs += costMs;
        this.timeline.after(costMs, () => this.#read(position + rows));
      });
  }
}
