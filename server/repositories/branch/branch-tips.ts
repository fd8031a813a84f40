import { LRUCache } from "lru-cache";
import type { BranchComparison, NewBranchUpdate, UpdateMethod } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { OBJECT_ID } from "../../sessions/git/checkpoint.ts";
import { GitError } from "../../sessions/git/git.ts";
import { existingMirror, mirroredRef } from "../../sessions/git/session-base.ts";
import { mirrorTips } from "../../sessions/git/store-queries.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { type FolderServer, folderServers, pushServer } from "../folders/folder-servers.ts";
import { folderSettings, isEnabled } from "../folders/user-git.ts";
import { upstreamOf } from "../pull-requests/host-access/upstream.ts";
import { headOf } from "../remotes/mirror-git.ts";
import type { Mirrors } from "../remotes/mirrors.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import { ownBranchOf, type SessionBranches } from "../remotes/session-branches.ts";

export type Side = NonNullable<NewBranchUpdate["from"]>;
export type Tip = Pick<BranchComparison, "name" | "remote" | "commit">;

/** The branches that a session is compared with, as its mirror has them. */
export interface Tips extends Readonly<Partial<Record<Side, Tip | undefined>>> {
  readonly missingBase?: string | undefined;
  readonly method: UpdateMethod;
  /** The user's own folder; null on a team's server, and for other repositories. */
  readonly ownFolder: string | null;
  readonly isFetching: boolean;
  /** Reason why the last fetch has failed. */
  readonly failure: string | undefined;
}

export interface BranchTipsOptions extends Pick<ModuleContext, "storage" | "logger"> {
  readonly remotes: Pick<Remotes, "ofSession">;
  readonly mirrors: Pick<Mirrors, "refresh" | "fetch">;
  readonly branches: Pick<SessionBranches, "hasCreated">;
}

interface TipsRequest {
  readonly isForced: boolean;
  /** Changes with each push of the session. */
  readonly lastPush: string | undefined;
}

/** The remotes of a folder that have the base and the session's branch. */
type Servers = Readonly<Partial<Record<"base" | "pushed", FolderServer | undefined>>>;
type Candidate = Omit<Tip, "commit"> & { readonly ref: string };

/** A fetch, and the time of `performance.now` from which it is repeated. */
interface Fetch {
  /** Resolves with the reason of a failure, or with null. */
  readonly result: Promise<string | null>;
  due: number;
}

/** Pauses between fetches, in ms. A failed one may have asked the user to unlock a key. */
const PAUSE_MS = { folder: 2000, server: 60_000, failed: 600_000 };
/** Time for which a request waits for fetches, in ms. They continue in the background. */
const WAIT_MS = { usual: 2000, forced: 20_000 };
const MAX_REMEMBERED = 1000;

/** Finds the branches that sessions are compared with, and keeps them fresh while somebody asks. Sessions share the fetches. */
export class BranchTips {
  readonly #options: BranchTipsOptions;
  /** By mirror, location and remote. */
  readonly #fetches = new LRUCache<string, Fetch>({ max: MAX_REMEMBERED });
  /** The push and the pull request that each session had at its last request. */
  readonly #marks = new LRUCache<string, string>({ max: MAX_REMEMBERED });

  constructor(options: BranchTipsOptions) {
    this.#options = options;
  }

  /** If the repository cannot be reached, returns what was last fetched. */
  async of(tenantId: string, record: SessionRecord, { isForced, lastPush }: TipsRequest): Promise<Tips> {
    const { remotes, storage } = this.#options;
    const mark = [lastPush, record.pullRequest?.commit, record.pullRequest?.state].join("");
    const isDue = isForced || mark !== (this.#marks.get(record.id) ?? "");
    this.#marks.set(record.id, mark);
    const reach = async () => {
      const remote = await remotes.ofSession(tenantId, record);
      const ownFolder = remote?.isOwn ? remote.location : null;
      const [servers, settings] = await Promise.all([serversOf(remote, record), ownFolder === null ? [] : folderSettings(ownFolder)]);
      const fetches =
        remote === null ? [] : [...new Set([undefined, ...Object.values(servers)])].map((each) => this.#fetch(remote, each, isDue));
      return { ownFolder, servers, settings, fetches };
    };
    const { ownFolder, servers, settings, fetches } = await reach().catch((error: unknown) => ({
      ownFolder: null,
      servers: {},
      settings: [],
      fetches: [Promise.resolve(this.#reasonOf(error))],
    }));
    const results = await Promise.all(fetches.map((fetch) => waitAtMost(fetch, isForced ? WAIT_MS.forced : WAIT_MS.usual)));
    const mirror = await existingMirror(storage.layout, tenantId, record);
    return {
      ...(mirror !== null && (await readTips(mirror, record, servers, await this.#ownNames(record)))),
      method: isEnabled(settings, "pull.rebase") ? "rebase" : "merge",
      ownFolder,
      isFetching: results.includes(undefined),
      failure: results.find((result) => typeof result === "string"),
    };
  }

  /** Returns the names that the session's branch may have at the server. A name that it has only chosen can be a colleague's there. */
  async #ownNames(record: SessionRecord): Promise<string[]> {
    const { id, source, pullRequest } = record;
    const names: string[] = [];
    for (const name of [pullRequest?.state === "open" ? pullRequest.head : null, ownBranchOf(record)]) {
      if (name !== null && (await this.#options.branches.hasCreated(id, name))) names.push(name);
    }
    return source?.head === undefined || source.head === source.ref ? names : [...names, source.head];
  }

  #fetch(remote: Remote, server: FolderServer | undefined, isDue: boolean): Fetch["result"] {
    const { mirrors } = this.#options;
    const key = [remote.mirror, remote.location, server?.name, server?.fetchUrl].join("\0");
    const known = this.#fetches.get(key);
    if (known !== undefined && !isDue && performance.now() < known.due) return known.result;
    const work = server === undefined ? mirrors.refresh(remote) : mirrors.fetch(remote, { server });
    const result = work.then(
      () => null,
      (error: unknown) => this.#reasonOf(error),
    );
    const fetch = { result, due: Number.POSITIVE_INFINITY };
    this.#fetches.set(key, fetch);
    void result.then((failure) => {
      const ofServer = failure === null ? PAUSE_MS.server : PAUSE_MS.failed;
      fetch.due = performance.now() + (remote.kind === "folder" && server === undefined ? PAUSE_MS.folder : ofServer);
    });
    return result;
  }

  #reasonOf(error: unknown): string {
    if (error instanceof GitError || error instanceof GatewayError) return error.message;
    this.#options.logger.warn({ error }, "fetching the base of a session failed");
    return "The repository cannot be fetched.";
  }
}

/** Returns the name of a branch as git shows it. Pure. */
export function fullName({ name, remote }: Tip): string {
  return remote === undefined ? name : `${remote}/${name}`;
}

async function serversOf(remote: Remote | null, record: SessionRecord): Promise<Servers> {
  const { source, pullRequest } = record;
  const servers = remote === null ? [] : await folderServers(remote);
  if (remote === null || source === null || servers.length === 0) return {};
  const target = await pushServer(remote.location, record).catch(() => null);
  const pushed = servers.find(({ name }) => name === target?.name);
  const began = servers.find(({ name }) => name === source.remote);
  const isProposed = pullRequest?.state === "open" && pullRequest.number !== source.pullRequest;
  if (isProposed) return { pushed, base: (await upstreamOf(remote, target?.pushUrl ?? "", record))?.server ?? pushed };
  return { pushed, base: began ?? servers.find(({ trackedBy }) => trackedBy.includes(source.ref)) ?? pushed };
}

async function readTips(mirror: string, record: SessionRecord, servers: Servers, own: readonly string[]) {
  const { source, pullRequest } = record;
  const name = pullRequest?.state === "open" ? pullRequest.base : (source?.ref ?? "");
  const remote = servers.base?.name ?? source?.remote;
  const isFolder = source?.kind === "folder";
  const [main, mainOfRemote] = await Promise.all([headOf(mirror), headOf(mirror, remote)]);
  const fixed = [`refs/tags/${name}`, ...(OBJECT_ID.test(name) ? [name] : [])].map((ref) => ({ name, ref }));
  const [base, fallback, folder, pushed] = await firstTips(mirror, [
    [...branchAt(remote, name), ...(source?.remote === undefined ? [...branchAt(undefined, name), ...fixed] : [])],
    [...branchAt(remote, mainOfRemote), ...branchAt(remote, main), ...branchAt(undefined, main)],
    isFolder ? branchAt(undefined, main) : [],
    isFolder && servers.pushed === undefined ? [] : own.flatMap((each) => branchAt(servers.pushed?.name, each)),
  ]);
  const target = base ?? fallback;
  return {
    base: target,
    missingBase: base === undefined && fallback !== undefined ? name : undefined,
    folder: folder?.commit === target?.commit ? undefined : folder,
    pushed,
  };
}

function branchAt(remote: string | undefined, name: string | null): Candidate[] {
  return name === null ? [] : [{ name, ...(remote !== undefined && { remote }), ref: mirroredRef(remote, `refs/heads/${name}`) }];
}

/** Returns the first candidate of each list that a mirror has. */
async function firstTips(mirror: string, lists: readonly (readonly Candidate[])[]): Promise<(Tip | undefined)[]> {
  const refs = lists.flat().map(({ ref }) => ref);
  const commits = await mirrorTips(mirror, refs);
  return lists.map((list) =>
    list
      .flatMap(({ ref, ...named }) => {
        const commit = commits[refs.indexOf(ref)];
        return commit == null ? [] : [{ ...named, commit }];
      })
      .at(0),
  );
}
