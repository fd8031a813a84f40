import { type JSONRPCMessage, ReadBuffer, serializeMessage, type Transport } from "@modelcontextprotocol/client";
import { ProcessGroup } from "../process/process-group.ts";

type Command = Parameters<typeof ProcessGroup.start>[0];

/** Time in ms in which a server has to exit after its input was closed. */
const EXIT_MS = 2_000;

/** Connection to an MCP server that runs as a program. When it closes, everything that the program has started ends too. */
export class ProcessTransport implements Transport {
  onclose?: () => void;
  onerror?: (error: Error) => void;
  onmessage?: NonNullable<Transport["onmessage"]>;
  readonly #command: Command;
  readonly #received = new ReadBuffer();
  #group: ProcessGroup | undefined;

  constructor(command: Command) {
    this.#command = command;
  }

  /** @throws NodeJS.ErrnoException if the program cannot be started */
  async start(): Promise<void> {
    const group = await ProcessGroup.start(this.#command);
    this.#group = group;
    group.stdout.on("data", (chunk: Buffer) => this.#receive(chunk));
    // A server that logs much would otherwise block.
    group.stderr.resume();
    void group.ended.then(() => this.onclose?.());
  }

  async send(message: JSONRPCMessage): Promise<void> {
    const stdin = this.#group?.stdin;
    if (!stdin?.writable) throw new Error("The server has exited.");
    if (!stdin.write(serializeMessage(message))) await new Promise((resolve) => stdin.once("drain", resolve).once("close", resolve));
  }

  async close(): Promise<void> {
    this.#group?.stdin.end();
    await this.#group?.end(EXIT_MS);
  }

  #receive(chunk: Buffer): void {
    try {
      this.#received.append(chunk);
      for (let message = this.#received.readMessage(); message !== null; message = this.#received.readMessage()) this.onmessage?.(message);
    } catch (error) {
      this.onerror?.(error as Error);
      void this.#group?.kill();
    }
  }
}
