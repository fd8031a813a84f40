type Fields = Record<string, unknown>;

/** An event of a log, and the number of updates that report it: none, one or two. */
interface Event {
  readonly turnId: string;
  readonly name: string;
  readonly updates: 0 | 1 | 2;
}

interface Ask {
  readonly requestId: string;
  readonly turnId: string;
}

/** A turn of a session, identified by its name. */
export interface ModelTurn {
  readonly turnId: string;
  stopReason: "end_turn" | "cancelled" | null;
}

/** Sends the session's messages and assigns ids to its requests. */
export interface ModelSessionPorts {
  say(message: Fields): void;
  nextId(): number;
}

/** An in-memory model of a session. Its log and turns outlive connections. */
export class ModelSession {
  readonly sessionId: string;
  readonly log: Event[] = [];
  /** Received answers, by request. */
  readonly answers = new Map<string, unknown[]>();
  /** Executed turns, by the name that their client gave them. */
  readonly turns = new Map<string, ModelTurn>();
  readonly #ports: ModelSessionPorts;
  #waiting: { id: number; turnId: string }[] = [];
  #ask: Ask | null = null;
  /** Requests of the current connection by id. */
  #asked = new Map<number, string>();
  #isJoined = false;
  #others = 0;

  constructor(sessionId: string, ports: ModelSessionPorts) {
    this.sessionId = sessionId;
    this.#ports = ports;
  }

  /** The events that are reported, in order, each with its parts. */
  get told(): string[] {
    return this.log.flatMap(({ name, updates }) => Array.from({ length: updates }, (_, part) => `${name}.${part}`));
  }

  /** Whether a permission request is open. */
  get isAsking(): boolean {
    return this.#ask !== null;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** The connection was lost. */
  cut(): void {
    this.#waiting = [];
    this.#asked.clear();
    this.#isJoined = false;
  }

  /** Adds an event to the running turn. */
  work(updates: 0 | 1 | 2): void {
    const turn = this.#running;
    if (turn !== undefined) this.#append(turn.turnId, updates);
  }

  /** Makes the running turn request a permission. */
  ask(): void {
    const turn = this.#running;
    if (turn === undefined || this.#ask !== null) return;
    this.#append(turn.turnId, 0);
    this.#ask = { requestId: `${this.sessionId}-r${this.log.length}`, turnId: turn.turnId };
    if (this.#isJoined) this.#put(this.#ask);
  }

  /** Completes the running turn. */
  finish(): void {
    this.#end("end_turn");
  }

  /** Runs a turn of another client. */
  runByOther(): void {
    this.#run(`other-${++this.#others}`);
  }

  /** Opens the session for the client. */
  open(id: number, afterSeq: number): void {
    for (let seq = afterSeq + 1; seq <= this.log.length; seq++) this.#tell(seq);
    this.#isJoined = true;
    if (this.#ask !== null) this.#put(this.#ask);
    this.#ports.say({ id, result: { sessionId: this.sessionId, _meta: { epoch: "e", lastSeq: this.log.length } } });
  }

  /** Runs a turn for the client, or waits for the one that it has started under this name. */
  prompt(id: number, clientTurnId: string): void {
    if (!this.#isJoined) throw new Error(`A prompt came before ${this.sessionId} was open.`);
    const known = this.turns.get(clientTurnId);
    if (known?.stopReason != null) {
      this.#ports.say({ id, result: { stopReason: known.stopReason } });
      return;
    }
    const { turnId } = known ?? this.#run(clientTurnId);
    this.#waiting.push({ id, turnId });
  }

  /** Stops the running turn. */
  stop(): void {
    this.#end("cancelled");
  }

  /** Handles a cancelled call, which may be a prompt of this session. */
  withdraw(id: unknown): void {
    const prompt = this.#waiting.find((waiting) => waiting.id === id);
    if (prompt !== undefined && prompt.turnId === this.#running?.turnId) this.#end("cancelled");
  }

  /** Handles an answer of the client, which may be for a request of this session. */
  answered({ id, result }: Fields): void {
    const requestId = this.#asked.get(Number(id));
    if (requestId === undefined || this.#ask?.requestId !== requestId) return;
    this.#ask = null;
    this.answers.set(requestId, [...(this.answers.get(requestId) ?? []), result]);
  }

  get #running() {
    return [...this.turns.values()].find(({ stopReason }) => stopReason === null);
  }

  #run(name: string): ModelTurn {
    this.#end("end_turn");
    const turn = { turnId: `${this.sessionId}-t${this.turns.size + 1}`, stopReason: null };
    this.turns.set(name, turn);
    return turn;
  }

  #end(stopReason: "end_turn" | "cancelled"): void {
    const turn = this.#running;
    if (turn === undefined) return;
    turn.stopReason = stopReason;
    if (this.#ask !== null) {
      const { requestId } = this.#ask;
      this.#ask = null;
      for (const [id, asked] of this.#asked) {
        if (asked === requestId) this.#ports.say({ method: "$/cancel_request", params: { requestId: id } });
      }
    }
    const ended = this.#waiting.filter(({ turnId }) => turnId === turn.turnId);
    this.#waiting = this.#waiting.filter(({ turnId }) => turnId !== turn.turnId);
    for (const { id } of ended) this.#ports.say({ id, result: { stopReason } });
  }

  #put({ requestId, turnId }: Ask): void {
    const id = this.#ports.nextId();
    this.#asked.set(id, requestId);
    this.#ports.say({ id, method: "session/request_permission", params: { sessionId: this.sessionId, _meta: { requestId, turnId } } });
  }

  #append(turnId: string, updates: 0 | 1 | 2): void {
    this.log.push({ turnId, name: `${this.sessionId}-e${this.log.length + 1}`, updates });
    if (this.#isJoined) this.#tell(this.log.length);
  }

  #tell(seq: number): void {
    const { name, turnId, updates } = this.log[seq - 1] as Event;
    for (let part = 0; part < updates; part++) {
      const _meta = { turnId, ...(part === updates - 1 ? { seq } : {}) };
      const update = { sessionUpdate: "plan", name: `${name}.${part}`, _meta };
      this.#ports.say({ method: "session/update", params: { sessionId: this.sessionId, update } });
    }
  }
}
