import type { FromModelThread, ModelEnd, ModelPart } from "../model-request.ts";
import type { PartSink } from "./stream-request.ts";

/** Time for which parts are collected, in ms. Each message costs the main thread more than its text. */
const COLLECT_MS = 5;
/** Text of a request that may be waiting for the main thread, in UTF-16 units. */
const WINDOW_UNITS = 256 * 1024;

/** Parts of an answer, and its end. */
interface AnswerSink extends PartSink {
  end(end: ModelEnd): void;
}

interface OpenAnswer {
  parts: ModelPart[];
  /** Text that the main thread has not processed. */
  waitingUnits: number;
  /** Resolves when there is room again; null if there is. */
  room: PromiseWithResolvers<void> | null;
}

/** Collects what happens in the thread of the models, and sends it to the main thread in few messages. */
export class Outbox {
  readonly #post: (message: FromModelThread) => void;
  readonly #answers = new Map<number, OpenAnswer>();
  #ends: [number, ModelEnd][] = [];
  #unavailable: readonly string[] | null = null;
  #timer: NodeJS.Timeout | undefined;

  constructor(post: (message: FromModelThread) => void) {
    this.#post = post;
  }

  /** @param cancelled its answer does not wait for the main thread any more */
  open(id: number, cancelled: AbortSignal): AnswerSink {
    const answer: OpenAnswer = { parts: [], waitingUnits: 0, room: null };
    this.#answers.set(id, answer);
    cancelled.addEventListener("abort", () => answer.room?.resolve());
    return {
      add: (part) => {
        const last = answer.parts.at(-1);
        if (part.type === "call") answer.parts.push(part);
        else if (last?.type === part.type) last.text += part.text;
        else if (part.text !== "") answer.parts.push({ ...part });
        if (part.type !== "call") answer.waitingUnits += part.text.length;
        this.#timer ??= setTimeout(() => this.#flush(), COLLECT_MS);
      },
      ready: () => {
        if (answer.waitingUnits <= WINDOW_UNITS || cancelled.aborted) return Promise.resolve();
        answer.room ??= Promise.withResolvers();
        return answer.room.promise;
      },
      end: (end) => {
        this.#ends.push([id, end]);
        this.#flush();
        this.#answers.delete(id);
      },
    };
  }

  /** Called when the main thread has processed text. */
  taken(id: number, units: number): void {
    const answer = this.#answers.get(id);
    if (answer === undefined) return;
    answer.waitingUnits -= units;
    if (answer.waitingUnits > WINDOW_UNITS) return;
    answer.room?.resolve();
    answer.room = null;
  }

  /** Reports the endpoints that are unavailable. */
  unavailable(urls: readonly string[]): void {
    this.#unavailable = urls;
    this.#flush();
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const parts: [number, ModelPart[]][] = [];
    for (const [id, answer] of this.#answers) {
      if (answer.parts.length === 0) continue;
      parts.push([id, answer.parts]);
      answer.parts = [];
    }
    this.#post({ parts, ends: this.#ends, unavailable: this.#unavailable });
    this.#ends = [];
    this.#unavailable = null;
  }
}
