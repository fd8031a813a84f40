import { configVariables } from "../../../sessions/git/git.ts";
import type { GithubAccess } from "./github-client.ts";

/** A repository at GitHub. */
export interface Repository {
  readonly owner: string;
  readonly name: string;
}

/** Returns the URL at which the repositories of an API are, without a trailing slash. Pure. */
export function gitHostOf({ apiUrl }: Pick<GithubAccess, "apiUrl">): string {
  // Installations of one's own have the API in a folder, those that GitHub runs have it on its own host.
  return apiUrl.endsWith("/api/v3") ? apiUrl.slice(0, -"/api/v3".length) : apiUrl.replace("://api.", "://");
}

/** URL of a repository, as people know it. */
export function cloneUrl(host: string, { owner, name }: Repository): string {
  return `${host}/${owner}/${name}.git`;
}

/**
 * Returns environment variables by which git sends the requests for one repository to the gateway's proxy, whatever form its URL has. Other
 * repositories are reached as usual. Pure.
 *
 * @param proxyUrl URL of the proxy with the key of the session
 */
export function gitEnvironment(proxyUrl: string, host: string, { owner, name }: Repository): Record<string, string> {
  const { hostname } = new URL(host);
  const target = `${proxyUrl}/${owner}/${name}`;
  const aliases = [`${host}/`, `git@${hostname}:`, `ssh://git@${hostname}/`].map((start) => `${start}${owner}/${name}`);
  const settings = [
    ...aliases.map((alias) => [`url.${target}.insteadOf`, alias]),
    // The proxy is on this machine, whatever proxy the environment names for others.
    [`http.${new URL(proxyUrl).origin}/.proxy`, ""],
  ] as const;
  // Fail instead of asking for a password that nobody can enter.
  return { ...configVariables(settings), GIT_TERMINAL_PROMPT: "0" };
}
