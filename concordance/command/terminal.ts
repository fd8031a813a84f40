import { once } from "node:events";
import { styleText } from "node:util";
import { EXIT } from "./exit-codes.ts";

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
