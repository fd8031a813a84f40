import type { NewRepository } from "../../generated/gateway/types.ts";
import { invalidField } from "../core/request/gateway-error.ts";
import { configVariables } from "../sessions/git/git.ts";
import type { Repository } from "./hosts/github/github-login.ts";

const SSH = /^(?:(?:git\+)?ssh:\/\/(?:[^@/]+@)?([\w.-]+)(?::\d+)?\/|[\w.-]+@([\w.-]+):\/?)([\w./~-]+)$/;
/** Numbers of the parts of a repository's path. GitLab has sub-groups, and servers other than GitHub may be below a path. */
const PATH_PARTS = { git: [1, Infinity], github: [2, 2], gitlab: [2, Infinity], gitea: [2, Infinity] } as const;

/** Server in the location of a repository that was registered while GitHub was not connected. The name never resolves. */
export const UNKNOWN_GITHUB = "https://github.invalid";

/** Returns the URL at which the repositories of an API are, without a trailing slash. Pure. */
export function gitHostOf(apiUrl: string): string {
  // Installations of one's own have the API in a folder, those that GitHub runs have it on its own host.
  return apiUrl.endsWith("/api/v3") ? apiUrl.slice(0, -"/api/v3".length) : apiUrl.replace("://api.", "://");
}

/** URL of a repository, as people know it. */
export function cloneUrl(host: string, { owner, name }: Repository): string {
  return `${host}/${owner}/${name}.git`;
}

/** Returns the owner and the name in the URL of a repository at GitHub. Pure. */
export function repositoryAt(location: string): Repository {
  const [owner = "", name = ""] = withoutEnding(new URL(location).pathname.replace(/(?<!\/)\/+$/, ""))
    .split("/")
    .slice(-2);
  return { owner, name };
}

/** Returns the URL of a repository as it is stored. Pure. @throws GatewayError INVALID_MESSAGE, which never repeats a password */
export function serverLocation(kind: Exclude<NewRepository["kind"], "folder">, given: string): string {
  const invalid = (rule: string, remedy: string) => invalidField("/location", rule, `The location ${rule}. ${remedy}`);
  const [, sshHost, scpHost, sshPath] = SSH.exec(given.trim()) ?? [];
  if (sshPath !== undefined) {
    throw invalid(
      "must be an HTTPS URL, not one for SSH",
      `Use https://${sshHost ?? scpHost}/${sshPath}, with a credential if it is private.`,
    );
  }
  const url = URL.parse(given);
  if (url === null || !/^https?:$/.test(url.protocol)) throw invalid("must be an HTTPS URL", "For a path, use the kind folder.");
  if (url.username !== "" || url.password !== "") throw invalid("must not contain a user name or password", "Store them as a credential.");
  const parts = url.pathname.split("/").filter((part) => part !== "");
  const [min, max] = PATH_PARTS[kind];
  if (url.search !== "" || url.hash !== "" || parts.length < min || parts.length > max || parts.includes("-")) {
    throw invalid("must be the URL of a repository", "Use the one that you would give to git clone.");
  }
  return `${url.origin}/${parts.join("/")}`;
}

/**
 * Returns the URL of a submodule at the server of its repository; null if it is elsewhere. Pure.
 *
 * @param url as in `.gitmodules`: absolute, relative to the repository, or for SSH with any user and port
 */
export function urlAtServer(location: string, url: string): string | null {
  const base = URL.parse(`${location}/`);
  if (base === null || !/^https?:$/.test(base.protocol)) return null;
  const [, sshHost, scpHost, sshPath] = SSH.exec(url) ?? [];
  if (sshPath !== undefined) return (sshHost ?? scpHost)?.toLowerCase() === base.hostname ? `${base.origin}/${sshPath}` : null;
  const resolved = /^\.\.?\//.test(url) ? URL.parse(url, base.href) : URL.parse(url);
  return resolved?.host === base.host && resolved.protocol === base.protocol ? base.origin + resolved.pathname.replace(/\/$/, "") : null;
}

/** Whether two URLs lead to one repository. The known services ignore case. Pure. */
export function isSameRepository({ kind, location }: Pick<NewRepository, "kind" | "location">, url: string): boolean {
  const [one, other] = [withoutEnding(location), withoutEnding(url)];
  return kind === "git" || kind === "folder" ? one === other : one.toLowerCase() === other.toLowerCase();
}

/** Returns the header by which git logs in. GitHub requires this user name for the tokens of apps; the others accept any. Pure. */
export function basicAuthorization(kind: NewRepository["kind"], token: string): string {
  const login = token.includes(":") ? token : `${kind === "github" ? "x-access-token" : "oauth2"}:${token}`;
  return `Basic ${Buffer.from(login).toString("base64")}`;
}

/**
 * Returns environment variables by which git sends requests to the gateway's proxy, whatever form their URL has. Other repositories are
 * reached as usual. Pure.
 *
 * @param location URL of a repository, or of a server for all of its repositories
 * @param formerLocations further URLs that lead to the repository
 * @param others URLs in any form of further repositories, with their paths at the proxy
 */
export function gitEnvironment(
  { url: proxyUrl, header }: { readonly url: string; readonly header: string },
  location: string,
  formerLocations: readonly string[] = [],
  others: readonly (readonly [url: string, path: string])[] = [],
): Record<string, string> {
  const { pathname } = new URL(withoutEnding(location));
  const aliases = [location, ...formerLocations].flatMap((each) => {
    const url = new URL(withoutEnding(each));
    return [`${url.origin}/`, `git@${url.hostname}:`, `ssh://git@${url.hostname}/`].map((start) => start + url.pathname.slice(1));
  });
  const neighboursOf = (url: string) => (url.endsWith(".git") ? [] : [`${url}-`, `${url}_`]);
  // A `pushInsteadOf` of the user would take precedence over `insteadOf`.
  const rulesFor = (url: string, target: string) => ["insteadOf", "pushInsteadOf"].map((rule) => [`url.${target}.${rule}`, url]);
  const { origin } = new URL(proxyUrl);
  const neighbours = [...(pathname === "/" ? [] : aliases), ...others.map(([url]) => url)].flatMap(neighboursOf);
  const settings = [
    [`http.${origin}/.extraHeader`, header],
    ...aliases.flatMap((alias) => rulesFor(alias, proxyUrl + pathname)),
    ...others.flatMap(([url, path]) => rulesFor(url, proxyUrl + path)),
    // Git matches prefixes, and takes the longest one: `acme/site-docs` is not `acme/site`.
    ...neighbours.flatMap((other) => rulesFor(other, other)),
    // The proxy is on this machine, whatever proxy the environment names for others.
    [`http.${origin}/.proxy`, ""],
    // Git LFS would find out that the proxy has no locks, and store that in the repository.
    ["lfs.locksverify", "false"],
  ] as const;
  // Fail instead of asking for a password that nobody can enter.
  return { ...configVariables(settings), GIT_TERMINAL_PROMPT: "0" };
}

/** Returns the host and the path of a repository's URL in any form, without `.git`; null for a folder. Pure. */
export function addressOf(url: string): { host: string; path: string } | null {
  const parsed = URL.parse(url.replace(/^(?:[^@/]+@)?([^:/]+):(?!\/\/)\/?/, "ssh://$1/"));
  if (parsed === null || parsed.hostname === "") return null;
  const path = parsed.pathname.split("/").filter((part) => part !== "");
  return { host: parsed.protocol.startsWith("http") ? parsed.host : parsed.hostname, path: withoutEnding(path.join("/")) };
}

/** Returns the variable by which `gh` finds a repository. It would otherwise take the proxy for the server. Pure. */
export function githubVariables(url: string | undefined): { GH_REPO?: string } {
  const address = addressOf(url ?? "");
  if (address === null || address.path.split("/").length !== 2) return {};
  // An alias of SSH, such as `github-work`, leaves the host to `gh`.
  const isAlias = !address.host.includes(".") || /github\.com./.test(address.host) || address.host.endsWith(".github.com");
  return { GH_REPO: isAlias ? address.path : `${address.host}/${address.path}` };
}

export function withoutEnding(location: string): string {
  return location.replace(/\.git$/, "");
}
