import type { Socket } from "node:net";
import { textFrame } from "./text-frame.ts";

/**
 * Sends WebSocket frames of a server in batches: all frames of one event go out with one system call, after pending promise
 * callbacks. Separate system calls would cost more than everything else in a response. Pings and close frames of the WebSocket go
 * out between frames. They never split a frame, because there is no compression.
 */
export class FrameWriter {
  readonly #socket: Socket;
  readonly #maxUnsent: number;
  readonly #onFull: () => void;
  #frames: Buffer[] = [];
  #waitingBytes = 0;
  #taken: (() => void)[] = [];
  #isFull = false;

  /** @param onFull called once, when more than `maxUnsent` bytes of earlier events are unsent; nothing is sent after it */
  constructor(socket: Socket, maxUnsent: number, onFull: () => void) {
    this.#socket = socket;
    this.#maxUnsent = maxUnsent;
    this.#onFull = onFull;
  }

  /** Bytes not yet sent. */
  get unsent(): number {
    return this.#socket.writableLength + this.#waitingBytes;
  }

  /**
   * @param frame text, or an encoded frame that is shared between connections
   * @param taken called when this frame and all earlier ones have been passed to the system
   */
  send(frame: string | Buffer, taken?: () => void): void {
    if (this.#isFull) return;
    if (this.#frames.length === 0) {
      if (this.#socket.writableLength > this.#maxUnsent) {
        this.#isFull = true;
        this.#onFull();
        return;
      }
      process.nextTick(this.flush);
    }
    const bytes = typeof frame === "string" ? textFrame(frame) : frame;
    this.#frames.push(bytes);
    this.#waitingBytes += bytes.length;
    if (taken !== undefined) this.#taken.push(taken);
  }

  /** Sends the collected frames now, for example before closing the connection. */
  readonly flush = (): void => {
    const frames = this.#frames;
    if (frames.length === 0) return;
    const taken = this.#taken;
    this.#frames = [];
    this.#waitingBytes = 0;
    this.#taken = [];
    if (!this.#socket.writable) return;
    const [first] = frames;
    const bytes = frames.length === 1 && first !== undefined ? first : Buffer.concat(frames);
    if (taken.length === 0) {
      this.#socket.write(bytes);
      return;
    }
    this.#socket.write(bytes, (error) => {
      if (!error) for (const notify of taken) notify();
    });
  };
}
