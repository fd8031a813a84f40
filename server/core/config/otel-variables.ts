import type { Env } from "./variables.ts";

const MAX_INTEGER = 2 ** 31 - 1;

/**
 * Reads the standard variables of OpenTelemetry, `OTEL_*`, and checks them, because the libraries ignore invalid values. An empty
 * variable counts as missing.
 */
export class OtelVariables {
  readonly #env: Env;
  readonly #read = new Set<string>();
  readonly #problems: string[];

  constructor(env: Env, problems: string[]) {
    this.#env = env;
    this.#problems = problems;
  }

  /** Names of the variables that are set but have not been read. */
  get unread(): string[] {
    return Object.keys(this.#env)
      .filter((name) => name.startsWith("OTEL_") && this.#env[name] && !this.#read.has(name))
      .sort();
  }

  text(name: string): string | undefined {
    this.#read.add(name);
    return this.#env[name] || undefined;
  }

  /** Reads `true` or `false`, in any case; false by default. */
  flag(name: string): boolean {
    return this.oneOf(name, ["true", "false"], "false") === "true";
  }

  /** Reads one of several words, in any case. */
  oneOf<Word extends string>(name: string, words: readonly Word[], fallback: Word): Word {
    const [word = fallback, ...others] = this.several(name, words, [fallback]);
    if (others.length > 0) this.reportProblem(name, "must be a single value");
    return word;
  }

  /** Reads comma-separated words. */
  several<Word extends string>(name: string, words: readonly Word[], fallback: readonly Word[]): readonly Word[] {
    const given = this.text(name)
      ?.split(",")
      .map((word) => word.trim().toLowerCase());
    if (given === undefined) return fallback;
    const unknown = given.find((word) => !words.includes(word as Word));
    if (unknown === undefined) return given as Word[];
    this.reportProblem(name, `does not support ${JSON.stringify(unknown.slice(0, 50))}. Use ${words.join(", ")}`);
    return fallback;
  }

  /** Reads an integer. */
  integer(name: string, least: number): number | undefined {
    const text = this.text(name)?.trim();
    if (text === undefined) return undefined;
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= least && value <= MAX_INTEGER) return value;
    return this.reportProblem(name, `must be an integer from ${least} to ${MAX_INTEGER}`);
  }

  /** Reads a number from 0 to 1. */
  ratio(name: string): number | undefined {
    const text = this.text(name)?.trim();
    if (text === undefined) return undefined;
    const value = Number(text);
    return /^[\d.]+$/.test(text) && value >= 0 && value <= 1 ? value : this.reportProblem(name, "must be a number from 0 to 1");
  }

  url(name: string): string | undefined {
    const text = this.text(name);
    if (text === undefined || (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol))) return text;
    return this.reportProblem(name, "must be an http or https URL");
  }

  /** Reads `key=value,key=value` with percent-encoded values. Values may be secret, so problems do not contain them. */
  pairs(name: string): Readonly<Record<string, string>> {
    const entries = (this.text(name) ?? "").split(",").filter((pair) => pair.trim() !== "");
    try {
      return Object.fromEntries(entries.map(decodedPair));
    } catch {
      this.reportProblem(name, "must be like key=value,key=value, with percent-encoded values");
      return {};
    }
  }

  /** Reports a problem, but only once if the variable is read again. */
  reportProblem(name: string, problem: string): undefined {
    const text = `${name}: ${problem}.`;
    if (!this.#problems.includes(text)) this.#problems.push(text);
  }
}

function decodedPair(pair: string): [string, string] {
  const separator = pair.indexOf("=");
  const key = decodeURIComponent(pair.slice(0, Math.max(separator, 0)).trim());
  if (key === "") throw new Error("A pair has no key.");
  return [key, decodeURIComponent(pair.slice(separator + 1).trim())];
}
