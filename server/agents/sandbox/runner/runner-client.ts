import { randomUUID } from "node:crypto";
import type { ClientHttp2Stream } from "node:http2";
import { connect, type Socket } from "node:net";
import { Duplex } from "node:stream";
import { waitAtMost } from "../../../../packages/async/timeout.ts";
import type { Connection, SocketTable } from "../../../../packages/network/tcp-sockets.ts";
import { OwnPorts } from "../../process/own-ports.ts";
import type { Command, ExitStatus, RunningProcess } from "../../process/process-group.ts";
import { unconnectedSockets } from "../../process/process-table.ts";
import type { SandboxProcess } from "../../process/sandbox.ts";
import type { Parser, RunnerConnection } from "./runner-connection.ts";
import { parseEnds, parseExitStatus, parseInodes, parsePort, parseProcesses, parseProcessId, parseSocketTable } from "./runner-replies.ts";

/** Time in ms for the first reply, which includes the start of a container, and for later ones. */
const HELLO_MS = 60_000;
const REPLY_MS = 10_000;
/** Open connections to one port. Further ones wait. */
const MAX_CONNECTIONS = 256;
const KILLED: ExitStatus = { exitCode: null, signal: "SIGKILL" };

type Accept = (connection: Duplex, ends: Partial<Connection>) => void;

/** Requests to `runner.mjs`. They reject with an `AgentError` if the sandbox ends. */
export class RunnerClient {
  /** Its requests have no time limit: looking at a busy sandbox must not end it. */
  readonly ports = new OwnPorts({
    socketTable: () => this.#socketTable(),
    ownSockets: (sockets) => this.#ask("ownSockets", { inodes: sockets.map(({ id }) => id) }, parseInodes),
    connect: async (port) => {
      const stream = this.#connection.request(`/connect/${port}`);
      await this.#connection.response(stream);
      return new RunnerStream(stream);
    },
  });
  readonly #connection: RunnerConnection;
  readonly #stopped: () => Promise<void>;
  readonly #replyMs: number;
  #started = 0;
  /** Set until a program uses it. */
  #bypass: Socket | undefined;
  /** ID of a process in the sandbox's network; undefined if this machine has none. */
  #networkPid: number | undefined;
  /** Number of ports on which the runner listens. */
  #listeners = 0;
  /** Whether the last socket table had further listeners. */
  #hasOtherListeners = false;

  /** @param stopped resolves when the processes of the sandbox have exited, after the connection has closed */
  constructor(connection: RunnerConnection, stopped: () => Promise<void>, replyMs = REPLY_MS) {
    this.#connection = connection;
    this.#stopped = stopped;
    this.#replyMs = replyMs;
  }

  /** Waits until the runner has started. */
  async hello(id: string): Promise<void> {
    await this.#call("hello", { id }, Object, HELLO_MS);
  }

  /**
   * Prepares a path for the output of one streaming program that does not wake the runner: `cat` copies it to a socket. The program does not
   * get that socket, because it could send descriptors whose closing blocks this process. Does nothing if the sandbox's files are out of
   * reach, as in a virtual machine, or if it lacks `cat`. Call it before the first program starts, which could redirect the socket's path.
   *
   * @param pid ID of a process of the sandbox on this machine
   */
  async openBypass(pid: number): Promise<void> {
    const path = `/dev/shm/${randomUUID()}`;
    if ((await this.#call("bypass", { path }, Object).catch(() => null)) === null) return;
    const socket = connect(`/proc/${pid}/root${path}`).on("error", () => undefined);
    // The first byte shows that the path works.
    const greeted = new Promise((resolve) => socket.once("readable", resolve).once("close", resolve));
    await waitAtMost(Promise.race([greeted, this.#connection.closed]), this.#replyMs);
    if (socket.read(1) === null) socket.destroy();
    else this.#bypass = socket;
    void this.#connection.closed.then(() => this.#bypass?.destroy());
  }

  /** Lets `ports` read the counters of the sandbox's network through one of its processes, which does not wake the runner. */
  watchNetworkOf(pid: number | undefined): void {
    this.#networkPid = pid;
  }

  async #socketTable(): Promise<SocketTable> {
    // The kernel takes milliseconds for each table, however short. Counters can be off while connections close, so they never hide a known port.
    if (!this.#hasOtherListeners && this.#networkPid !== undefined && unconnectedSockets(this.#networkPid) === this.#listeners) return "";
    const table = await this.#ask("socketTable", {}, parseSocketTable);
    this.#hasOtherListeners = table.split("\n", this.#listeners + 1).filter(Boolean).length > this.#listeners;
    return table;
  }

  /** @throws NodeJS.ErrnoException if the program cannot be started */
  async start(command: Command): Promise<RunningProcess> {
    const connection = this.#connection;
    const key = String(++this.#started);
    // The pipes come first, so that they exist before the program writes.
    const pipe = (name: string) => new RunnerStream(connection.request(`/pipe/${key}/${name}`));
    const [stdin, stdout, stderr] = [pipe("stdin").resume(), pipe("stdout").end(), pipe("stderr").end()];
    const stream = connection.request(`/start/${key}`, { ...command, isStreaming: command.isStreaming && this.#bypass !== undefined });
    const headers = await connection.within(this.#replyMs, connection.response(stream)).catch((error: unknown) => {
      for (const unused of [stdin, stdout, stderr]) unused.destroy();
      throw error;
    });
    const pid = parseProcessId(headers);
    if (pid === null) throw connection.close("its runner has sent an invalid reply");

    const ended = connection.reply(stream, parseExitStatus).catch(() => this.#stopped().then(() => KILLED));
    // As for a child process. The stream discards what comes after the exit, so a writer of endless input would never stop.
    void ended.then(() => stdin.destroy());
    const send = (signal: NodeJS.Signals) => this.#call("kill", { key, signal }, Object).catch(() => undefined);
    const kill = async () => {
      await connection.within(this.#replyMs, Promise.all([send("SIGKILL"), ended]));
    };
    const end = async (graceMs: number) => {
      void send("SIGTERM");
      if ((await waitAtMost(ended, graceMs)) === undefined) await kill();
    };
    return { pid, stdin, stdout: headers["bypass"] === "true" ? this.#takeBypass(stdout) : stdout, stderr, ended, end, kill };
  }

  /** Returns the bypass in place of a pipe. */
  #takeBypass(pipe: Duplex): Duplex {
    const bypass = this.#bypass;
    if (bypass === undefined) throw this.#connection.close("its runner has sent an invalid reply");
    this.#bypass = undefined;
    pipe.destroy();
    return bypass;
  }

  processes(variable?: string): Promise<SandboxProcess[]> {
    return this.#call("processes", { variable }, parseProcesses);
  }

  /** See `Sandbox`. */
  hasUnmarkedDaemons(): Promise<boolean> {
    return this.#call("daemons", {}, ({ found }) => (typeof found === "boolean" ? found : null));
  }

  async signal(ids: readonly number[], signal: NodeJS.Signals): Promise<void> {
    await this.#call("signal", { ids, signal }, Object);
  }

  /** Whether a process with a variable has a TCP socket with a local port. */
  async hasSocket(variable: string, port: number): Promise<boolean> {
    return (await this.#ask("markedSockets", { variable, port }, parseInodes)).length > 0;
  }

  /**
   * See `OpenSandbox`.
   *
   * @param dnsPort set to listen on all addresses, and to pass DNS queries by UDP on to this port
   * @throws NodeJS.ErrnoException if the port is not available
   */
  async listen(wanted: number, accept: Accept, dnsPort?: number): Promise<number> {
    const port = await this.#call(dnsPort === undefined ? "listen" : "intercept", { port: wanted, dnsPort }, parsePort);
    this.#listeners++;
    this.#accept(port, accept).catch(() => this.#connection.close("a connection could not be accepted"));
    return port;
  }

  /** Keeps one request open, which the runner answers with the next connection. So it cannot open more than were asked for. */
  async #accept(port: number, accept: Accept): Promise<void> {
    let open = 0;
    let freed = Promise.withResolvers<void>();
    for (;;) {
      const stream = this.#connection.request(`/accept/${port}`);
      const ends = parseEnds(await this.#connection.response(stream));
      const connection = new RunnerStream(stream);
      open++;
      connection.once("close", () => {
        open--;
        freed.resolve();
      });
      accept(connection, ends);
      if (open < MAX_CONNECTIONS) continue;
      freed = Promise.withResolvers();
      await freed.promise;
    }
  }

  async #call<T>(name: string, body: object, parse: Parser<T>, ms = this.#replyMs): Promise<T> {
    return this.#connection.within(ms, this.#ask(name, body, parse));
  }

  async #ask<T>(name: string, body: object, parse: Parser<T>): Promise<T> {
    const connection = this.#connection;
    const stream = connection.request(`/${name}`, body);
    return connection.response(stream).then(() => connection.reply(stream, parse));
  }
}

/**
 * A pipe or connection of a sandbox. It behaves like a socket, which an HTTP/2 stream does not: what it has received stays readable when
 * the sandbox ends, and `http.Server` can use it.
 */
class RunnerStream extends Duplex {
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
