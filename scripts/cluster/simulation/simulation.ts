import { Random } from "../../../concordance/simulation/random.ts";
import { Timeline } from "../../../concordance/simulation/timeline.ts";
import { simulateCommits } from "./commit-simulation.ts";
import type { Flaw } from "./flaws.ts";
import { ModelDatabase } from "./model-database.ts";
import { SimulatedGateway, type World } from "./simulated-gateway.ts";

export interface RunResult {
  /** The first invariant that was violated; null if none. */
  readonly violation: string | null;
  readonly events: number;
  readonly takeovers: number;
  /** Number of sessions whose agents have outlived a gateway. */
  readonly inherited: number;
}

/** A fault of the network between a gateway and the database: requests or responses are lost, or wait until it ends. */
interface LinkFault {
  readonly of: "requests" | "answers";
  readonly loses: boolean;
  /** Until this time, responses are only slow. */
  readonly from: number;
  readonly until: number;
}

const TAKEOVER_MS = 6000;
const GATEWAYS = 3;
const SESSIONS = ["s1", "s2", "s3"];
/** Duration of the faults, and of the quiet time after them, in ms. */
const FAULTS_MS = 60_000;
const QUIET_MS = 30_000;
const STEP_MS = 50;

/** Runs three gateways through random faults, and checks the invariants of ownership and of commits. Equal seeds give equal runs. */
export function simulate(seed: number, flaw: Flaw | null = null): RunResult {
  const result = new Simulation(seed, flaw).run();
  return { ...result, violation: result.violation ?? simulateCommits(seed, flaw) };
}

class Simulation implements World {
  readonly timeline = new Timeline();
  readonly database: ModelDatabase;
  readonly takeoverMs = TAKEOVER_MS;
  readonly flaw: Flaw | null;
  readonly #random: Random;
  /** Whether only the database fails. Then no gateway may be declared gone. */
  readonly #hasOnlyOutages: boolean;
  /** Share of the messages that are late by seconds. */
  readonly #lateness: number;
  readonly #links = new Map<SimulatedGateway, LinkFault>();
  /** Time until which a gateway gets no clients, so that only its heartbeats show it that it is gone. */
  readonly #avoidedUntil = new Map<SimulatedGateway, number>();
  readonly #acknowledged: { sessionId: string; number: number; text: string }[] = [];
  #gateways: SimulatedGateway[] = [];
  /** Gateways that were killed, and whose agents are left in a host. */
  readonly #killed = new Set<SimulatedGateway>();
  /** Time at which the supervisor starts the next gateway on the data folder of one that was killed. */
  readonly #restarts = new Map<SimulatedGateway, number>();
  #inherited = 0;
  #started = 0;
  #downUntil = 0;
  #violation: string | null = null;

  constructor(seed: number, flaw: Flaw | null) {
    this.#random = new Random(seed);
    this.flaw = flaw;
    this.database = new ModelDatabase(flaw);
    this.#hasOnlyOutages = this.#random.chance(0.15);
    this.#lateness = this.#hasOnlyOutages ? 0 : this.#random.pick([0, 0.01, 0.1]);
  }

  run(): RunResult {
    const { timeline } = this;
    const random = this.#random;
    while (timeline.now < FAULTS_MS + QUIET_MS && this.#violation === null) {
      this.#replaceEnded();
      if (timeline.now < FAULTS_MS && random.chance(0.02)) this.#fault();
      for (const gateway of this.#gateways) if (timeline.now >= (this.#avoidedUntil.get(gateway) ?? 0)) gateway.use(random.pick(SESSIONS));
      if (timeline.now < FAULTS_MS && random.chance(0.15)) random.pick(this.#gateways).release(random.pick(SESSIONS));
      timeline.runUntil(timeline.now + STEP_MS);
      this.#checkAgents();
    }
    this.#checkEnd();
    const inherited = this.#gateways.reduce((sum, gateway) => sum + gateway.inherited, this.#inherited);
    return {
      violation: this.#violation,
      events: this.#acknowledged.length,
      takeovers: this.#started - this.database.heartbeats.size,
      inherited,
    };
  }

  send<T>(from: SimulatedGateway, statement: () => T, answer: (result: T) => void): void {
    this.#carry(from, "requests", () => {
      if (this.timeline.now < this.#downUntil) return;
      const result = statement();
      this.#carry(from, "answers", () => answer(result));
    });
  }

  accusationDelay(): number {
    return this.#random.between(0, this.#random.chance(0.6) ? 3000 : 10);
  }

  acknowledged(sessionId: string, number: number, text: string): void {
    this.#acknowledged.push({ sessionId, number, text });
  }

  violated(message: string): void {
    this.#violation ??= `After ${Math.round(this.timeline.now)} ms: ${message}`;
  }

  #carry(gateway: SimulatedGateway, of: LinkFault["of"], arrive: () => void): void {
    const { timeline } = this;
    const link = this.#links.get(gateway);
    const isSlow = link !== undefined && timeline.now < link.from;
    const isHit = !isSlow && link?.of === of && timeline.now < link.until;
    if (isHit && link.loses) return;
    const slowMs = isSlow && of === "answers" ? this.#random.between(1700, 2300) : 0;
    const waitMs = isHit ? link.until - timeline.now : slowMs;
    // Each connection is on its own, so a statement can overtake an earlier one.
    const isLate = timeline.now < FAULTS_MS && this.#random.chance(this.#lateness);
    timeline.after(waitMs + this.#random.between(0.1, isLate ? 4000 : 20), arrive);
  }

  #fault(): void {
    const { timeline } = this;
    const random = this.#random;
    const gateway = random.pick(this.#gateways);
    // Most faults end around the takeover time, where the races are.
    const ms = random.chance(0.7) ? random.between(5000, 8000) : random.between(100, 12_000);
    const kind = this.#hasOnlyOutages ? "outage" : random.pick(["kill", "kill", "freeze", "freeze", "link", "link", "link", "outage"]);
    if (random.chance(0.7)) this.#avoidedUntil.set(gateway, timeline.now + ms + 4000);
    if (kind === "kill") {
      gateway.kill();
      this.#killed.add(gateway);
      if (random.chance(0.8)) this.#restarts.set(gateway, timeline.now + random.pick([random.between(100, 3000), ms]));
    } else if (kind === "link") {
      const from = timeline.now + random.pick([0, 2000]);
      this.#links.set(gateway, { of: random.pick(["requests", "answers"]), loses: random.chance(0.5), from, until: from + ms });
    } else if (kind === "freeze") {
      gateway.freeze();
      timeline.after(ms, () => gateway.wake());
    } else if (timeline.now > this.#downUntil + 2 * TAKEOVER_MS) this.#downUntil = timeline.now + ms;
  }

  /** A supervisor starts a new gateway for each that has ended. Clocks differ by up to 15 percent. */
  #replaceEnded(): void {
    for (const { hasEnded, inherited } of this.#gateways) if (hasEnded) this.#inherited += inherited;
    this.#gateways = this.#gateways.filter(({ hasEnded }) => !hasEnded);
    for (const [former, at] of this.#restarts) {
      if (this.timeline.now < at && this.#gateways.length > 0) continue;
      this.#restarts.delete(former);
      this.#start().succeed(former);
    }
    while (this.#gateways.length + this.#restarts.size < GATEWAYS) this.#start();
  }

  #start(): SimulatedGateway {
    const gateway = new SimulatedGateway(`g${++this.#started}`, this, this.#random.pick([0.85, 1.15]));
    this.#gateways.push(gateway);
    return gateway;
  }

  #working(sessionId: string): SimulatedGateway[] {
    return [...new Set([...this.#gateways, ...this.#killed])].filter((gateway) => gateway.owned.has(sessionId) && gateway.agentsWork);
  }

  #checkAgents(): void {
    for (const sessionId of SESSIONS) if (this.#working(sessionId).length > 1) this.violated(`${sessionId} has two working agents.`);
  }

  #checkEnd(): void {
    const { database } = this;
    for (const { sessionId, number, text } of this.#acknowledged) {
      if (database.logs.get(sessionId)?.get(number) !== text) this.violated(`The acknowledged section ${number} of ${sessionId} is lost.`);
    }
    for (const [sessionId, log] of database.logs) {
      if (new Set(log.values()).size < log.size) this.violated(`${sessionId} has a section twice.`);
      if ([...log.keys()].some((number) => number > log.size)) this.violated(`${sessionId} has a gap.`);
    }
    for (const sessionId of SESSIONS) if (this.#working(sessionId).length === 0) this.violated(`Nobody has continued ${sessionId}.`);
    if (this.#hasOnlyOutages && this.#started > GATEWAYS) this.violated("An outage of the database has cost a gateway.");
  }
}
