import { parseArgs } from "node:util";
import { withNearestOption } from "../../packages/strings/nearest-option.ts";

/** An option of a command. One without a value is a switch. */
export interface Option {
  /** Includes the dashes. */
  readonly flag: string;
  /** Placeholder for the value in the help text. */
  readonly value?: string;
  readonly help: string;
}

/** Arguments and options that a command accepts. */
export interface CommandSyntax {
  /** Names of the positional arguments. Those in brackets are optional. */
  readonly arguments: readonly string[];
  readonly options: readonly Option[];
  /** Connects to the cluster and therefore accepts the connection options. */
  readonly isOnline: boolean;
}

/** The command line is not valid. The message explains why. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

/** Options of all commands that connect to the cluster. */
export const CONNECTION_OPTIONS: readonly Option[] = [
  {
    flag: "--url",
    value: "HOST:PORT[,…]",
    help: "Nodes of the cluster, after https:// for TLS. Default: CONCORDANCE_URL or 127.0.0.1:4100.",
  },
  {
    flag: "--api-key",
    value: "KEY",
    help: "API key. Default: CONCORDANCE_API_KEY or dev. Prefer the variable: other users can see arguments.",
  },
  { flag: "--tls-ca", value: "FILE", help: "Use TLS, and trust only these authorities. Default: CONCORDANCE_TLS_CA." },
];

const HELP_OPTION: Option = { flag: "--help", help: "Show this help." };

type Env = Readonly<Record<string, string | undefined>>;

/** Returns all options of a command, in the order of its help text. */
export function optionsOf(command: CommandSyntax): readonly Option[] {
  return [...command.options, ...(command.isOnline ? CONNECTION_OPTIONS : []), HELP_OPTION];
}

/** Parsed arguments and options of a command. */
export class CommandLine {
  readonly arguments: readonly string[];
  readonly #values: Readonly<Record<string, string | boolean | undefined>>;
  readonly #env: Env;

  private constructor(given: readonly string[], values: Readonly<Record<string, string | boolean | undefined>>, env: Env) {
    this.arguments = given;
    this.#values = values;
    this.#env = env;
  }

  /** Parses arguments. @returns null if help is requested. @throws UsageError */
  static read(command: CommandSyntax, args: readonly string[], env: Env): CommandLine | null {
    const { values, positionals } = parsed(command, args);
    if (values["help"] === true) return null;
    const required = command.arguments.filter((name) => !name.startsWith("["));
    const missing = required[positionals.length];
    if (missing !== undefined) throw new UsageError(`${missing} is required.`);
    const superfluous = positionals[command.arguments.length];
    if (superfluous !== undefined) throw new UsageError(`Unexpected argument ${JSON.stringify(superfluous)}.`);
    return new CommandLine(positionals, values, env);
  }

  /** Returns an argument by its position, or an empty string if it was omitted. */
  argument(place: number): string {
    return this.arguments[place] ?? "";
  }

  has(flag: string): boolean {
    return this.#values[flag.slice(2)] === true;
  }

  text(flag: string): string | undefined {
    const value = this.#values[flag.slice(2)];
    return typeof value === "string" ? value : undefined;
  }

  /** @throws UsageError */
  required(flag: string): string {
    const value = this.text(flag);
    if (value === undefined) throw new UsageError(`${flag} is required.`);
    return value;
  }

  /** Returns a non-negative integer. @throws UsageError */
  number(flag: string): number | undefined {
    const value = this.text(flag);
    if (value === undefined) return undefined;
    if (!/^\d+$/.test(value) || !Number.isSafeInteger(Number(value))) throw new UsageError(`${flag} must be a non-negative integer.`);
    return Number(value);
  }

  /** Addresses of the cluster's nodes. */
  get addresses(): readonly string[] {
    const urls = this.text("--url") ?? (this.#env["CONCORDANCE_URL"] || "127.0.0.1:4100");
    return urls.split(",").map((url) => url.trim());
  }

  /** File with the trusted authorities. */
  get caFile(): string | undefined {
    return this.text("--tls-ca") ?? (this.#env["CONCORDANCE_TLS_CA"] || undefined);
  }

  get apiKey(): string {
    return this.text("--api-key") ?? (this.#env["CONCORDANCE_API_KEY"] || "dev");
  }
}

function parsed(command: CommandSyntax, args: readonly string[]) {
  const options = Object.fromEntries(
    optionsOf(command).map(({ flag, value }) => [
      flag.slice(2),
      { type: value === undefined ? ("boolean" as const) : ("string" as const) },
    ]),
  );
  try {
    return parseArgs({
      args: [...args],
      options: { ...options, help: { type: "boolean", short: "h" } },
      strict: true,
      allowPositionals: true,
    });
  } catch (error) {
    throw new UsageError(withNearestOption((error as Error).message, Object.keys(options)));
  }
}
