import type { CreateTerminalRequest, CreateTerminalResponse, TerminalExitStatus, TerminalOutputResponse } from "@agentclientprotocol/sdk";
import { splitText } from "../../../core/util/text.ts";
import { relativeToWorkspace, resolveInside } from "../../../files/workspace/workspace-path.ts";
import { AgentError, type TurnOutput } from "../../runtime/agent-runtime.ts";
import type { HostExit, HostOutput, HostTerminals } from "../../runtime/turn-host.ts";
import { nameHostTerminal } from "../../runtime/turn-host.ts";
import { MAX_OUTPUT_BYTES, MAX_TERMINALS, TooManyTerminalsError } from "../../terminals/terminals.ts";
import { OutputDiff } from "./output-diff.ts";
import { type TerminalHandler, unknownTerminal } from "./terminal-requests.ts";

/** Maximum length of a client's terminal ID, in UTF-16 units. */
const NAME_LENGTH = 256;
/** Maximum length of the output in an event, in UTF-16 units. */
const PIECE_UNITS = 64 * 1024;

export interface HostedTerminalsOptions {
  /** Absolute path of the workspace. */
  readonly root: string;
  readonly output: Pick<TurnOutput, "emit" | "ready">;
  readonly warn: (message: string, text: string) => void;
}

/** A terminal that runs on a client. */
interface HostedTerminal {
  readonly terminalId: string;
  /** The client's ID of the terminal. */
  readonly idOnClient: string;
  readonly host: HostTerminals;
  readonly diff: OutputDiff;
  isComplete: boolean;
  isReleased: boolean;
  /** Settles when the last request for output has ended. */
  lastRequest: Promise<unknown>;
}

/**
 * Answers `terminal/*` if the turn's client provides terminals. Clients return output only on request. The log therefore
 * contains the output that the agent has requested, and all output once the agent has waited for the exit.
 *
 * Terminals are released when their turn ends, because only the client of that turn has access to them.
 */
export class HostedTerminals implements TerminalHandler {
  readonly #options: HostedTerminalsOptions;
  readonly #open = new Map<string, HostedTerminal>();
  #starting = 0;
  #isClosed = false;

  constructor(options: HostedTerminalsOptions) {
    this.#options = options;
  }

  /** Whether terminals are open. */
  get isUsed(): boolean {
    return this.#open.size > 0;
  }

  /**
   * Runs a command on a client.
   *
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE if `cwd` is outside the workspace
   * @throws TooManyTerminalsError
   * @throws AgentError if the client does not run the command
   */
  async create(host: HostTerminals, request: CreateTerminalRequest): Promise<CreateTerminalResponse> {
    if (this.#open.size + this.#starting >= MAX_TERMINALS) throw new TooManyTerminalsError();
    this.#starting++;
    try {
      const { command, args, env, outputByteLimit } = request;
      const idOnClient = await host.create({
        command,
        args: args ?? [],
        env: (env ?? []).map(({ name, value }) => ({ name, value })),
        cwd: await this.#folder(request.cwd ?? null),
        outputByteLimit: Math.min(outputByteLimit ?? MAX_OUTPUT_BYTES, MAX_OUTPUT_BYTES),
      });
      if (this.#isClosed || idOnClient.length > NAME_LENGTH) {
        await host.release(idOnClient);
        throw new AgentError({
          code: "AGENT_FAILED",
          message: "The terminal was created after the turn had ended, or its ID is too long.",
        });
      }
      const terminalId = nameHostTerminal(idOnClient);
      const diff = new OutputDiff();
      this.#open.set(terminalId, {
        terminalId,
        idOnClient,
        host,
        diff,
        isComplete: false,
        isReleased: false,
        lastRequest: Promise.resolve(),
      });
      return { terminalId };
    } finally {
      this.#starting--;
    }
  }

  async output(terminalId: string): Promise<TerminalOutputResponse> {
    const { output, truncated, exit } = await this.#readOutput(this.#find(terminalId));
    return { output, truncated, ...(exit === null ? {} : { exitStatus: { ...exit } }) };
  }

  async waitForExit(terminalId: string): Promise<TerminalExitStatus> {
    const terminal = this.#find(terminalId);
    const exit = await terminal.host.waitForExit(terminal.idOnClient);
    await this.#readRemaining(terminal);
    this.#complete(terminal, exit);
    return { ...exit };
  }

  async kill(terminalId: string): Promise<void> {
    const terminal = this.#find(terminalId);
    await terminal.host.kill(terminal.idOnClient);
  }

  async release(terminalId: string): Promise<void> {
    await this.#release(this.#find(terminalId));
  }

  /** Releases the remaining terminals at the end of the turn. Resolves when the client has released them. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(
      [...this.#open.values()].map((terminal) =>
        this.#release(terminal).catch((error: unknown) => this.#warn("failed to release the terminal of a client", error)),
      ),
    );
  }

  async #release(terminal: HostedTerminal): Promise<void> {
    this.#open.delete(terminal.terminalId);
    if (!terminal.isComplete) await this.#readRemaining(terminal);
    terminal.isReleased = true;
    await terminal.host.release(terminal.idOnClient);
    this.#complete(terminal, { exitCode: null, signal: null });
  }

  #find(terminalId: string): HostedTerminal {
    const terminal = this.#open.get(terminalId);
    if (terminal === undefined) throw unknownTerminal(terminalId);
    return terminal;
  }

  async #folder(cwd: string | null): Promise<string | null> {
    const { root } = this.#options;
    const path = cwd === null ? "" : relativeToWorkspace(root, cwd);
    if (path === "") return null;
    await resolveInside(root, path);
    return path;
  }

  /** Requests the output of a terminal and reports the new part. Runs one request at a time, to report output in order. */
  #readOutput(terminal: HostedTerminal): Promise<HostOutput> {
    const lastRequest = terminal.lastRequest.then(async () => {
      const seen = await terminal.host.output(terminal.idOnClient);
      await this.#report(terminal, seen.output);
      if (seen.exit !== null) this.#complete(terminal, seen.exit);
      return seen;
    });
    terminal.lastRequest = lastRequest.catch(() => undefined);
    return lastRequest;
  }

  /** Requests the remaining output. Only logs a failure, because the terminal ends anyway. */
  async #readRemaining(terminal: HostedTerminal): Promise<void> {
    if (terminal.isReleased) return;
    await this.#readOutput(terminal).catch((error: unknown) => this.#warn("failed to read the terminal output of a client", error));
  }

  async #report({ diff, terminalId, isComplete }: HostedTerminal, output: string): Promise<void> {
    const data = diff.take(output);
    if (data === "" || isComplete) return;
    for (const piece of splitText(data, PIECE_UNITS)) {
      this.#options.output.emit({ type: "terminal.stream", terminalId, stream: "stdout", data: piece });
    }
    await this.#options.output.ready();
  }

  #complete(terminal: HostedTerminal, { exitCode, signal }: HostExit): void {
    if (terminal.isComplete) return;
    terminal.isComplete = true;
    this.#options.output.emit({
      type: "terminal.complete",
      terminalId: terminal.terminalId,
      ...(exitCode === null ? {} : { exitCode }),
      ...(signal === null ? {} : { signal }),
    });
  }

  #warn(message: string, error: unknown): void {
    this.#options.warn(message, error instanceof Error ? error.message : String(error));
  }
}
