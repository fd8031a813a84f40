import { type Env, httpUrl, type Variables } from "./variables.ts";

/** The Podium on which agents run. */
export interface PodiumConfig {
  /** Base URL of its API. */
  readonly url: string;
  /** Null if it requires none. */
  readonly apiKey: string | null;
}

/** Returns the variables with which another process reads the same configuration. */
export function podiumVariables(config: PodiumConfig | undefined): Env {
  return config === undefined ? {} : { PODIUM_URL: config.url, PODIUM_API_KEY: config.apiKey ?? "" };
}

/** Reads `PODIUM_URL` and `PODIUM_API_KEY`. Returns null if there is no Podium. */
export function readPodium(env: Variables, problems: string[]): PodiumConfig | null {
  const url = httpUrl(env, "PODIUM_URL", problems);
  const apiKey = env["PODIUM_API_KEY"] || null;
  if (url !== null && URL.canParse(url) && new URL(url).username !== "") {
    problems.push("PODIUM_URL: must not contain a user name. Set PODIUM_API_KEY to the key.");
  }
  return url === null ? null : { url, apiKey };
}
