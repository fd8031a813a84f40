/** Environment variables. */
export type Env = Readonly<Record<string, string | undefined>>;

/** Reads `true` or `false`. */
export function flag(env: Env, name: string, fallback: boolean, problems: string[]): boolean {
  const value = env[name];
  if (value === undefined || value === "") return fallback;
  if (value === "true" || value === "1") return true;
  if (value !== "false" && value !== "0") problems.push(`${name}: must be true or false.`);
  return false;
}

/** Reads one of several words. */
export function oneOf(env: Env, name: string, values: readonly string[], fallback: string, problems: string[]): string {
  const value = env[name] || fallback;
  if (!values.includes(value)) problems.push(`${name}: must be one of ${values.join(", ")}.`);
  return value;
}

/** Reads an http or https URL; null if it is not set. */
export function httpUrl(env: Env, name: string, problems: string[]): string | null {
  const text = env[name];
  if (!text) return null;
  if (!URL.canParse(text) || !/^https?:$/.test(new URL(text).protocol)) problems.push(`${name}: must be an http or https URL.`);
  return text;
}

/** Reads a comma-separated list. */
export function list(env: Env, name: string): string[] {
  return (env[name] ?? "")
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}
