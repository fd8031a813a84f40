import type { McpServer } from "@agentclientprotocol/sdk";
import type { Isolation } from "./isolation.ts";
import type { Command, RunningProcess } from "./process-group.ts";

/** A process of a sandbox. IDs are valid only for that sandbox. */
export interface SandboxProcess {
  readonly id: number;
  /** IDs of its parent, the parent's parent and so on. */
  readonly ancestors: readonly number[];
  /** Whether it has outlived the process that started it. */
  readonly isOrphan: boolean;
}

/** The place in which all programs of a session run. They share its files and its loopback. */
export interface Sandbox {
  /**
   * Starts a program. Opens the sandbox if it is not open.
   *
   * @throws NodeJS.ErrnoException if the program cannot be started
   * @throws AgentError if the sandbox cannot be opened
   */
  start(command: Command): Promise<RunningProcess>;
  /**
   * Runs the start of an agent, or a request to it, with the newest tokens of its sign-in. If they expire soon, only one session at a time
   * does so, until its agent has refreshed them. Omitted if the home has no copies of sign-ins.
   */
  withFreshSignIn?<T>(work: () => Promise<T>): Promise<T>;
  /** Whether tokens of another session have arrived since the last request began. Waits briefly for them. Omitted likewise. */
  hasNewerSignIn?(): Promise<boolean>;
  /** Returns an MCP server as a running agent receives it, to start it by itself. Omitted if that changes nothing. */
  adaptServer?(server: McpServer): McpServer;
  /**
   * Returns the running programs and their descendants.
   *
   * @param variable name of a variable that their environment must have
   */
  processes(variable?: string): Promise<SandboxProcess[]>;
  /**
   * Notes which processes exist, and returns a test of whether an ID still belongs to one of them. Omitted if `processes` is cheap, because
   * it does not search the whole machine.
   */
  noteProcesses?(): Promise<(id: number) => Promise<boolean>>;
  /** Whether a detached process runs that `processes` misses because it has cleared its environment. Omitted if `close` misses it too. */
  hasUnmarkedDaemons?(): Promise<boolean>;
  /** Sends a signal to processes. Resolves when they have exited, or after a short time. */
  signal(ids: readonly number[], signal: NodeJS.Signals): Promise<void>;
  /** Kills every process inside. A later `start` opens the sandbox again. Never rejects. */
  close(): Promise<void>;
}

/** Calls `Sandbox.withFreshSignIn`, if the sandbox has it. */
export function withFreshSignIn<T>(sandbox: Sandbox | undefined, work: () => Promise<T>): Promise<T> {
  return sandbox?.withFreshSignIn?.(work) ?? work();
}

/** Returns the remedy for a program that a sandbox lacks, although the gateway's machine may have it. Pure. */
export function missingProgramAdvice({ launcher }: Pick<Isolation, "launcher">): string {
  const remedy = launcher.kind === "bubblewrap" ? "add its folder to" : "install it in the image, or add its folder to";
  return `If the sandbox hides a program, the operator can ${remedy} SANDBOX_READ, or to sandbox.read if the agent's entry has that.`;
}

/** A sandbox does not have a program. The message is the remedy. */
export class MissingProgramError extends Error {
  override readonly name = "MissingProgramError";
  readonly code = "ENOENT";

  constructor(isolation: Pick<Isolation, "launcher">) {
    super(missingProgramAdvice(isolation));
  }
}
