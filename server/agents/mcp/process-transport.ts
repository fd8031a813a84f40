import { type JSONRPCMessage, ReadBuffer, serializeMessage, type Transport } from "@modelcontextprotocol/client";
import { OutputTail } from "../process/output-tail.ts";
import type { Command, RunningProcess } from "../process/process-group.ts";
import type { Sandbox } from "../process/sandbox.ts";
import { MessageLimit } from "./message-limit.ts";

/** Time in ms in which a server has to exit after its input was closed. */
const PROGRAM_EXIT_MS = 2_000;
/** Number of bytes that are kept of a server's standard error. */
const STDERR_BYTES = 16_384;

/** Connection to an MCP server that runs as a program. When it closes, everything that the program has started ends too. */
export class ProcessTransport implements Transport {
  onclose?: () => void;
  onerror?: (error: Error) => void;
  onmessage?: NonNullable<Transport["onmessage"]>;
  readonly #sandbox: Sandbox;
  readonly #command: Command;
  readonly #received = new ReadBuffer();
  readonly #limit = new MessageLimit("lines");
  readonly #onUnreadable: (error: unknown) => void;
  readonly #stderr = new OutputTail(STDERR_BYTES);
  #group: RunningProcess | undefined;
  #isClosing = false;
  #hasExited = false;

  /** @param onUnreadable called with the reason if the program is killed because of its output */
  constructor(sandbox: Sandbox, command: Command, onUnreadable: (error: unknown) => void) {
    this.#onUnreadable = onUnreadable;
    this.#sandbox = sandbox;
    this.#command = command;
  }

  /** Message about a program that has exited by itself, with the line of its standard error that most likely says why; otherwise null. */
  get exit(): string | null {
    if (!this.#hasExited) return null;
    const { text, truncated } = this.#stderr.read();
    // The first line may begin within a secret.
    const lines = text.split("\n").slice(truncated ? 1 : 0);
    const line = lines.find((one) => /^\w*error\b/i.test(one)) ?? lines.findLast((one) => one.trim() !== "");
    return line === undefined ? "Its program exited." : `Its program exited: ${line.trim()}`;
  }

  /** @throws NodeJS.ErrnoException if the program cannot be started */
  async start(): Promise<void> {
    const group = await this.#sandbox.start(this.#command);
    this.#group = group;
    group.stdout.on("data", (chunk: Buffer) => this.#receive(chunk));
    group.stderr.setEncoding("utf8").on("data", (text: string) => this.#stderr.push(text));
    void group.ended.then(() => {
      this.#hasExited = !this.#isClosing;
      this.onclose?.();
    });
  }

  async send(message: JSONRPCMessage): Promise<void> {
    const stdin = this.#group?.stdin;
    if (!stdin?.writable) throw new Error("The server has exited.");
    if (!stdin.write(serializeMessage(message))) await new Promise((resolve) => stdin.once("drain", resolve).once("close", resolve));
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    this.#group?.stdin.end();
    await this.#group?.end(PROGRAM_EXIT_MS);
  }

  #receive(chunk: Buffer): void {
    try {
      this.#limit.check(chunk);
      this.#received.append(chunk);
      for (let message = this.#received.readMessage(); message !== null; message = this.#received.readMessage()) this.onmessage?.(message);
    } catch (error) {
      this.#onUnreadable(error);
      void this.#group?.kill();
    }
  }
}
