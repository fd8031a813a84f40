import type { Socket } from "node:net";
import type { LinkState } from "./links.ts";

/** Maximum number of buffered bytes before the source is paused. */
const MAX_BUFFERED_BYTES = 1_048_576;

/** Forwards one direction of a connection, in order, subject to the state of the link. */
export class Pipe {
  readonly #source: Socket;
  readonly #sink: Socket;
  readonly #state: () => LinkState;
  #waiting: { readonly bytes: Buffer; readonly due: number }[] = [];
  #timer: NodeJS.Timeout | undefined;
  #sourceIsOver = false;

  /** @param first bytes already read from the source */
  constructor(source: Socket, sink: Socket, state: () => LinkState, first?: Buffer) {
    this.#source = source;
    this.#sink = sink;
    this.#state = state;
    if (first !== undefined) this.#take(first);
    source.on("data", (bytes: Buffer) => this.#take(bytes));
    sink.on("drain", () => this.pump());
    source.on("close", () => {
      this.#sourceIsOver = true;
      this.pump();
    });
    sink.on("close", () => clearTimeout(this.#timer));
    this.pump();
  }

  /** Forwards all bytes that are due. Call it when the state of the link has changed. */
  pump(): void {
    clearTimeout(this.#timer);
    if (this.#state().isSilent) {
      // The sender eventually notices that nothing is received, as with an unplugged cable.
      this.#source.pause();
      return;
    }
    while (this.#sink.writableLength < MAX_BUFFERED_BYTES) {
      const [next] = this.#waiting;
      if (next === undefined) {
        // Forward the end of the connection only after all bytes.
        if (this.#sourceIsOver) this.#sink.destroy();
        else this.#source.resume();
        return;
      }
      const early = next.due - performance.now();
      if (early > 0) {
        this.#timer = setTimeout(() => this.pump(), Math.ceil(early));
        this.#source.resume();
        return;
      }
      this.#waiting.shift();
      this.#sink.write(next.bytes);
    }
    this.#source.pause();
  }

  #take(bytes: Buffer): void {
    this.#waiting.push({ bytes, due: performance.now() + this.#state().delayMs });
    this.pump();
  }
}
