/** Length of one message, in UTF-16 code units. */
const PIECE = 16_384;
/** Number of messages without a reply. Further input is combined, so that typing stays fast on a slow connection. */
const MAX_OPEN = 4;

/** Sends the input of a terminal in order, in messages of a limited size. */
export class InputQueue {
  readonly #send: (data: string) => Promise<unknown>;
  readonly #onError: (error: Error) => void;
  #waiting = "";
  #open = 0;

  /** @param onError called if a message fails. The rest of the input is then dropped, because it would have a gap */
  constructor(send: (data: string) => Promise<unknown>, onError: (error: Error) => void) {
    this.#send = send;
    this.#onError = onError;
  }

  add(data: string): void {
    this.#waiting += data;
    while (this.#waiting !== "" && this.#open < MAX_OPEN) {
      const splitsPair = (this.#waiting.codePointAt(PIECE - 1) ?? 0) > 0xffff;
      const piece = this.#waiting.slice(0, splitsPair ? PIECE - 1 : PIECE);
      this.#waiting = this.#waiting.slice(piece.length);
      void this.#transmit(piece.toWellFormed());
    }
  }

  async #transmit(piece: string): Promise<void> {
    this.#open++;
    await this.#send(piece).catch((error: Error) => {
      this.#waiting = "";
      this.#onError(error);
    });
    this.#open--;
    this.add("");
  }
}
