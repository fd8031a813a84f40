import type { ClientHttp2Session, ClientHttp2Stream, IncomingHttpHeaders } from "node:http2";
import { Duplex, finished, type Readable, type Writable } from "node:stream";
import { parsedRecord } from "../../../core/util/json.ts";
import { workGuard } from "../../../core/util/work-guard.ts";
import type { RunningProcess } from "../../process/process-group.ts";
import { AgentError } from "../../runtime/agent-runtime.ts";
import { parseSystemError } from "./runner-replies.ts";

const MAX_REPLY_BYTES = 4 * 1024 * 1024;
/** Bytes that the runner may send ahead on one stream, and on all. */
const STREAM_WINDOW = 256 * 1024;
const SESSION_WINDOW = 16 * 1024 * 1024;
/** In MB. It includes the input that programs have not read yet. */
const MAX_SESSION_MEMORY = 1024;
/** Number of steps in which a timeout passes. A pause of this process counts as one, because the runner may have been paused too. */
const TIMEOUT_STEPS = 10;

export type Parser<T> = (reply: Readonly<Record<string, unknown>>) => T | null;

/** HTTP/2 connection to a runner, which is not trusted: the connection closes if a reply is late, too large or invalid. */
export class RunnerConnection {
  /** Resolves with the reason, for the log. */
  readonly closed: Promise<string>;
  readonly #session: ClientHttp2Session;
  readonly #closing = Promise.withResolvers<string>();

  constructor({ stdin, stdout }: Pick<RunningProcess, "stdin" | "stdout">) {
    this.closed = this.#closing.promise;
    const pipes = joinPipes(stdin, stdout, () => this.close("its runner has exited"));
    // An import would load the module at each start of a gateway.
    this.#session = process.getBuiltinModule("node:http2").connect("http://runner", {
      createConnection: () => pipes,
      settings: { enablePush: false, initialWindowSize: STREAM_WINDOW },
      maxSessionMemory: MAX_SESSION_MEMORY,
    });
    this.#session.once("connect", () => {
      if (!this.#session.destroyed) this.#session.setLocalWindowSize(SESSION_WINDOW);
    });
    for (const event of ["error", "goaway", "close"]) this.#session.on(event, () => this.close("the connection to its runner has ended"));
    void this.closed.then(() => pipes.destroy());
  }

  get isClosed(): boolean {
    return this.#session.destroyed;
  }

  /** Closes the connection. Returns the error for requests that have failed with it. */
  close(reason: string): AgentError {
    this.#closing.resolve(reason);
    this.#session.destroy();
    return sandboxEnded();
  }

  /** Opens a stream, and sends `body` as its whole content if given. @throws AgentError if the connection is closed */
  request(path: string, body?: object): ClientHttp2Stream {
    if (this.isClosed) throw sandboxEnded();
    const stream = this.#session.request({ ":method": "POST", ":path": path }).on("error", () => undefined);
    return body === undefined ? stream : stream.end(JSON.stringify(body));
  }

  /** Waits for the headers of a response. Call it at once after `request`. @throws NodeJS.ErrnoException that the runner reports */
  async response(stream: ClientHttp2Stream): Promise<IncomingHttpHeaders> {
    const headers = await new Promise<IncomingHttpHeaders | null>((resolve) => {
      stream.once("response", resolve).once("close", () => resolve(null));
    });
    if (headers === null) throw this.close("its runner has dropped a request");
    const error = parseSystemError(headers);
    if (error === null) return headers;
    stream.destroy();
    throw error;
  }

  /** Reads the body of a response. */
  async reply<T>(stream: ClientHttp2Stream, parse: Parser<T>): Promise<T> {
    let text = "";
    stream.setEncoding("utf8").on("data", (piece: string) => {
      if (text.length + piece.length > MAX_REPLY_BYTES) this.close("its runner has sent too large a reply");
      else text += piece;
    });
    if (!stream.destroyed) await new Promise((resolve) => stream.once("end", resolve).once("close", resolve));
    if (this.isClosed) throw sandboxEnded();
    const record = parsedRecord(text);
    const reply = record === null ? null : parse(record);
    if (reply === null) throw this.close("its runner has sent an invalid reply");
    return reply;
  }

  /** Waits for work of the runner, and closes the connection if it takes too long. Time does not count while the cluster's guard holds work. */
  async within<T>(ms: number, work: Promise<T>): Promise<T> {
    let steps = 0;
    const timer = setInterval(() => {
      if (!workGuard()?.isHeld && ++steps >= TIMEOUT_STEPS) this.close("its runner does not answer");
    }, ms / TIMEOUT_STEPS);
    return work.finally(() => clearInterval(timer));
  }
}

/**
 * Joins two pipes to a stream that neither ends nor fails. Node.js would shut such a stream down, and throw an uncatchable assertion if
 * HTTP/2 wrote to it meanwhile.
 */
function joinPipes(input: Writable, output: Readable, onEnd: () => void): Duplex {
  const pipes = new Duplex({
    read: () => void output.resume(),
    // One write for a batch of frames, so that the runner wakes once.
    writev: (batch, done) => void input.write(Buffer.concat(batch.map(({ chunk }) => chunk)), () => done()),
    destroy(error, done) {
      input.destroy();
      output.destroy();
      done(error);
    },
  });
  output.on("data", (chunk: Buffer) => {
    if (!pipes.push(chunk)) output.pause();
  });
  finished(output, { writable: false }, onEnd);
  input.on("error", onEnd);
  return pipes;
}

export function sandboxEnded(): AgentError {
  return new AgentError({ code: "AGENT_UNAVAILABLE", message: "The session's sandbox has ended." }, { isSafe: true });
}
