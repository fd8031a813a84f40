import { randomUUID } from "node:crypto";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import type { OpenRequest } from "../../../../packages/network/fetch.ts";
import { Git, GitError } from "../../../sessions/git/git.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { basicAuthorization, gitEnvironment, isSameRepository, withoutEnding } from "./git-address.ts";
import { type GitProxy, gitErrorMessage } from "./proxy/git-proxy.ts";
import { type GitRequest, isPush, Rejection } from "./proxy/git-request.ts";
import { type PushGuardOptions, pushGuard } from "./proxy/push-guard.ts";
import { packetLine } from "./proxy/ref-updates.ts";
import { ServerRelay, type Target } from "./proxy/server-relay.ts";
import type { Remote, RemoteAccess } from "./remote.ts";
import type { Remotes } from "./remotes.ts";
import type { BranchHolder } from "./session-branches.ts";

export interface GitAccessOptions extends PushGuardOptions {
  readonly proxy: GitProxy;
  readonly open: OpenRequest;
  readonly remotes: Pick<Remotes, "current" | "list" | "token" | "nextToken">;
  /** Brings the mirror of a remote up to date. */
  readonly refresh: (remote: Remote) => Promise<void>;
  /** Whether this gateway still owns a session. Only its owner learns that it was archived or deleted. */
  readonly owns: (tenantId: string, sessionId: string) => boolean;
}

/** The fields of a session that decide on its access. */
type GitHolder = BranchHolder & Pick<SessionRecord, "restrictions">;

/** Server in the URL of a folder. The name never resolves, and sessions do not learn the folder's path. */
const FOLDER_SERVER = "http://folder.invalid";
const READ_ONLY = "This session is read-only: the policy of its automation does not permit pushing.";

/** Gives git access to remotes. Tokens stay in the gateway. */
export class GitAccess {
  readonly #options: GitAccessOptions;
  readonly #relay: ServerRelay;

  constructor(options: GitAccessOptions) {
    this.#options = options;
    this.#relay = new ServerRelay(options.open);
  }

  /**
   * Gives the programs of a session access to its remote, and to no other repository, until `end`. They fetch a folder from its mirror.
   *
   * They may push only as `mayPushTo` permits; in a read-only session, nothing.
   */
  async forSession(remote: Remote, session: GitHolder): Promise<RemoteAccess> {
    const { id: sessionId, restrictions } = session;
    const { proxy, remotes, refresh, failures } = this.#options;
    const rights =
      restrictions?.git === "read" ? { readOnlyReason: READ_ONLY } : { push: pushGuard(this.#options, remote.tenantId, session) };
    const url = remote.kind === "folder" ? `${FOLDER_SERVER}/${remote.id}.git` : remote.location;
    const { kind, formerLocations = [] } = remote;
    const serve = async (git: GitRequest) => {
      // Programs that started before the repository moved ask for its former path.
      if (![url, ...formerLocations].some((location) => isSameRepository({ kind, location }, new URL(location).origin + git.repository))) {
        throw new Rejection(403, `This session has access to ${remote.name} only.`);
      }
      const current = await remotes.current(remote);
      if (current.kind === "folder") {
        if (git.action === "fetch-refs") await refresh(current);
        return serveMirror(git, current.mirror);
      }
      return this.#relay.answer(git, { ...(await this.#targetOf(current)), ...rights });
    };
    const answer = (git: GitRequest) =>
      serve(git).catch(async (error: unknown) => {
        if (isPush(git)) await failures.set(remote.tenantId, sessionId, { reason: gitErrorMessage(error) });
        throw error;
      });
    const access = await proxy.open(sessionId, { isValid: () => this.serves(remote.tenantId, sessionId), answer });
    return { url, environment: gitEnvironment(access.url, url, formerLocations), secrets: [access.key], gitProxy: access.listener };
  }

  /**
   * Calls a function with access for git that the gateway runs; never give it to programs of a repository. Git may push any ref. For
   * submodules it may also read other repositories of the server, with a token only if the tenant has registered them.
   */
  async forGateway<Result>(remote: Remote, work: (access: RemoteAccess) => Promise<Result>): Promise<Result> {
    const url = remote.location;
    if (remote.kind === "folder") return work({ url, environment: { GIT_ALLOW_PROTOCOL: "file" }, secrets: [] });
    const { proxy, remotes } = this.#options;
    const [holder, server] = [randomUUID(), new URL(url).origin];
    const targetOf = async (location: string): Promise<Target> => {
      if (isSameRepository(remote, location)) return { ...(await this.#targetOf(remote)), push: { check: async () => null } };
      const registered = (await remotes.list(remote.tenantId)).find((other) => isSameRepository(other, location));
      return registered === undefined ? { location, authorization: null } : this.#targetOf(registered);
    };
    const answer = async (git: GitRequest) => this.#relay.answer(git, await targetOf(server + git.repository));
    const access = await proxy.open(holder, { isValid: () => true, answer });
    try {
      return await work({ url, environment: gitEnvironment(access.url, server), secrets: [access.key], gitProxy: access.listener });
    } catch (error) {
      throw error instanceof GitError ? new GitError(error.message.replaceAll(access.url, server)) : error;
    } finally {
      proxy.end(holder);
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

/** Lets the agent of a folder fetch from its mirror, which stands in for the folder. See gitprotocol-http(5). @throws Rejection */
async function serveMirror({ action, request, response }: GitRequest, mirror: string): Promise<void> {
  if (action !== "fetch-refs" && action !== "fetch") {
    throw new Rejection(403, "The user's folder can only be fetched. Commit your work; the user brings it into the folder.");
  }
  const isListing = action === "fetch-refs";
  const isVersion2 = request.headers["git-protocol"] === "version=2";
  const closed = new AbortController();
  response.on("close", () => closed.abort());
  response.writeHead(200, { "content-type": `application/x-git-upload-pack-${isListing ? "advertisement" : "result"}` });
  if (isListing && !isVersion2) response.write(`${packetLine("# service=git-upload-pack\n")}0000`);
  const input = request.headers["content-encoding"] === "gzip" ? request.pipe(createGunzip()) : request;
  await Git.outside(mirror, isVersion2 ? { GIT_PROTOCOL: "version=2" } : {}).read(
    ["upload-pack", "--stateless-rpc", ...(isListing ? ["--advertise-refs"] : []), "."],
    { input, signal: closed.signal },
    (output) => pipeline(output, response),
  );
}
