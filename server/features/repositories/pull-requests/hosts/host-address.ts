import type { Origin } from "../../origins/origin.ts";

/** A server with pull requests that the tenant has a token for, named by one of its repositories. */
export type KnownServer = Pick<Origin, "kind" | "location">;

const SCP_LIKE = /^(?:[^@/]+@)?([^:/]+):(?!\/\/)(.+)$/;

/** Returns the path of a repository's URL without `.git` and without slashes at its ends. */
export function repositoryPath(url: URL): string {
  return url.pathname.replace(/^\/+|(\.git)?\/*$/g, "");
}

/** Splits the URL of a repository at GitHub or Gitea into that of the installation and `OWNER/NAME`. */
export function splitLocation(location: string): { root: string; path: string } {
  const url = new URL(location);
  const segments = repositoryPath(url).split("/");
  return { root: [url.origin, ...segments.slice(0, -2)].join("/"), path: segments.slice(-2).join("/") };
}

/** Returns the URL of the API of an installation of GitHub. */
export function githubApiOf(root: string): string {
  return /^https:\/\/(github\.com|[^./]+\.ghe\.com)$/.test(root) ? root.replace("://", "://api.") : `${root}/api/v3`;
}

/**
 * Finds the server of a git remote, which may be an SSH address. Prefers the entry for the same repository.
 *
 * @returns the entry with the location of the remote's repository; null if there is none
 */
export function serverOfRemote<Server extends KnownServer>(remote: string, servers: readonly Server[]): Server | null {
  const url = URL.parse(remote.replace(SCP_LIKE, "ssh://$1/$2"));
  if (url === null || !repositoryPath(url).includes("/")) return null;
  const [path, isWeb] = [repositoryPath(url), /^https?:$/.test(url.protocol)];
  const matching = servers.filter(({ location }) => {
    const known = new URL(location);
    return isWeb ? known.host === url.host : known.hostname === url.hostname.toLowerCase();
  });
  // An SSH address lacks the relative URL root.
  const same = matching.find(({ location }) => `/${repositoryPath(new URL(location))}`.toLowerCase().endsWith(`/${path.toLowerCase()}`));
  const [first] = matching;
  if (same !== undefined || first === undefined) return same ?? null;
  const root = isWeb || first.kind === "gitlab" ? new URL(first.location).origin : splitLocation(first.location).root;
  return { ...first, location: `${root}/${path}` };
}
