import type { HostTaken } from "../../../generated/gateway/types.ts";
import type { OutputLog } from "../agent/driven-turn.ts";
import type { Input } from "../state/session-machine.ts";

/** Number of bytes that agents may send while no gateway is there. Beyond it they wait. */
const HELD_BYTES = 16 * 1024 * 1024;

/** Sends the JSON of an input to the gateway. */
export type SendInput = (n: number, json: string) => void;

interface HeldInput {
  readonly n: number;
  readonly json: string;
  /** End of the log before the events of the input; null if the gateway has not taken it. */
  seq: number | null;
}

/**
 * Numbers what an agent sends, and holds it until a gateway has committed it. For the agent it takes the place of the session's log: its
 * output is throttled by what was committed.
 */
export class HeldInputs implements OutputLog {
  readonly #send: SendInput;
  readonly #held: HeldInput[] = [];
  #last = 0;
  #size = 0;
  #heldSize = 0;
  #isAttached = true;
  #isDiscarded = false;
  #waiting: { readonly n: number; readonly resolve: () => void }[] = [];

  constructor(send: SendInput) {
    this.#send = send;
  }

  /** Whether a gateway has taken over. */
  get isAttached(): boolean {
    return this.#isAttached;
  }

  get size(): number {
    return this.#size;
  }

  get lastSeq(): number {
    return this.#last;
  }

  get committedSeq(): number {
    if (!this.#isAttached && this.#heldSize <= HELD_BYTES) return this.#last;
    return (this.#held[0]?.n ?? this.#last + 1) - 1;
  }

  get isEmpty(): boolean {
    return this.#held.length === 0;
  }

  /** A gateway starts an agent. */
  start(): void {
    this.#isAttached = true;
    this.#isDiscarded = false;
  }

  /** No gateway needs the agent's past or future output. */
  discard(): void {
    this.#isDiscarded = true;
    this.committed(this.#last);
  }

  add(input: Input): void {
    if (this.#isDiscarded) return;
    const json = JSON.stringify(input);
    this.#held.push({ n: ++this.#last, json, seq: null });
    this.#size += json.length;
    this.#heldSize += json.length;
    // The next gateway gets it with everything else that its log does not contain.
    if (this.#isAttached) this.#send(this.#last, json);
  }

  whenCommitted(n: number): Promise<void> {
    if (n <= this.committedSeq) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push({ n, resolve }));
  }

  /** The gateway is about to append the events of some inputs to a log that ends at `seq`. */
  taken({ first, n, seq }: Pick<HostTaken, "first" | "n" | "seq">): void {
    for (const held of this.#held) if (held.n >= first && held.n <= n) held.seq = seq;
  }

  /** The gateway has committed everything up to `n`. */
  committed(n: number): void {
    const count = this.#held.findIndex((held) => held.n > n);
    for (const { json } of this.#held.splice(0, count === -1 ? this.#held.length : count)) this.#heldSize -= json.length;
    this.#release();
  }

  /** The gateway is gone. */
  detach(): void {
    this.#isAttached = false;
    this.#release();
  }

  /** Sends a new gateway everything that its log does not contain. `seq` is the last event of that log. */
  resume(seq: number): void {
    this.#isAttached = true;
    this.committed(this.#held.findLast((held) => held.seq !== null && held.seq < seq)?.n ?? 0);
    for (const held of this.#held) {
      held.seq = null;
      this.#send(held.n, held.json);
    }
  }

  #release(): void {
    const reached = this.committedSeq;
    const due = this.#waiting.filter(({ n }) => n <= reached);
    this.#waiting = this.#waiting.filter(({ n }) => n > reached);
    for (const { resolve } of due) resolve();
  }
}
