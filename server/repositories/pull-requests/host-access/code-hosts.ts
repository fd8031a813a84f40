import { hash } from "node:crypto";
import { LRUCache } from "lru-cache";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { safeMessage } from "../../../core/security/error-message.ts";
import { restrictedFetch } from "../../../core/security/restricted-fetch.ts";
import { cached } from "../../../core/util/cached.ts";
import { orElse } from "../../failures.ts";
import type { Folder } from "../../folders/consent.ts";
import { gitHostOf, repositoryAt } from "../../git-address.ts";
import { type CodeHost, HostRejection } from "../../hosts/code-host.ts";
import { type AskGithub, GithubClient } from "../../hosts/github/github-client.ts";
import { GithubHost } from "../../hosts/github/github-host.ts";
import type { GithubIntegration } from "../../hosts/github/github-integration.ts";
import { HostApi } from "../../hosts/host-api.ts";
import type { Remote } from "../../remotes/remote.ts";
import { readToken, renewGlabToken, type TokenSource } from "./own-login.ts";

/** Number of clients and repositories whose ETags, rate limits and addresses are remembered. */
const MAX_CACHED = 200;
/** Time for which a token that a repository has accepted is not tested again, in ms. Gitea sends all open pull requests for a test. */
const TESTED_MS = 60_000;
const KINDS: readonly string[] = ["github", "gitlab", "gitea"];
/** Ways to a user's own login, in the order in which they are tried. */
const LOGINS: readonly Login[] = [
  { kind: "github", source: "gh" },
  { kind: "gitlab", source: "glab" },
  { kind: "gitea", source: "git" },
  { kind: "gitlab", source: "git" },
  { kind: "github", source: "git" },
];
const SERVICES: Readonly<Record<string, string>> = {
  "github.com": "github",
  "gitlab.com": "gitlab",
  "gitea.com": "gitea",
  "codeberg.org": "gitea",
};
/** A user's own server is often in a private network, which their git reaches too. */
const ALL_NETWORKS = ["0.0.0.0/0", "::/0"];

const SCP_LIKE = /^(?:[^@/]+@)?([^:/]+):(?!\/\/)(.+)$/;

export interface CodeHostsOptions {
  readonly github: Pick<GithubIntegration, "ask" | "askQuietly" | "apiUrl">;
  readonly remotes: { list(tenantId: string): Promise<Remote[]> };
  readonly gitAccess: { token(remote: Remote): Promise<string | null> };
  /** Private networks in which hosts may be. */
  readonly networks: readonly string[];
}

/** A repository at a server, with the token for it. */
interface Access extends Pick<Remote, "tenantId" | "kind" | "location"> {
  /** A token, or `USER:PASSWORD`; null for the tenant's GitHub integration. */
  readonly secret: string | null;
  /** Set if the token is that of the gateway's user. */
  readonly isOwnLogin?: true;
  /** Returns a new token in place of an expired one, or null. */
  readonly renew?: (() => Promise<string | null>) | undefined;
}

/** A kind of server, and a program that may have a token for it. */
interface Login extends Pick<Remote, "kind"> {
  readonly source: TokenSource;
}

/** Finds the host of a repository. Its methods throw a `GatewayError`. */
export class CodeHosts {
  readonly #options: CodeHostsOptions;
  readonly #hosts = new LRUCache<string, CodeHost>({ max: MAX_CACHED });
  /** Shared by the repositories of a token, because rate limits are. */
  readonly #githubClients = new LRUCache<string, GithubClient>({ max: MAX_CACHED });
  readonly #apis = new LRUCache<string, HostApi>({ max: MAX_CACHED });
  /** The login that each repository has last accepted. */
  readonly #accepted = new LRUCache<string, Login>({ max: MAX_CACHED });
  /** Time of the last successful test of each token for a repository. */
  readonly #testedAt = new LRUCache<string, number>({ max: MAX_CACHED });

  constructor(options: CodeHostsOptions) {
    this.#options = options;
  }

  /** Returns the host of a repository that is not a folder. */
  async of(remote: Remote): Promise<CodeHost> {
    if (!KINDS.includes(remote.kind)) {
      const advice = [
        "Push the commit, and open the pull request at the server.",
        "For later sessions, remove the repository and add it again with the kind github, gitlab or gitea (option --kind).",
      ].join(" ");
      throw new GatewayError("INVALID_STATE", `A repository of the kind ${remote.kind} has no pull requests. ${advice}`);
    }
    const secret = remote.credential === null ? null : await this.#options.gitAccess.token(remote);
    if (secret !== null) return this.#open({ ...remote, secret });
    const integration = remote.kind === "github" ? await this.#integration(remote.tenantId) : null;
    if (integration !== null && splitLocation(integration.location).root === splitLocation(remote.location).root) {
      return this.#open({ ...integration, location: remote.location });
    }
    const advice = remote.kind === "github" ? "Connect GitHub, or give the repository a credential." : "Give the repository a credential.";
    throw new GatewayError("INTEGRATION_NOT_CONNECTED", `Pull requests need a token. ${advice}`);
  }

  /** Returns the host of a folder's remote, if that is at the tenant's GitHub or at the server of a registered repository; else null. */
  async ofRemote(tenantId: string, remote: string): Promise<CodeHost | null> {
    const registered = (await this.#options.remotes.list(tenantId)).filter((each) => KINDS.includes(each.kind) && each.credential !== null);
    const integration = await this.#integration(tenantId);
    const same = serverOfRemote(remote, registered);
    const isRegistered = registered.some((each) => each === same);
    const atGithub = isRegistered || integration === null ? null : serverOfRemote(remote, [integration]);
    if (atGithub !== null) return this.#open(atGithub);
    return same === null ? null : this.of(same);
  }

  /**
   * Returns the host of a folder's remote with the first token of the gateway's user that it accepts, which also shows its kind. Asks for
   * the token at each call. Call it only after the user has agreed.
   *
   * @param remote see `readToken`
   */
  async ofOwnLogin(tenantId: string, folder: Folder, location: string, remote: string): Promise<CodeHost> {
    const { host: name, origin } = new URL(location);
    const [accepted, service] = [this.#accepted.get(location), SERVICES[name]];
    // No other login replaces an account that the user has chosen.
    const permitted = LOGINS.filter(({ source }) => source === "gh" || folder.ownLogin?.account === undefined);
    const logins = permitted
      .filter(({ kind }) => (service ?? kind) === kind)
      .toSorted((a, b) => Number(b === accepted) - Number(a === accepted));
    const tokens = new Map<TokenSource, string | null>();
    let failure: GatewayError | undefined;
    for (const login of logins) {
      const { kind, source } = login;
      if (!tokens.has(source)) tokens.set(source, await readToken(source, folder, location, remote));
      const secret = tokens.get(source) ?? null;
      // `glab` can have one token for all hosts.
      if (secret === null || (source === "glab" && service === undefined && login !== accepted && !(await isGitlab(origin)))) continue;
      try {
        const renew = source === "glab" ? () => renewGlabToken(folder, location) : undefined;
        const host = await this.#open({ tenantId, kind, location, secret, renew, isOwnLogin: true });
        const key = cacheKey(kind, location, secret);
        if (performance.now() - (this.#testedAt.get(key) ?? -Infinity) < TESTED_MS) return host;
        await host.openFor("diminuendo");
        this.#testedAt.set(key, performance.now());
        this.#accepted.set(location, login);
        return host;
      } catch (error) {
        if (!(error instanceof GatewayError) || (login === accepted && error.code === "INTEGRATION_UNAVAILABLE")) throw error;
        if (failure === undefined || failure.code === "NOT_FOUND") failure = error;
      }
    }
    const advice = `Log in with gh auth login or glab auth login, or store a token for ${name} in git's credential helper.`;
    if (failure === undefined) throw new GatewayError("INTEGRATION_NOT_CONNECTED", `You have no login for pull requests. ${advice}`);
    if (failure.code === "INTEGRATION_UNAVAILABLE") throw failure;
    const explanation = failure instanceof HostRejection ? failure.withoutAdvice : failure.message;
    const reason = failure.code === "NOT_FOUND" ? "" : explanation.replace(/\.?$/, ". ");
    throw new GatewayError(
      "INTEGRATION_REFUSED",
      safeMessage(`${name} rejects your login, or it has no access to the repository. ${reason}${advice}`),
    );
  }

  /** Returns the tenant's GitHub, with a placeholder for the repository; null if it is not connected. */
  async #integration(tenantId: string): Promise<Access | null> {
    const apiUrl = await this.#options.github.apiUrl(tenantId).catch(orElse(null, "INTEGRATION_NOT_CONNECTED"));
    return apiUrl === null ? null : { tenantId, kind: "github", location: `${gitHostOf(apiUrl)}/OWNER/NAME`, secret: null };
  }

  async #open(access: Access): Promise<CodeHost> {
    const { tenantId, kind, location, secret, isOwnLogin } = access;
    const key = cacheKey(tenantId, kind, location, secret, isOwnLogin);
    return this.#hosts.get(key)?.reopen?.() ?? cached(this.#hosts, key, () => this.#create(access));
  }

  async #create({ tenantId, kind, location, secret, isOwnLogin, renew }: Access): Promise<CodeHost> {
    const { github } = this.#options;
    const networks = isOwnLogin ? ALL_NETWORKS : this.#options.networks;
    const { root, path } = splitLocation(location);
    if (secret === null) {
      const repository = repositoryAt(location);
      const ask: AskGithub = (request) => github.ask(tenantId, repository, request);
      return new GithubHost(ask, (request) => github.askQuietly(tenantId, repository, request), path, networks);
    }
    const token = secret.slice(secret.indexOf(":") + 1);
    const key = cacheKey(tenantId, kind, kind === "gitlab" ? new URL(location).origin : root, secret, isOwnLogin);
    const renewHeader = renew && (() => renew().then((renewed) => renewed && `Bearer ${renewed}`));
    const api = (service: string, authorization: string) =>
      cached(this.#apis, key, () => new HostApi({ service, authorization, networks, renew: renewHeader }));
    if (kind === "github") {
      const client = await cached(this.#githubClients, key, () => new GithubClient({ token, apiUrl: githubApiOf(root) }, networks));
      const ask: AskGithub = (request) => client.ask(request);
      return new GithubHost(ask, ask, path, networks);
    }
    // Loaded when first needed, with their schemas.
    if (kind === "gitlab") {
      const { GitlabHost } = await import("../../hosts/gitlab/gitlab-host.ts");
      const url = new URL(location);
      return GitlabHost.find(await api("GitLab", `Bearer ${token}`), url.origin, repositoryPath(url));
    }
    const { GiteaHost } = await import("../../hosts/gitea/gitea-host.ts");
    const authorization = token === secret ? `token ${token}` : `Basic ${Buffer.from(secret).toString("base64")}`;
    return new GiteaHost(await api("Gitea", authorization), root, path);
  }
}

function cacheKey(...parts: unknown[]): string {
  return hash("sha256", JSON.stringify(parts));
}

/** Whether a server has the API of GitLab. Sends no token. */
async function isGitlab(origin: string): Promise<boolean> {
  const response = await restrictedFetch(ALL_NETWORKS)(`${origin}/api/v4/version`).catch(() => null);
  return response?.status === 200 || response?.status === 401;
}

/** A server with pull requests that the tenant has a token for, named by one of its repositories. */
export type KnownServer = Pick<Remote, "kind" | "location">;

/** Returns the path of a repository's URL without `.git` and without slashes at its ends. */
function repositoryPath(url: URL): string {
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
