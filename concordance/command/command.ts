import { once } from "node:events";
import { styleText } from "node:util";
import type { CommandLine, CommandSyntax } from "./command-line.ts";

/** Exit codes of commands. Those from 64 on follow sysexits.h. */
export const EXIT = {
  DONE: 0,
  /** The cluster rejected the request, or a file cannot be used. The message explains why. */
  REJECTED: 1,
  /** The entry does not exist or has another version than requested. */
  MISMATCH: 2,
  /** The command line is not valid. */
  USAGE: 64,
  /** No node could be reached. */
  UNREACHABLE: 69,
  /** A write may or may not have taken effect. */
  UNKNOWN: 75,
} as const;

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

/** Text styles for terminals. */
type TextStyle = "bold" | "dim" | "red" | "green";

/** Output of a command. */
export class Terminal {
  constructor() {
    // The reader may close the pipe early, as `head` does.
    process.stdout.on("error", () => process.exit(EXIT.DONE));
  }

  /** Prints a line of the result. Resolves when more can be written. */
  async print(line: string): Promise<void> {
    if (!process.stdout.write(`${line}\n`)) await once(process.stdout, "drain");
  }

  /** Prints a status or error line to standard error. */
  printError(line: string): void {
    process.stderr.write(`${line}\n`);
  }

  /** Styles a text if standard output is a terminal that supports it and `NO_COLOR` is not set. */
  styled(style: TextStyle, text: string): string {
    return styleText(style, text, { stream: process.stdout });
  }
}
