import { join, resolve } from "node:path";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { isWithin } from "../../files/workspace/workspace-path.ts";
import type { Checkpoints } from "../../sessions/git/checkpoints.ts";
import { Git } from "../../sessions/git/git.ts";
import { folderServers, gitForSubmodules, projectServer } from "../folders/folder-servers.ts";
import { addressOf, urlAtServer } from "../git-address.ts";
import { passiveGit, textOrNull } from "../git-commands.ts";
import type { GitAccess } from "../remotes/git-access.ts";
import type { Remote } from "../remotes/remote.ts";
import type { OutgoingWork } from "./outgoing-work.ts";

export interface SubmoduleServersOptions {
  readonly layout: Layout;
  readonly checkpoints: Pick<Checkpoints, "between">;
  readonly gitAccess: Pick<GitAccess, "forGateway">;
}

/** Time for a server to send a commit, in ms. */
const FETCH_MS = 60_000;
/** The filter keeps `.gitmodules`. */
const FETCH = ["--git-dir=.", "fetch", "--quiet", "--depth=1", "--filter=blob:limit=64k", "--no-tags", "--no-auto-gc", "--"];
const RELATIVE = /^\.\.?\//;

/** Returns the URL from which git clones a submodule. Pure. @param outer URL of the repository that contains it */
export function submoduleUrl(outer: string, url: string): string {
  if (!RELATIVE.test(url)) return url;
  let [start, rest] = [outer.replace(/\/$/, ""), url];
  for (; RELATIVE.test(rest); rest = rest.replace(RELATIVE, "")) if (rest.startsWith("../")) start = start.replace(/\/?[^/:]*$/, "");
  return start + (start.endsWith(":") ? "" : "/") + rest;
}

/** Returns the URL against which the relative URLs of a repository's submodules are resolved. */
export async function projectLocation(remote: Remote, { session }: OutgoingWork): Promise<string> {
  const server = projectServer(await folderServers(remote, session.record));
  if (server === undefined) return remote.location;
  return serverOf(server.url) === null ? server.url : server.fetchUrl;
}

/** Returns the part of a URL before its path; null for a folder. Pure. */
function serverOf(url: string): string | null {
  return /^(?!file:)(?:[\w+]+:\/\/[^/]*|[^/:]+:)/.exec(url)?.[0] ?? null;
}

/** Finds out whether the servers of a repository's submodules have commits. */
export class SubmoduleServers {
  readonly #options: SubmoduleServersOptions;
  readonly #work: OutgoingWork;
  readonly #remote: Remote;
  readonly #usedServers: ReadonlySet<string | null>;

  /** @param usedUrls those of the repository and of the submodules of its base */
  constructor(options: SubmoduleServersOptions, work: OutgoingWork, remote: Remote, usedUrls: readonly string[]) {
    this.#options = options;
    this.#work = work;
    this.#remote = remote;
    this.#usedServers = new Set(usedUrls.map(serverOf));
  }

  /**
   * Fetches a commit into an empty repository. It contacts only servers that the repository already uses, because an agent could
   * otherwise send data past its sandbox in a URL.
   */
  async fetch(named: string, commit: string, repository: string): Promise<"fetched" | "missing" | "unknown"> {
    const { layout, gitAccess } = this.#options;
    const remote = this.#remote;
    const url = urlAtServer(remote.location, named) ?? named;
    const server = serverOf(url);
    if (server === null && isWithin(resolve(layout.session(this.#work.session.record.id)), resolve(url.replace(/^file:\/\//, ""))))
      return "missing";
    // Others who clone from a server cannot reach a folder of this machine.
    if (!this.#usedServers.has(server)) return server === null ? "missing" : "unknown";
    const limit = AbortSignal.timeout(FETCH_MS);
    const fetchWith = async (git: Git) => {
      const exit = await git
        .run([...FETCH, url, commit], { signal: AbortSignal.any([limit, this.#work.signal]) })
        .catch((error: unknown) => {
          if (!limit.aborted) throw error;
          return null;
        });
      if (exit?.exitCode === 0) return "fetched";
      return server === null || exit?.lines.some((line) => line.includes(`not our ref ${commit}`)) ? "missing" : "unknown";
    };
    if (remote.isOwn) return fetchWith(await gitForSubmodules(remote, repository));
    if (remote.kind === "folder" || server === null || !/^https?:/.test(server) || !URL.canParse(server)) return "unknown";
    return gitAccess.forGateway(remote, ({ environment }) => fetchWith(Git.outside(repository, environment)), new URL(server).origin);
  }

  /** Calls a function with git on the session's checkout of a submodule, which may not exist. */
  inSession<Result>(path: string, work: (git: Git) => Promise<Result>): Promise<Result> {
    const { tenantId, session } = this.#work;
    return this.#options.checkpoints.between(tenantId, session.record, (place) =>
      work(passiveGit(place).with({ GIT_DIR: join(place.workspace, path, ".git") })),
    );
  }
}

/**
 * Whether a checkout has seen a commit at a URL; null if it lacks the commit. Like `git push --recurse-submodules=check`, it relies on the
 * remote-tracking branches. The oldest commit of a shallow clone was fetched too.
 */
export async function wasSeenAt(git: Git, url: string, commit: string, signal: AbortSignal): Promise<boolean | null> {
  const unpushed = await textOrNull(git, ["rev-list", "-1", "--format=%D", commit, "--not", "--remotes=origin", "--"], signal);
  if (unpushed === null) return null;
  const [wanted, origin] = [url, await textOrNull(git, ["config", "remote.origin.url"], signal)].map((each) => addressOf(each ?? "")?.path);
  return (wanted === undefined || wanted === origin) && /^$|\ngrafted(,|$)/.test(unpushed);
}
