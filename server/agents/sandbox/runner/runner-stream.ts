import type { ClientHttp2Stream } from "node:http2";
import { Duplex } from "node:stream";

/**
 * A pipe or connection of a sandbox. It behaves like a socket, which an HTTP/2 stream does not: what it has received stays readable when
 * the sandbox ends, and `http.Server` can use it.
 */
export class RunnerStream extends Duplex {
  readonly #stream: ClientHttp2Stream;

  constructor(stream: ClientHttp2Stream) {
    super();
    this.#stream = stream;
    // The other side may close at any time.
    this.on("error", () => undefined);
    stream.on("data", (chunk: Buffer) => {
      if (!this.push(chunk)) stream.pause();
    });
    stream.once("end", () => this.push(null));
    stream.once("close", () => {
      if (this.readableEnded) this.destroy();
      else this.once("end", () => this.destroy()).push(null);
    });
  }

  override _read(): void {
    this.#stream.resume();
  }

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    // An error would discard what has not been read yet.
    if (this.#stream.writable) this.#stream.write(chunk, () => done());
    else done();
  }

  /** HTTP writes a chunk in several parts. Each would wait for the one before it, and wake the runner and the program. */
  override _writev(parts: { chunk: Buffer }[], done: () => void): void {
    this._write(Buffer.concat(parts.map(({ chunk }) => chunk)), "buffer", done);
  }

  override _final(done: () => void): void {
    this.#stream.end(() => done());
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#stream.destroy();
    done(error);
  }
}
