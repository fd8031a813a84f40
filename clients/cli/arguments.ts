import { parseArgs } from "node:util";
import { withNearestOption } from "../../packages/strings/nearest-option.ts";
import { UsageError } from "./errors.ts";

/** An option of a command, with its help. */
export interface Option {
  readonly short?: string;
  /** Whether the option may be given several times. */
  readonly multiple?: boolean;
  /** Name of the value in the help. An option without one is a flag. */
  readonly value?: string;
  readonly about: string;
  /** Possible values. Others are invalid. */
  readonly choices?: readonly string[];
  /** Whether the value is a session. People may give its name, or a prefix of its ID; handlers get the whole ID. */
  readonly isSession?: boolean;
  /** Whether the value is a positive integer. */
  readonly isCount?: boolean;
  /** Environment variable that the option sets for the command's program. */
  readonly variable?: string;
}

/** Options by their names without dashes. */
export type Options = Readonly<Record<string, Option>>;

/** Options of all commands that use a gateway. */
export const GATEWAY_OPTIONS = {
  url: { value: "URL", about: "URL of the gateway (default: DIMINUENDO_URL, or http://127.0.0.1:8080)" },
  token: { value: "TOKEN", about: "bearer token; safer in DIMINUENDO_TOKEN, as other users can see arguments" },
} as const satisfies Options;

export const HELP_OPTION = { help: { short: "h", about: "show this help" } } as const satisfies Options;

type GivenValues<Own extends Options> = {
  readonly [Name in keyof Own]?: Own[Name] extends { multiple: true } ? string[] : "value" extends keyof Own[Name] ? string : boolean;
};

/** Parses the options and arguments of a command. Pure. @throws UsageError */
export function parseArguments<const Own extends Options>(args: readonly string[], options: Own, allowPositionals = false) {
  const typed = Object.entries(options).map(([name, option]) => [name, { ...option, type: option.value ? "string" : "boolean" }]);
  try {
    const { values, positionals } = parseArgs({ args: [...args], options: Object.fromEntries(typed), allowPositionals });
    return { values: values as GivenValues<Own>, positionals };
  } catch (error) {
    const message = (error as Error).message.replace(/ To specify a positional argument .*/s, "");
    throw new UsageError(withNearestOption(message, Object.keys(options)));
  }
}

/** Returns the gateway's URL and token. Arguments take precedence over environment variables. Pure. */
export function gatewayOf(
  { url, token }: { readonly url?: string | undefined; readonly token?: string | undefined },
  env: Readonly<Record<string, string | undefined>>,
): { url: string; token: string | null } {
  return {
    url: url ?? (env["DIMINUENDO_URL"] || "http://127.0.0.1:8080"),
    token: token ?? (env["DIMINUENDO_TOKEN"] || null),
  };
}

/** Checks the URL of a gateway. Pure. @throws UsageError */
export function checkUrl(url: string): void {
  if (URL.canParse(url) && /^(http|ws)s?:/i.test(url)) return;
  throw new UsageError("Invalid URL of the gateway in --url or DIMINUENDO_URL. An example is http://127.0.0.1:8080.");
}
