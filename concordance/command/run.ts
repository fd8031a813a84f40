import { nearestName } from "../../packages/strings/nearest-name.ts";
import { EXIT, Terminal } from "./command.ts";
import { CommandLine, UsageError } from "./command-line.ts";
import { COMMANDS } from "./commands.ts";
import { HELP, helpOf } from "./help.ts";

/** Runs a command. Prints errors in one line to standard error. @returns the exit code */
export async function run(name: string, args: readonly string[]): Promise<number> {
  const terminal = new Terminal();
  if (name === "help") {
    process.stdout.write(HELP);
    return EXIT.DONE;
  }
  const command = COMMANDS.find((candidate) => candidate.name === name);
  if (command === undefined) {
    const names = COMMANDS.map((known) => known.name);
    const nearest = nearestName(name, names);
    terminal.printError(
      `Unknown command: ${name}.${nearest === undefined ? "" : ` Did you mean ${nearest}?`} See: diminuendo concordance --help`,
    );
    return EXIT.USAGE;
  }
  try {
    const line = CommandLine.read(command, args, process.env);
    if (line === null) {
      process.stdout.write(helpOf(command));
      return EXIT.DONE;
    }
    const execute = await command.load();
    return await execute(line, terminal);
  } catch (error) {
    const { failureOf } = await import("./failure.ts");
    const { message, exitCode } = failureOf(error);
    terminal.printError(message);
    if (error instanceof UsageError) terminal.printError(`See: diminuendo concordance ${name} --help`);
    return exitCode;
  }
}
