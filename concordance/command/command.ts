import type { CommandLine, CommandSyntax } from "./command-line.ts";
import type { Terminal } from "./terminal.ts";

/** A subcommand. */
export interface Command extends CommandSyntax {
  readonly name: string;
  readonly summary: string;
  /** Additional lines of the help text. */
  readonly details?: string;
  /** Imports the implementation. Loaded on demand because most dependencies are specific to one command. */
  readonly load: () => Promise<Run>;
}

/** Runs the command. @returns the exit code. Errors are printed in one line. */
export type Run = (line: CommandLine, terminal: Terminal) => Promise<number>;
