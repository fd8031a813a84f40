import {
  type CreateTerminalRequest,
  type CreateTerminalResponse,
  RequestError,
  type TerminalExitStatus,
  type TerminalOutputResponse,
} from "@agentclientprotocol/sdk";
import { nullIfMissing, relativeToWorkspace, withFolder } from "../../../files/workspace/workspace-path.ts";
import type { Environment } from "../../process/process-environment.ts";
import type { ExitStatus } from "../../process/process-group.ts";
import type { Terminal } from "../../terminals/terminal.ts";
import type { Terminals } from "../../terminals/terminals.ts";

/** Answers `terminal/*`: runs commands in the workspace, with a minimal environment. */
export class TerminalRequests implements TerminalHandler {
  readonly #root: string;
  readonly #terminals: Terminals;
  readonly #environment: Environment;
  readonly #rejectsCommands: boolean;

  /**
   * @param root absolute path of the workspace
   * @param environment variables of every command, in addition to those from the agent
   */
  constructor(root: string, terminals: Terminals, environment: Environment, rejectsCommands = false) {
    this.#rejectsCommands = rejectsCommands;
    this.#root = root;
    this.#terminals = terminals;
    this.#environment = environment;
  }

  /**
   * Runs a command. Without `args`, `command` is a command line for the shell, because agents send for example `npm test
   * tail`. Exception: the path of a program, which may contain spaces, is run directly.
   *
   * @throws GatewayError PATH_OUTSIDE_WORKSPACE if `cwd` is outside the workspace; RequestError if it rejects commands
   */
  async create({ command, args, env, cwd, outputByteLimit }: CreateTerminalRequest): Promise<CreateTerminalResponse> {
    if (this.#rejectsCommands) throw RequestError.methodNotFound("terminal/create");
    const given = Object.fromEntries((env ?? []).map(({ name, value }) => [name, value]));
    const folder = await this.#folder(cwd ?? this.#root);
    const start = (shell: boolean) =>
      this.#terminals.create(
        { command, args: args ?? [], cwd: folder, env: { ...this.#environment, ...given }, shell },
        outputByteLimit ?? undefined,
      );
    if ((args ?? []).length > 0) return { terminalId: await start(false) };
    // Only an attempt shows whether a path names a program, because the sandbox has other files than the gateway.
    const terminalId = (command.includes("/") ? await start(false).catch(nullIfMissing) : null) ?? (await start(true));
    return { terminalId };
  }

  async output(terminalId: string): Promise<TerminalOutputResponse> {
    const terminal = this.#find(terminalId);
    const { text, truncated } = terminal.output();
    const { exitStatus } = terminal;
    return { output: text, truncated, ...(exitStatus === null ? {} : { exitStatus: acpExitStatus(exitStatus) }) };
  }

  async waitForExit(terminalId: string): Promise<TerminalExitStatus> {
    return acpExitStatus(await this.#find(terminalId).completed);
  }

  async kill(terminalId: string): Promise<void> {
    void this.#find(terminalId).kill();
  }

  async release(terminalId: string): Promise<void> {
    if (!this.#terminals.release(terminalId)) throw unknownTerminal(terminalId);
  }

  #find(terminalId: string): Terminal {
    const terminal = this.#terminals.get(terminalId);
    if (terminal === undefined) throw unknownTerminal(terminalId);
    return terminal;
  }

  async #folder(cwd: string): Promise<string> {
    const real = await withFolder(this.#root, relativeToWorkspace(this.#root, cwd), {}, async ({ path }) => path);
    if (real === null) throw RequestError.invalidParams(undefined, "cwd is not a folder of the workspace");
    return real;
  }
}

function acpExitStatus({ exitCode, signal }: ExitStatus): TerminalExitStatus {
  return { exitCode, signal };
}

/**
 * Handler of requests about an existing terminal, which runs in the gateway or on a client. Throws RequestError for unknown
 * terminals.
 */
export interface TerminalHandler {
  output(terminalId: string): Promise<TerminalOutputResponse>;
  waitForExit(terminalId: string): Promise<TerminalExitStatus>;
  kill(terminalId: string): Promise<void>;
  release(terminalId: string): Promise<void>;
}

/** Creates the error for an unknown terminal. */
export function unknownTerminal(terminalId: string): RequestError {
  return RequestError.resourceNotFound(`terminal:${terminalId}`);
}
