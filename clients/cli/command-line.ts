import { type Option, type Options, parseArguments } from "./arguments.ts";
import { UsageError } from "./errors.ts";
import { isIdPrefix } from "./session-reference.ts";

/** An argument of a command. */
export interface Argument extends Pick<Option, "choices" | "isSession"> {
  readonly name: string;
  readonly isOptional?: boolean;
  /** Whether it takes all remaining words. Only for the last argument. */
  readonly isRest?: boolean;
}

type Text<Definition> = Definition extends { choices: readonly (infer Choice)[] } ? Choice : string;

type Value<Definition> = Definition extends { multiple: true }
  ? string[]
  : "value" extends keyof Definition
    ? (Definition extends { isCount: true } ? number : Text<Definition>) | undefined
    : boolean;

/** Values of options. An omitted one is false, an empty list or undefined. */
export type OptionValues<Own extends Options> = { readonly [Name in keyof Own]: Value<Own[Name]> };

/** Checked arguments and options of a command. */
export interface CommandLine<Own extends Options = Options, Known extends readonly Argument[] = readonly Argument[]> {
  /** An omitted argument is an empty string. */
  readonly args: { readonly [Index in keyof Known]: Text<Known[Index]> };
  readonly options: OptionValues<Own>;
}

/** Parses the words after the name of a command. Pure. @returns null if help is requested. @throws UsageError */
export function readCommandLine(
  { options, arguments: known = [] }: { readonly options: Options; readonly arguments?: readonly Argument[] },
  words: readonly string[],
  isInteractive = false,
): CommandLine | null {
  const { values, positionals: given } = parseArguments(words, options, known.length > 0);
  if (values["help"]) return null;
  const isShort = given.length < known.filter(({ isOptional }) => !isOptional).length;
  if (!isInteractive && hasDefaultSession(known) && given.length === 0) {
    throw new UsageError(`${known[0]?.name} is missing. It is required when input or output is piped or redirected.`);
  }
  const omitsSession = isInteractive && hasDefaultSession(known) && isShort && !isIdPrefix(given[0] ?? "");
  for (const [index, argument] of known.slice(omitsSession ? 1 : 0).entries()) checkArgument(argument, given[index]);
  const positionals = omitsSession ? ["", ...given] : given;
  const superfluous = known.at(-1)?.isRest ? undefined : positionals[known.length];
  if (superfluous !== undefined) throw new UsageError(`Unexpected argument: ${superfluous}. Quote texts that contain spaces.`);
  return {
    args: [...positionals, ...known.slice(positionals.length).map(() => "")],
    options: Object.fromEntries(Object.entries(options).map(([name, option]) => [name, optionValue(`--${name}`, option, values[name])])),
  } as CommandLine;
}

/** Whether the first argument is a session that a person may omit. Pure. */
export function hasDefaultSession([first]: readonly Argument[] = []): boolean {
  return first?.isSession === true && !first.isOptional;
}

function optionValue(name: string, option: Option, value: unknown): unknown {
  if (value === undefined) return option.value === undefined ? false : option.multiple ? [] : undefined;
  for (const each of [value].flat()) checkValue(name, option, String(each));
  if (!option.isCount) return value;
  if (!/^[1-9]\d*$/.test(String(value)) || !Number.isSafeInteger(Number(value)))
    throw new UsageError(`${name} must be a positive integer.`);
  return Number(value);
}

function checkArgument(argument: Argument, value: string | undefined): void {
  if (value !== undefined) checkValue(argument.name, argument, value);
  else if (!argument.isOptional) throw new UsageError(`${argument.name} is missing.`);
}

function checkValue(name: string, { choices, isSession = false }: Pick<Option, "choices" | "isSession">, value: string): void {
  if (choices !== undefined && !choices.includes(value)) throw new UsageError(`${name} must be one of ${choices.join(", ")}.`);
  // An unset variable of the shell must not select the default.
  if (isSession && value.trim() === "") throw new UsageError(`${name} must be the ID of a session, or its name.`);
}
