import type { HostTaken } from "../../../generated/gateway/types.ts";
import type { SessionLog } from "../log/session-log.ts";
import type { HostLink, HostMessage } from "./host-link.ts";
import { isStreamedText } from "./host-protocol.ts";

/** Time in ms and number of pieces after which streamed text is acknowledged. The agent host throttles an agent only much later. */
const TEXT_MS = 200;
const TEXT_PIECES = 32;
/** Minimum time between two writes of such acknowledgements, in ms. */
const INTERVAL_MS = 20;

type Link = Pick<HostLink, "queueTaken" | "flushTaken" | "sendSoon">;
type Log = Pick<SessionLog, "id" | "lastSeq" | "whenCommitted">;

/**
 * Reports to an agent host what becomes of the inputs of a session. `taken` must precede each commit, because it alone keeps the next gateway
 * from repeating events. `committed` only lets the host drop the inputs, so one covers many.
 */
export class InputReceipts {
  readonly #link: Link;
  readonly #log: Log;
  /** The latest `taken`, until its inputs are appended. */
  #taken: HostTaken | undefined;
  #lastAppended = 0;
  #unacknowledged = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(link: Link, log: Log) {
    this.#link = link;
    this.#log = log;
  }

  /** Queues `taken` for the inputs among some messages, unless the latest one still holds. */
  announce(messages: readonly HostMessage[]): void {
    const first = messages.find((message) => message.type === "input")?.n;
    const n = messages.findLast((message) => message.type === "input")?.n;
    const { id: sessionId, lastSeq: seq } = this.#log;
    if (first === undefined || n === undefined || (this.#taken?.n === n && this.#taken.seq === seq)) return;
    this.#taken = { type: "taken", sessionId, first, n, seq };
    this.#link.queueTaken(this.#taken);
  }

  /** Sends `taken`. Returns whether the events of the messages may be appended now; false while the connection is full. */
  take(messages: readonly HostMessage[]): boolean {
    this.announce(messages);
    return this.#taken === undefined || this.#link.flushTaken();
  }

  /** Schedules `committed` for the messages that were taken last. */
  appended(messages: readonly HostMessage[]): void {
    if (this.#taken === undefined) return;
    this.#lastAppended = this.#taken.n;
    this.#taken = undefined;
    this.#unacknowledged += messages.length;
    const isText = messages.every((message) => message.type === "input" && isStreamedText(message.input));
    if (this.#unacknowledged >= TEXT_PIECES || !isText) this.#acknowledge(0);
    else this.#timer ??= setTimeout(() => this.#acknowledge(INTERVAL_MS), TEXT_MS).unref();
  }

  #acknowledge(intervalMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#unacknowledged = 0;
    const committed = { type: "committed", sessionId: this.#log.id, n: this.#lastAppended } as const;
    void this.#log.whenCommitted(this.#log.lastSeq).then(() => this.#link.sendSoon(committed, intervalMs));
  }
}
