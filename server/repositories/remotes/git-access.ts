import { randomUUID } from "node:crypto";
import type { OpenRequest } from "../../../packages/network/fetch.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { folderServers, gitForServers, projectServer } from "../folders/folder-servers.ts";
import { basicAuthorization, gitEnvironment, githubVariables, isSameRepository, withoutEnding } from "../git-address.ts";
import { answerForFolder, answerForServer, type FolderRelayOptions } from "./proxy/folder-relay.ts";
import { type GitProxy, gitErrorMessage } from "./proxy/git-proxy.ts";
import { type GitRequest, isPush, Rejection } from "./proxy/git-request.ts";
import { type PushGuardOptions, pushGuard } from "./proxy/push-guard.ts";
import { ServerRelay, type Target } from "./proxy/server-relay.ts";
import type { Remote, RemoteAccess } from "./remote.ts";
import type { Remotes } from "./remotes.ts";
import { type BranchHolder, type BranchPlace, listRefs, type PlaceRefs } from "./session-branches.ts";

export interface GitAccessOptions extends PushGuardOptions, FolderRelayOptions {
  readonly proxy: GitProxy;
  readonly open: OpenRequest;
  readonly remotes: Pick<Remotes, "current" | "list" | "token" | "nextToken">;
  /** Whether this gateway still owns a session. Only its owner learns that it was archived or deleted. */
  readonly owns: (tenantId: string, sessionId: string) => boolean;
}

/** The fields of a session that decide on its access. */
type GitHolder = BranchHolder & Pick<SessionRecord, "restrictions">;

/** Server in the URL of a folder. The name never resolves, and sessions do not learn the folder's path. */
const FOLDER_SERVER = "http://folder.invalid";
/** Time for a server to list its refs, in ms. */
const LIST_MS = 60_000;
const READ_ONLY = "This session is read-only: its automation or review does not permit pushing.";

/** Gives git access to remotes. Tokens stay in the gateway. */
export class GitAccess {
  readonly #options: GitAccessOptions;
  readonly #relay: ServerRelay;

  constructor(options: GitAccessOptions) {
    this.#options = options;
    this.#relay = new ServerRelay(options.open);
  }

  /**
   * Gives the programs of a session access to its remote, and to no other repository, until `end`. The user's own folder includes its remotes.
   *
   * They may push only as `SessionBranches` permits; in a read-only session, nothing.
   *
   * @param cloned the remotes of the folder when it was cloned. A URL that the folder no longer has leads to the remote of the same name
   */
  async forSession(remote: Remote, session: GitHolder, cloned: RemoteAccess["servers"] = []): Promise<RemoteAccess> {
    const { id: sessionId, restrictions } = session;
    const { proxy, remotes, failures } = this.#options;
    const rightsAt = (place: BranchPlace) =>
      restrictions?.git === "read" ? { readOnlyReason: READ_ONLY } : { push: pushGuard(this.#options, session, place) };
    const url = remote.kind === "folder" ? `${FOLDER_SERVER}/${remote.id}.git` : remote.location;
    const { kind, formerLocations = [] } = remote;
    // An agent can work without the remotes, for example if the user's settings of git are damaged.
    const servers = await folderServers(remote, session).catch(() => []);
    const serversPath = `/${remote.id}/`;
    const serve = async (git: GitRequest) => {
      if (kind === "folder" && git.repository.startsWith(serversPath)) {
        const [name] = git.repository.slice(serversPath.length).split("/");
        const current = await remotes.current(remote);
        const server = (await folderServers(current)).find((each) => [".git", ".git.git"].some((end) => each.name + end === name));
        if (server === undefined) throw new Rejection(403, `This session has access to the remotes of ${remote.name} only.`);
        return answerForServer(this.#options, git, {
          remote: current,
          server,
          sessionId,
          ...rightsAt({ remote: current, url: server.pushUrl }),
        });
      }
      // Programs that started before the repository moved ask for its former path.
      if (![url, ...formerLocations].some((location) => isSameRepository({ kind, location }, new URL(location).origin + git.repository))) {
        throw new Rejection(403, `This session has access to ${remote.name} only.`);
      }
      const current = await remotes.current(remote);
      if (current.kind === "folder") return answerForFolder(this.#options, git, current);
      return this.#relay.answer(git, { ...(await this.#targetOf(current)), ...rightsAt({ remote: current }) });
    };
    const answer = (git: GitRequest) =>
      serve(git).catch(async (error: unknown) => {
        if (isPush(git)) await failures.set(remote.tenantId, sessionId, { reason: gitErrorMessage(error) });
        throw error;
      });
    const access = await proxy.open(sessionId, { isValid: () => this.serves(remote.tenantId, sessionId), answer });
    const moved = cloned.filter(({ url }) => !servers.some((server) => server.url === url));
    const former = servers.flatMap(({ name }) => moved.find((each) => each.name === name) ?? []);
    const others = [...servers, ...former].map((server) => [server.url, `${serversPath}${server.name}.git`] as const);
    const project = kind === "github" ? url : projectServer(servers)?.url;
    const environment = { ...gitEnvironment(access, url, formerLocations, others), ...githubVariables(project) };
    return { url, environment, secrets: [access.key], gitProxy: access.listener, servers: servers.map(({ name, url }) => ({ name, url })) };
  }

  /**
   * Calls a function with access for git that the gateway runs; never give it to programs of a repository. Git may push any ref. For
   * submodules it may also read other repositories of the server, with a token only if the tenant has registered them.
   *
   * @param otherServer origin of a server to reach instead of the remote's
   */
  async forGateway<Result>(remote: Remote, work: (access: RemoteAccess) => Promise<Result>, otherServer?: string): Promise<Result> {
    const url = remote.location;
    if (remote.kind === "folder") return work({ url, environment: { GIT_ALLOW_PROTOCOL: "file" }, secrets: [] });
    const { proxy, remotes } = this.#options;
    const [holder, server] = [randomUUID(), otherServer ?? new URL(url).origin];
    const targetOf = async (location: string): Promise<Target> => {
      if (isSameRepository(remote, location)) return { ...(await this.#targetOf(remote)), push: { check: async () => null } };
      const registered = (await remotes.list(remote.tenantId)).find((other) => isSameRepository(other, location));
      return registered === undefined ? { location, authorization: null } : this.#targetOf(registered);
    };
    const answer = async (git: GitRequest) => this.#relay.answer(git, await targetOf(server + git.repository));
    const access = await proxy.open(holder, { isValid: () => true, answer });
    try {
      return await work({ url, environment: gitEnvironment(access, server), secrets: [access.key], gitProxy: access.listener });
    } catch (error) {
      throw error instanceof GitError ? new GitError(error.message.replaceAll(access.key, "-").replaceAll(access.url, server)) : error;
    } finally {
      proxy.end(holder);
    }
  }

  /** Lists the refs of a place as they are now. @throws GitError, GatewayError */
  async refsAt({ remote, url }: BranchPlace, timeoutMs = LIST_MS): Promise<PlaceRefs> {
    const signal = AbortSignal.timeout(timeoutMs);
    try {
      if (url !== undefined) return await listRefs({ git: await gitForServers(remote), url }, signal);
      const refs = await this.forGateway(remote, (access) =>
        listRefs({ git: Git.outside("/", access.environment), url: access.url }, signal),
      );
      // The HEAD of a folder is only what the user has checked out.
      return remote.kind === "folder" ? { ...refs, head: undefined } : refs;
    } catch (error) {
      throw signal.aborted ? new GitError("The repository has not listed its branches in time.") : error;
    }
  }

  /** See `Remotes.token`. */
  token(remote: Remote): Promise<string | null> {
    return this.#options.remotes.token(remote);
  }

  /** Whether this gateway owns a session. */
  serves(tenantId: string, sessionId: string): boolean {
    return this.#options.owns(tenantId, sessionId);
  }

  /** Ends the access of a session. */
  end(sessionId: string): void {
    this.#options.proxy.end(sessionId);
  }

  close(): Promise<void> {
    return this.#options.proxy.close();
  }

  async #targetOf(remote: Remote): Promise<Target> {
    let token = await this.token(remote);
    const authorization = () => (token === null ? null : basicAuthorization(remote.kind, token));
    return {
      // GitLab redirects URLs without the ending.
      location: remote.kind === "git" ? remote.location : `${withoutEnding(remote.location)}.git`,
      authorization: authorization(),
      onRejected: async (rejected) => {
        token = await this.#options.remotes.nextToken(remote, { ...rejected, token });
        return authorization();
      },
    };
  }
}
