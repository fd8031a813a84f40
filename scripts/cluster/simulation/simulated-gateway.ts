import type { Timeline } from "../../../concordance/simulation/timeline.ts";
import {
  answered,
  answerTime,
  type DetectorState,
  type Heartbeat,
  heartbeatInterval,
  mayContinue,
  startDetector,
  worksUntil,
} from "../../../server/cluster/membership/failure-detector.ts";
import type { Flaw } from "./flaws.ts";
import type { ModelDatabase } from "./model-database.ts";

/** Everything around a gateway. */
export interface World {
  readonly timeline: Timeline;
  readonly database: ModelDatabase;
  readonly takeoverMs: number;
  readonly flaw: Flaw | null;
  /** Carries a statement to the database, and its response back. Either may be late, or lost. */
  send<T>(from: SimulatedGateway, statement: () => T, answer: (result: T) => void): void;
  /** Returns the time between the decision to accuse a gateway and the statement, in ms. */
  accusationDelay(): number;
  acknowledged(sessionId: string, number: number, text: string): void;
  violated(message: string): void;
}

interface Owned {
  readonly serial: number;
  /** Number of the last section that was acknowledged. */
  number: number;
  isAppending: boolean;
}

/** Time after which the response to a statement counts as lost, and the delay before it is repeated, in ms. */
const RESPONSE_MS = 1500;
const RETRY_MS = 100;

/** A gateway that sends heartbeats, claims sessions, runs an agent in each, and appends. Its decisions about time are those of the product. */
export class SimulatedGateway {
  readonly id: string;
  readonly owned = new Map<string, Owned>();
  hasEnded = false;
  /** Whether its agents are left in their host, after it was killed. */
  hasLeftAgents = false;
  /** Number of the sessions that it has inherited with their agents. */
  inherited = 0;
  readonly #world: World;
  /** Speed of its clock. */
  readonly #rate: number;
  /** Sessions that are being claimed or released. */
  readonly #busy = new Set<string>();
  /** Actions that wait while the process is frozen; null while it runs. */
  #frozen: (() => void)[] | null = null;
  #watch: DetectorState;
  #confirmedAt = Number.NEGATIVE_INFINITY;
  #serial = 0;
  #isAccusing = false;
  /** It serves only when it has succeeded its predecessor. */
  #isSucceeding = false;

  constructor(id: string, world: World, rate = 1) {
    this.id = id;
    this.#world = world;
    this.#rate = rate;
    this.#watch = startDetector(this.#now);
    world.database.join(id, world.takeoverMs);
    this.#sendHeartbeat();
  }

  /** Whether its agents are working. Their guard is another process, which holds them also while the gateway is frozen. */
  get agentsWork(): boolean {
    if (this.hasEnded && !this.hasLeftAgents) return false;
    if (this.hasEnded && this.#world.flaw === "host without a permit") return true;
    return (this.#frozen !== null && this.#world.flaw === "no guard") || this.#now < worksUntil(this.#confirmedAt, this.#world.takeoverMs);
  }

  kill(): void {
    this.hasLeftAgents ||= !this.hasEnded;
    this.hasEnded = true;
  }

  /** Takes the data folder of a gateway that was killed: holds the agents in its host, and continues them or ends them. */
  succeed(former: SimulatedGateway): void {
    const { database, flaw } = this.#world;
    const sessionIds = [...former.owned.keys()];
    const agents = sessionIds.map((sessionId) => ({ sessionId }));
    former.hasLeftAgents = false;
    this.#isSucceeding = true;
    const onAnswer = (claimed: readonly string[]) => {
      this.#isSucceeding = false;
      const inherited = flaw === "heir without claims" ? sessionIds : claimed;
      if (!mayContinue(agents, new Set(inherited))) return;
      this.inherited = inherited.length;
      // The agents work before their logs are read.
      for (const sessionId of sessionIds) {
        const owned = { serial: 0, number: 0, isAppending: true };
        this.owned.set(sessionId, owned);
        this.#persist(
          () => database.lastNumber(sessionId),
          (number) => Object.assign(owned, { number, isAppending: false }),
        );
      }
    };
    this.#persist(() => database.succeed(this.id, former.id, sessionIds), onAnswer);
  }

  freeze(): void {
    this.#frozen ??= [];
  }

  wake(): void {
    const waiting = this.#frozen ?? [];
    this.#frozen = null;
    for (const action of waiting) this.#act(action);
  }

  /** A client uses a session: the gateway claims it, or its agent writes an event. */
  use(sessionId: string): void {
    this.#act(() => {
      const owned = this.owned.get(sessionId);
      if (owned === undefined) this.#claim(sessionId);
      else if (!owned.isAppending) this.#append(sessionId, owned);
    });
  }

  /** Releases a session if it is idle. */
  release(sessionId: string): void {
    this.#act(() => {
      const owned = this.owned.get(sessionId);
      if (owned === undefined || owned.isAppending) return;
      this.owned.delete(sessionId);
      this.#busy.add(sessionId);
      this.#persist(
        () => this.#world.database.release(this.id, sessionId, owned.serial),
        () => this.#busy.delete(sessionId),
      );
    });
  }

  get #now(): number {
    return this.#world.timeline.now * this.#rate;
  }

  #act(action: () => void): void {
    if (this.hasEnded) return;
    if (this.#frozen === null) action();
    else this.#frozen.push(action);
  }

  #after(ms: number, action: () => void): void {
    this.#world.timeline.after(ms / this.#rate, () => this.#act(action));
  }

  #once<T>(statement: () => T, answerMs: number, onAnswer: (result: T) => void, onLoss: () => void): void {
    let isOver = false;
    const first = (action: () => void) => {
      if (!isOver) action();
      isOver = true;
    };
    this.#world.send(this, statement, (result) => this.#act(() => first(() => onAnswer(result))));
    this.#after(answerMs, () => first(onLoss));
  }

  #persist<T>(statement: (attempt: number) => T, onAnswer: (result: T, attempt: number) => void, attempt = 0): void {
    const again = () => this.#after(RETRY_MS, () => this.#persist(statement, onAnswer, attempt + 1));
    this.#once(
      () => statement(attempt),
      RESPONSE_MS,
      (result) => onAnswer(result, attempt),
      again,
    );
  }

  #sendHeartbeat(): void {
    const { database, takeoverMs, flaw } = this.#world;
    const sentAt = this.#now;
    const next = () => this.#after(heartbeatInterval(takeoverMs), () => this.#sendHeartbeat());
    const onAnswer = (heartbeats: ReturnType<ModelDatabase["heartbeat"]>) => {
      if (heartbeats === null) return this.#end();
      const receivedAt = this.#now;
      this.#confirmedAt = flaw === "hold from the answer" ? receivedAt : sentAt;
      const known = flaw === "no steadiness" ? { ...this.#watch, answeredAt: receivedAt } : this.#watch;
      const { watch, accused, gone } = answered(known, { sentAt, receivedAt, heartbeats });
      this.#watch = watch;
      if (accused[0] !== undefined) this.#accuse(accused[0]);
      if (gone.length > 0)
        this.#persist(
          () => database.orphans(),
          (orphans) => orphans.map((sessionId) => this.#claim(sessionId)),
        );
      next();
    };
    this.#once(() => database.heartbeat(this.id), answerTime(takeoverMs), onAnswer, next);
  }

  /** One accusation runs at a time. */
  #accuse({ id, count }: Heartbeat): void {
    if (this.#isAccusing) return;
    this.#isAccusing = true;
    const end = () => {
      this.#isAccusing = false;
    };
    this.#after(this.#world.accusationDelay(), () => this.#once(() => this.#world.database.declareGone(id, count), RESPONSE_MS, end, end));
  }

  #claim(sessionId: string): void {
    const { database, flaw } = this.#world;
    if (this.#isSucceeding || this.#busy.has(sessionId) || this.owned.has(sessionId)) return;
    this.#busy.add(sessionId);
    const serial = ++this.#serial;
    const early = database.lastNumber(sessionId);
    const start = (number: number) => {
      this.#busy.delete(sessionId);
      this.owned.set(sessionId, { serial, number: flaw === "read before the claim" ? early : number, isAppending: false });
    };
    this.#persist(
      () => database.claim(this.id, sessionId, serial),
      (result) => {
        if (result === "fenced") this.#end();
        else if (result === "taken") this.#persist(() => database.lastNumber(sessionId), start);
        else this.#busy.delete(sessionId);
      },
    );
  }

  #append(sessionId: string, owned: Owned): void {
    const { database, flaw } = this.#world;
    const text = `${this.id} ${++this.#serial}`;
    const first = owned.number + 1;
    const numberOf = (attempt: number) => first + (flaw === "new number for a repetition" ? attempt : 0);
    owned.isAppending = true;
    this.#persist(
      (attempt) => database.append(this.id, sessionId, numberOf(attempt), text, attempt > 0),
      (result, attempt) => {
        if (result === "taken") this.#world.violated(`Two gateways have written the section ${first} of ${sessionId}.`);
        if (result !== "stored") return this.#end();
        owned.number = numberOf(attempt);
        owned.isAppending = false;
        this.#world.acknowledged(sessionId, owned.number, text);
      },
    );
  }

  #end(): void {
    this.hasEnded = true;
  }
}
