/** Sent first, because the client receives the response headers only with the first data. */
const OPENING = Buffer.from(": open\n\n");
/** Checks that the client still reads, and prevents proxies from closing an idle stream. */
const HEARTBEAT = Buffer.from(":\n\n");

/** Formats a message as a server-sent event. */
export function sseMessage(json: string): Buffer {
  return Buffer.from(`data: ${json}\n\n`);
}

/** Formats a comment, which clients ignore. */
export function sseComment(text: string): Buffer {
  return Buffer.from(`: ${text}\n\n`);
}

/** Queue of server-sent events for a client. Has at most one reader at a time; buffers events while there is none. */
export class OutboundStream {
  readonly #onTaken: () => void;
  #events: Buffer[] = [];
  #waitingBytes = 0;
  /** Number of bytes passed to the reader that the client has not read yet. Included in `#waitingBytes`. */
  #handedBytes = 0;
  #isRead = false;
  #isEnded = false;
  #wake: (() => void) | null = null;

  /** @param onTaken called when the client has read data */
  constructor(onTaken: () => void) {
    this.#onTaken = onTaken;
  }

  /** Number of bytes that the client has not read yet. */
  get waitingBytes(): number {
    return this.#waitingBytes;
  }

  get isRead(): boolean {
    return this.#isRead;
  }

  push(event: Buffer): void {
    if (this.#isEnded) return;
    this.#events.push(event);
    this.#waitingBytes += event.length;
    this.#wake?.();
  }

  /** Sends a heartbeat unless other data is waiting. */
  sendHeartbeat(): void {
    if (this.#waitingBytes === 0) this.push(HEARTBEAT);
  }

  /** Removes and returns the events that were not passed to a reader. */
  withdraw(): Buffer[] {
    const events = this.#events.splice(0);
    this.#waitingBytes = this.#handedBytes;
    return events;
  }

  /** Ends the stream after the waiting events have been read. */
  end(): void {
    this.#isEnded = true;
    this.#wake?.();
  }

  /**
   * Reads the stream to its end. Each chunk is requested when the client has read the previous one. If the reader
   * disconnects, the last chunk is lost.
   *
   * @param gone aborted when the reader has disconnected or has read everything
   * @throws Error if there already is a reader
   */
  read(gone: AbortSignal): AsyncGenerator<Buffer> {
    if (this.#isRead) throw new Error("The stream already has a reader.");
    this.#isRead = !gone.aborted;
    const leave = () => {
      this.#isRead = false;
      this.#taken();
      this.#wake?.();
    };
    gone.addEventListener("abort", leave, { once: true });
    return this.#pieces(gone);
  }

  async *#pieces(gone: AbortSignal): AsyncGenerator<Buffer> {
    yield OPENING;
    while (!gone.aborted) {
      if (this.#events.length > 0) {
        const piece = Buffer.concat(this.#events.splice(0));
        this.#handedBytes = piece.length;
        yield piece;
        if (!gone.aborted) this.#taken();
      } else if (this.#isEnded) return;
      else await new Promise<void>((resolve) => (this.#wake = resolve));
    }
  }

  #taken(): void {
    if (this.#handedBytes === 0) return;
    this.#waitingBytes -= this.#handedBytes;
    this.#handedBytes = 0;
    this.#onTaken();
  }
}
