import { VARIABLES, type VariableName } from "./variable-definitions.ts";

/** Environment variables. */
export type Env = Readonly<Record<string, string | undefined>>;

/** The part of the environment that has definitions. Reading another name from it does not compile. */
export type Variables = { readonly [Name in VariableName]?: string | undefined };

/** Returns the value of a variable, else its default, else the empty string. */
export function valueOrDefault(env: Variables, name: VariableName): string {
  return env[name] || (VARIABLES[name].default ?? "");
}

/** Reads `true` or `false`. */
export function flag(env: Variables, name: VariableName, fallback: boolean, problems: string[]): boolean {
  const value = env[name];
  if (value === undefined || value === "") return fallback;
  if (value === "true" || value === "1") return true;
  if (value !== "false" && value !== "0") problems.push(`${name}: must be true or false.`);
  return false;
}

/** Reads one of several words. */
export function oneOf<Word extends string>(
  env: Variables,
  name: VariableName,
  values: readonly Word[],
  fallback: Word,
  problems: string[],
): Word {
  const value = (env[name] || fallback) as Word;
  if (!values.includes(value)) problems.push(`${name}: must be one of ${values.join(", ")}.`);
  return value;
}

/** Reads an http or https URL; null if it is not set. */
export function httpUrl(env: Variables, name: VariableName, problems: string[]): string | null {
  const text = env[name];
  if (!text) return null;
  if (!URL.canParse(text) || !/^https?:$/.test(new URL(text).protocol)) problems.push(`${name}: must be an http or https URL.`);
  return text;
}

/** Reads a comma-separated list. */
export function list(env: Variables, name: VariableName): string[] {
  return (env[name] ?? "")
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}
