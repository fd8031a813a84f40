import { UNSTORED_WARNING } from "../../packages/conversation/unstored-warnings.ts";
import { checkUrl, gatewayOf } from "./arguments.ts";
import { type Command, groupsOf } from "./command.ts";
import { type CommandLine, readCommandLine } from "./command-line.ts";
import { COMMANDS } from "./commands.ts";
import { isInteractive } from "./confirmation.ts";
import { UsageError } from "./errors.ts";
import { EXIT, type ExitCode } from "./exit-codes.ts";
import type { Clients } from "./gateway/clients.ts";
import { guardLocalGateway, userDataFolder, withLocalGateway, workingTreeOf } from "./gateway/local-gateway.ts";
import { prepareNetwork } from "./gateway/proxy.ts";
import { helpHint, helpOf, helpOfAll, overview, unknownCommand } from "./help.ts";
import { endAfter, printMessage, printResult } from "./output.ts";
import { withSessionIds } from "./session-arguments.ts";

const HELP_WORDS: readonly string[] = ["--help", "-h", "help"];
/** Flags of the command that opens a repository, with the value of `SANDBOX` that it remembers. */
const SANDBOX_FLAGS = new Map([
  ["--sandbox", "auto"],
  ["--no-sandbox", "off"],
]);

/** The program that `diminuendo.js` runs next; null if the command is done. */
export const next = await main(withHelpLast(process.argv.slice(2)));

/** Turns `help sessions list` into `sessions list --help`. */
function withHelpLast(args: readonly string[]): readonly string[] {
  const [first, second = "-"] = args;
  return first === "help" && !second.startsWith("-") ? [...args.slice(1), "--help"] : args;
}

async function main(args: readonly string[]): Promise<string | null> {
  const position = SANDBOX_FLAGS.get(args[0] ?? "");
  const opens = args.length === 0 ? process.stdin.isTTY && process.stdout.isTTY : args.length === 1 && position !== undefined;
  const repository = opens ? workingTreeOf(process.cwd()) : null;
  if (repository !== null) {
    process.chdir(repository);
    Object.assign(process.env, { DIMINUENDO_DATA_DIR: userDataFolder(process.env), DIMINUENDO_SWITCH: position ?? "" });
    return "server/app/commands/open/main";
  }
  if (position !== undefined) {
    process.stderr.write(`Run diminuendo ${args[0]} in a git repository, without other arguments.\n`);
    process.exitCode = EXIT.usage;
    return null;
  }
  const command = COMMANDS.find(({ name }) => name.split(" ").every((word, index) => word === args[index]));
  // The gateway continues without its output.
  if (command?.name !== "start") process.stdout.on("error", endAfter);
  if (command === undefined) {
    process.exitCode = helpWithout(args);
    if (opens) process.stderr.write("\nThis folder is not in a git repository. Change to one, or run: git init\n");
    else if (args.length === 0) process.stderr.write("\nOpening a repository needs a terminal. In a script, name a command.\n");
    return null;
  }
  try {
    const line = readCommandLine(command, args.slice(command.name.split(" ").length), isInteractive());
    if (line === null) {
      process.stdout.write(helpOf(command.name, process.stdout.columns));
      return null;
    }
    const program = command.program?.(line) ?? null;
    if (program === null) process.exitCode = await run(command, line);
    else setVariables(command, line);
    return program;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    process.stderr.write(`${error.message}\n${helpHint(command.name)}`);
    process.exitCode = EXIT.usage;
    return null;
  }
}

async function run(command: Command, line: CommandLine): Promise<ExitCode> {
  const gateway = gatewayOf(command.hasOwnUrl ? {} : line.options, withLocalGateway(process.env));
  const usesGateway = "url" in command.options;
  if (usesGateway) {
    checkUrl(gateway.url);
    await prepareNetwork(gateway.url);
    await guardLocalGateway(gateway.url);
  }
  try {
    // Loading the SDK takes longer than everything else, so only commands that use a gateway do it.
    const clients = usesGateway ? (await import("./gateway/clients.ts")).clientsOf(gateway) : null;
    const input = clients === null ? line : await withSessionIds(clients.rest, command, line);
    const result = (await command.run?.(Object.assign(clients ?? {}, input, { commands: COMMANDS }))) ?? {};
    printResult(result, Boolean(line.options["json"]));
    if (clients !== null && command.changesFiles) await warnOfUnstoredFiles(clients.rest, String(input.args[0]));
    return result.exitCode ?? EXIT.done;
  } catch (error) {
    if (error instanceof UsageError) throw error;
    const { failureOf } = await import("./failure.ts");
    const { message, exitCode } = failureOf(error, gateway);
    printMessage(message);
    return exitCode;
  }
}

/** Never rejects, because the command has succeeded. */
async function warnOfUnstoredFiles(rest: Clients["rest"], sessionId: string): Promise<void> {
  const session = await rest.sessions.read({ sessionId }).catch(() => null);
  if (session?.body.hasUnstoredFiles) printMessage(UNSTORED_WARNING);
}

/** Prints the commands to choose from. */
function helpWithout(args: readonly string[]): ExitCode {
  const groups = args.map((_, index) => args.slice(0, index + 1).join(" "));
  const group = groups.findLast((words) => groupsOf(COMMANDS).includes(words)) ?? "";
  const unknown = args[group === "" ? 0 : group.split(" ").length] ?? "";
  const help = ({ columns }: NodeJS.WriteStream) =>
    group === "" && !args.includes("--all") ? overview(columns) : helpOfAll(group, columns);
  if (HELP_WORDS.includes(unknown)) {
    process.stdout.write(help(process.stdout));
    return EXIT.done;
  }
  process.stderr.write(unknown === "" ? help(process.stderr) : unknownCommand(group, unknown));
  return EXIT.usage;
}

/** Sets the environment variables that options stand for. */
function setVariables({ options }: Command, line: CommandLine): void {
  for (const [name, { variable }] of Object.entries(options)) {
    const value = line.options[name];
    if (variable !== undefined && value !== undefined) process.env[variable] = value;
  }
}
