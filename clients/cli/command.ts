import type { Options } from "./arguments.ts";
import type { Argument, CommandLine } from "./command-line.ts";
import type { Clients } from "./gateway/clients.ts";
import { COMMON } from "./options/shared-options.ts";
import type { Result } from "./output.ts";

/** Input of a handler. Commands with the option `--url` also get the clients of that gateway. */
type Input<Own extends Options, Known extends readonly Argument[]> = CommandLine<Own, Known> & {
  readonly commands: readonly Command[];
} & (Own extends { url: unknown } ? Clients : unknown);

/** A command with its help and its handler. Parsing, completion and the page of commands follow from it. */
export interface Command extends Definition<Options, readonly Argument[]> {
  readonly options: Options;
}

interface Definition<Own extends Options, Known extends readonly Argument[]> {
  /** The words after `diminuendo`, for example `sessions list`. */
  readonly name: string;
  readonly about: string;
  /** Further help, in one paragraph. */
  readonly details?: string;
  /** A command line as typed in a shell. */
  readonly example: string;
  readonly arguments?: Known;
  /** Whether its option `--url` names something other than the gateway. */
  readonly hasOwnUrl?: true;
  /** Whether it changes the files of the session in its first argument, and so has to warn if they are only on one disk. */
  readonly changesFiles?: true;
  /** Whether it destroys or publishes something, and so asks before it uses a session that the user has not named. */
  readonly confirmsDefault?: true | ((line: CommandLine<Own, Known>) => boolean);
  /** Returns the module that takes over the process, relative to the repository and without an extension; null to call `run`. */
  program?(line: CommandLine<Own, Known>): string | null;
  /** Does the work, and returns what to print. */
  run?(input: Input<Own, Known>): Result | Promise<Result>;
}

/** Defines a command that uses a gateway. Besides its own options, it has `--json`, `--url`, `--token` and `--help`. */
export function command<const Own extends Options = typeof COMMON, const Known extends readonly Argument[] = []>(
  definition: Definition<NoInfer<Own> & typeof COMMON, Known> & { options?: Own; run: unknown },
): Command {
  // Its own options come first, and can replace a common one.
  return { ...definition, options: { ...definition.options, ...COMMON, ...definition.options } } as unknown as Command;
}

/** Defines a command that lists all of its options. Its handler's arguments and options have the types that it declares. */
export function plainCommand<const Own extends Options, const Known extends readonly Argument[] = []>(
  definition: Definition<Own, Known> & { options: Own } & ({ run: unknown } | { program: unknown }),
): Command {
  return definition as unknown as Command;
}

/** Returns the prefixes that several commands share, for example `sessions` and `operator domains`. */
export function groupsOf(commands: readonly Command[]): string[] {
  const prefixes = ({ name }: Command) =>
    name.split(" ").flatMap((_, index, words) => (index === 0 ? [] : words.slice(0, index).join(" ")));
  return [...new Set(commands.flatMap(prefixes))];
}
