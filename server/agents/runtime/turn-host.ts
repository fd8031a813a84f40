import { randomUUID } from "node:crypto";

/**
 * File and terminal access provided by the client that started a turn. An editor has unsaved files, and shows commands in
 * its own terminals. For anything that is null, the gateway uses the session's workspace.
 *
 * Paths are relative to the workspace and separated by `/`. The client resolves them against its own folder.
 */
export interface TurnHost {
  readonly files: {
    /** @throws AgentError FILE_NOT_FOUND, AGENT_FAILED */
    readonly read: ((request: HostRead, signal: AbortSignal) => Promise<string>) | null;
    /** @throws AgentError AGENT_FAILED */
    readonly write: ((path: string, content: string, signal: AbortSignal) => Promise<void>) | null;
  };
  readonly terminals: HostTerminals | null;
}

/** Parameters for reading a file. */
export interface HostRead {
  readonly path: string;
  /** First line to read, starting at 1. */
  readonly line?: number;
  /** Maximum number of lines. */
  readonly limit?: number;
}

/** Terminals of a client. Methods reject with an AgentError if the client returns an error or has disconnected. */
export interface HostTerminals {
  /** Starts a command. Returns the client's ID of the terminal. */
  create(request: HostCommand): Promise<string>;
  output(terminalId: string): Promise<HostOutput>;
  waitForExit(terminalId: string): Promise<HostExit>;
  kill(terminalId: string): Promise<void>;
  release(terminalId: string): Promise<void>;
}

/** A command to run on a client. */
export interface HostCommand {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
  /** Relative to the workspace; null for the workspace itself. */
  readonly cwd: string | null;
  readonly outputByteLimit?: number;
}

/** Exit status of a command. */
export interface HostExit {
  readonly exitCode: number | null;
  readonly signal: string | null;
}

/** Output of a command so far. */
export interface HostOutput {
  readonly output: string;
  readonly truncated: boolean;
  /** Null while the command is running. */
  readonly exit: HostExit | null;
}

/*
 * IDs of terminals that run on a client. The client's own ID is unique only on that client. The gateway wraps it as
 * `host:<uuid>:<client's ID>`, which is unique in the session. The log and the agent use the wrapped ID.
 */

const HOST_TERMINAL = /^host:[0-9a-f-]{36}:(.*)$/s;

/** Creates the gateway's ID of a terminal from the client's ID. */
export function nameHostTerminal(own: string): string {
  return `host:${randomUUID()}:${own}`;
}

/** Returns the client's ID of a terminal, or null if the gateway runs the terminal. */
export function hostTerminalId(terminalId: string): string | null {
  return HOST_TERMINAL.exec(terminalId)?.[1] ?? null;
}
