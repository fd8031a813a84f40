import { parseArgs } from "node:util";
import { checkUrl, gatewayOf, UsageError } from "./arguments.ts";
import type { Argument, Command } from "./definitions/command.ts";

const SESSION_ID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i;

type Values = Readonly<Record<string, string | boolean | readonly (string | boolean)[] | undefined>>;
type Env = Readonly<Record<string, string | undefined>>;

/** Parsed arguments and options of a command. */
export class CommandLine {
  readonly #arguments: readonly string[];
  readonly #values: Values;
  readonly #env: Env;

  private constructor(given: readonly string[], values: Values, env: Env) {
    this.#arguments = given;
    this.#values = values;
    this.#env = env;
  }

  /** Parses the words after the name of a command. Pure. @returns null if help is requested. @throws UsageError */
  static read(command: Command, args: readonly string[], env: Env): CommandLine | null {
    const { values, positionals } = parsed(command, args);
    if (values["help"] === true) return null;
    const known = command.arguments ?? [];
    for (const [index, argument] of known.entries()) checkArgument(argument, positionals[index]);
    const superfluous = known.at(-1)?.isRest ? undefined : positionals[known.length];
    if (superfluous !== undefined) throw new UsageError(`Unexpected argument: ${superfluous}. Quote texts that contain spaces.`);
    for (const [name, option] of Object.entries(command.options)) checkValue(`--${name}`, option, values[name]);
    return new CommandLine(positionals, values, env);
  }

  /** Returns an argument by its position, or an empty string if it was omitted. */
  argument(index: number): string {
    return this.#arguments[index] ?? "";
  }

  /** Returns the arguments from a position on. */
  argumentsFrom(index: number): readonly string[] {
    return this.#arguments.slice(index);
  }

  has(option: string): boolean {
    return this.#values[option] === true;
  }

  text(option: string): string | undefined {
    const value = this.#values[option];
    return typeof value === "string" ? value : undefined;
  }

  /** Returns the values of an option that may be given several times. */
  texts(option: string): string[] {
    return [this.#values[option] ?? []].flat().map(String);
  }

  /** Returns a positive integer. @throws UsageError */
  count(option: string): number | undefined {
    const value = this.text(option);
    if (value === undefined) return undefined;
    if (!/^[1-9]\d*$/.test(value) || !Number.isSafeInteger(Number(value))) throw new UsageError(`--${option} must be a positive integer.`);
    return Number(value);
  }

  /** Returns the gateway's URL and token. @throws UsageError */
  get gateway(): { url: string; token: string | null } {
    const gateway = gatewayOf({ url: this.text("url"), token: this.text("token") }, this.#env);
    checkUrl(gateway.url);
    return gateway;
  }
}

function parsed({ options, arguments: known = [] }: Command, args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options, allowPositionals: known.length > 0 });
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function checkArgument(argument: Argument, value: string | undefined): void {
  if (value === undefined && !argument.isOptional) throw new UsageError(`${argument.name} is missing.`);
  checkValue(argument.name, argument, value);
}

function checkValue(name: string, { choices, isSession = false }: Pick<Argument, "choices" | "isSession">, value: unknown): void {
  if (value === undefined) return;
  if (choices !== undefined && !choices.includes(String(value))) throw new UsageError(`${name} must be one of ${choices.join(", ")}.`);
  if (isSession && !SESSION_ID.test(String(value))) {
    throw new UsageError(`${name} must be the ID of a session. diminuendo sessions list shows them.`);
  }
}
