import { basename } from "node:path";
import { type BulkheadPolicy, bulkhead } from "cockatiel";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Repository } from "../../../generated/gateway/types.ts";
import { untilAborted, waitAtMost } from "../../../packages/async/timeout.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { MirrorFiles } from "../../core/storage/file-store/file-store.ts";
import type { Queue } from "../../core/util/queues.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import { listServer, mirrorGitWithLogins } from "../folders/folder-servers.ts";
import { limitedDownload } from "./download.ts";
import type { GitAccess } from "./git-access.ts";
import { CLONED_REFS, createMirror, headOf, pullRequestRefs, updateMirror, updateRefs } from "./mirror-git.ts";
import type { FetchedRefs, Remote } from "./remote.ts";

export interface MirrorsOptions extends Pick<ModuleContext, "logger"> {
  readonly gitAccess: Pick<GitAccess, "forGateway">;
  readonly files: MirrorFiles;
  /** Orders the writers of a mirror on all gateways that share it. */
  readonly queue: Queue;
  /** By default `cloneBytes`. */
  readonly maxBytes?: number;
}

export interface MirrorCall {
  /** Ends the wait with the signal's reason. The work continues for others. */
  readonly signal?: AbortSignal | undefined;
  /** Called with the progress in percent. */
  readonly onProgress?: ((percent: number) => void) | undefined;
}

export type MirrorStatus = Pick<Repository, "state" | "progress" | "message" | "defaultBranch">;

/** The work of this gateway on one mirror. */
interface Entry {
  /** As the latest caller has given it. */
  remote: Remote;
  readonly task: CoalescedTask;
  readonly stop: AbortController;
  readonly listeners: Set<(percent: number) => void>;
  /** The run that was requested last, until it has ended. */
  pending: Promise<void> | null;
  progress: number;
  /** Reason why the last run has failed. */
  failure: string | null;
  /** Start of the last successful run, by `performance.now`. */
  refreshedAt: number;
}

/** Maximum number of mirrors of a tenant that are created at a time. */
const CREATIONS_AT_ONCE = 4;
/** Time for which a request waits for a mirror before it responds with what is known, in ms. */
export const WAIT_MS = 5000;
/** Age up to which the mirror of a server counts as current, in ms. */
const FRESH_MS = 1000;

/** Creates and updates the mirrors of remotes. A mirror never loses an object, because sessions borrow them. */
export class Mirrors {
  readonly #options: MirrorsOptions;
  /** By `entryKey`. */
  readonly #entries = new Map<string, Entry>();
  /** By tenant, so that a slow server delays nobody else. */
  readonly #creations = new Map<string, BulkheadPolicy>();
  #isClosed = false;

  constructor(options: MirrorsOptions) {
    this.#options = options;
  }

  /** Resolves when the mirror exists. @throws GitError */
  async ready(remote: Remote, call: MirrorCall = {}): Promise<void> {
    if ((await headOf(remote.mirror)) !== null) return;
    const entry = this.#entryOf(remote);
    await this.#wait(entry, entry.pending ?? this.#run(entry), call);
  }

  /** Resolves when the mirror has what the remote had `maxAgeMs` before the call, by default 0. Creates it if necessary. @throws GitError */
  async refresh(remote: Remote, { maxAgeMs = 0, ...call }: MirrorCall & { readonly maxAgeMs?: number | undefined } = {}): Promise<void> {
    const entry = this.#entryOf(remote);
    if (performance.now() - entry.refreshedAt < maxAgeMs && (await headOf(remote.mirror)) !== null) return;
    await this.#wait(entry, this.#run(entry), call);
  }

  /** Refreshes a mirror, and gives it the branches and tags of a remote of its folder, a pull request, or both. @throws GitError */
  async fetch(remote: Remote, { server, pullRequest }: FetchedRefs): Promise<void> {
    const { gitAccess, maxBytes = LIMITS.cloneBytes } = this.#options;
    // What the folder knows comes first, so that it does not replace the response of the server.
    await this.refresh(remote);
    const { mirror } = remote;
    const { signal } = this.#entryOf(remote).stop;
    const work = { remote, onProgress: () => undefined, maxBytes, timeoutMs: LIMITS.cloneTimeout, signal };
    const ofPullRequest = pullRequest === undefined ? [] : pullRequestRefs(pullRequest);
    if (server === undefined) {
      return gitAccess.forGateway(remote, async ({ url, environment }) => {
        const git = Git.outside(mirror, environment);
        const listing = await limitedDownload(work, null, (signal) => git.text(["ls-remote", "--", url], { signal }));
        await this.#write(remote, signal, () => updateRefs(work, { git, url, name: undefined, listing }, ofPullRequest));
      });
    }
    const { name, fetchUrl: url } = server;
    // A complete listing has all pull requests, which can be many. The login is outside of the queue, because it can take long to fail.
    const isComplete = pullRequest !== undefined || (await headOf(mirror, name)) === null;
    const listing = await listServer(remote, name, url, isComplete ? ["--symref"] : ["--heads", "--tags"], signal);
    const git = await mirrorGitWithLogins(remote, mirror);
    await this.#write(remote, signal, () => updateRefs(work, { git, url, name, listing }, [...CLONED_REFS, ...ofPullRequest]));
  }

  /** Returns the default branch as of the last refresh, for a folder the one that is checked out; null if there is no mirror yet. */
  async defaultBranch({ tenantId, mirror }: Remote): Promise<string | null> {
    return (await headOf(mirror)) ?? this.#options.files.defaultBranch(tenantId, basename(mirror));
  }

  /** Gives a mirror what other gateways have fetched. Continues in the background if that takes long. Never rejects. */
  async catchUp({ tenantId, mirror }: Remote): Promise<void> {
    const { files, logger } = this.#options;
    const warn = (error: unknown) => logger.warn({ tenantId, error }, "restoring a mirror failed");
    await waitAtMost(files.restore(tenantId, basename(mirror)).catch(warn), WAIT_MS);
  }

  /** Refreshes a mirror for a request, which waits only briefly. A failure becomes the `message` of `status`. Never rejects. */
  async refreshBriefly(remote: Remote): Promise<void> {
    const refreshing = this.refresh(remote, { maxAgeMs: remote.kind === "folder" ? 0 : FRESH_MS });
    await waitAtMost(refreshing, WAIT_MS).catch(() => undefined);
  }

  /** @throws GatewayError INVALID_STATE unless this gateway has the mirror */
  async expectPresent(remote: Remote): Promise<void> {
    if ((await headOf(remote.mirror)) !== null) return;
    const { message = "Try again later." } = await this.status(remote);
    throw new GatewayError("INVALID_STATE", `The repository is not mirrored yet. ${message}`);
  }

  /** Returns the state of a mirror. `message` of one that is ready explains why it could not be refreshed. */
  async status(remote: Remote): Promise<MirrorStatus> {
    const defaultBranch =
      (await this.#options.files.defaultBranch(remote.tenantId, basename(remote.mirror))) ?? (await headOf(remote.mirror));
    const { failure = null, pending = null, progress = 0 } = this.#entries.get(entryKey(remote)) ?? {};
    if (defaultBranch !== null) return { state: "ready", defaultBranch, ...(failure !== null && { message: failure }) };
    return failure === null || pending !== null ? { state: "mirroring", progress } : { state: "failed", message: failure };
  }

  /** Stops this gateway's work on the mirrors that a function selects, and forgets their state. */
  async stop(isSelected: (remote: Remote) => boolean): Promise<void> {
    const entries = [...this.#entries.values()].filter(({ remote }) => isSelected(remote));
    for (const { remote, stop } of entries) {
      stop.abort();
      this.#entries.delete(entryKey(remote));
    }
    await Promise.allSettled(entries.map(({ task }) => task.settled()));
  }

  /** Stops all work, and begins no more. */
  close(): Promise<void> {
    this.#isClosed = true;
    return this.stop(() => true);
  }

  #entryOf(remote: Remote): Entry {
    const entry: Entry = this.#entries.get(entryKey(remote)) ?? {
      remote,
      task: new CoalescedTask(() => this.#update(entry)),
      stop: new AbortController(),
      listeners: new Set(),
      pending: null,
      progress: 0,
      failure: null,
      refreshedAt: Number.NEGATIVE_INFINITY,
    };
    if (this.#isClosed) entry.stop.abort();
    entry.remote = remote;
    this.#entries.set(entryKey(remote), entry);
    return entry;
  }

  #run(entry: Entry): Promise<void> {
    const run = entry.task.run();
    entry.pending = run;
    const ended = () => {
      if (entry.pending === run) entry.pending = null;
    };
    run.then(ended, ended);
    return run;
  }

  async #wait({ listeners }: Entry, run: Promise<void>, { signal, onProgress }: MirrorCall): Promise<void> {
    const listener = (percent: number) => onProgress?.(percent);
    listeners.add(listener);
    try {
      await (signal === undefined ? run : untilAborted(run, signal));
    } finally {
      listeners.delete(listener);
    }
  }

  async #update(entry: Entry): Promise<void> {
    const { gitAccess, logger, maxBytes = LIMITS.cloneBytes } = this.#options;
    const { remote, stop } = entry;
    const { tenantId, mirror } = remote;
    const startedAt = performance.now();
    entry.progress = 0;
    const onProgress = (percent: number) => {
      if (percent <= entry.progress) return;
      entry.progress = percent;
      for (const listener of entry.listeners) listener(percent);
    };
    const write = () =>
      this.#write(remote, stop.signal, () =>
        gitAccess.forGateway(remote, async (access) => {
          stop.signal.throwIfAborted();
          const work = { remote, access, onProgress, maxBytes, timeoutMs: LIMITS.cloneTimeout, signal: stop.signal };
          await ((await headOf(mirror)) === null ? createMirror(work) : updateMirror(work));
        }),
      );
    try {
      stop.signal.throwIfAborted();
      await ((await headOf(mirror)) === null ? this.#creationsOf(tenantId).execute(write, stop.signal) : write());
      entry.failure = null;
      entry.refreshedAt = startedAt;
    } catch (error) {
      if (stop.signal.aborted) throw new GitError("Fetching the repository was cancelled.");
      const isSafe = error instanceof GitError || error instanceof GatewayError;
      if (!isSafe) logger.warn({ tenantId, error }, "mirroring a repository failed");
      entry.failure = isSafe ? error.message : "The repository could not be mirrored. The gateway's log has the reason.";
      throw new GitError(entry.failure);
    }
  }

  #write(remote: Remote, signal: AbortSignal, write: () => Promise<void>): Promise<void> {
    const { queue, files } = this.#options;
    return queue.run(mirrorKey(remote), () => files.update(remote.tenantId, basename(remote.mirror), write, signal));
  }

  #creationsOf(tenantId: string): BulkheadPolicy {
    const creations = this.#creations.get(tenantId) ?? bulkhead(CREATIONS_AT_ONCE, Number.POSITIVE_INFINITY);
    this.#creations.set(tenantId, creations);
    return creations;
  }
}

/** The key includes the location, so that no gateway takes the state of a former location for that of a repository that has moved. */
function entryKey({ mirror, location }: Remote): string {
  return `${mirror}\0${location}`;
}

/** Returns the key of a mirror in `MirrorsOptions.queue`. Gateways may mount the shared folder at different paths. */
export function mirrorKey({ tenantId, mirror }: Pick<Remote, "tenantId" | "mirror">): string {
  return `${tenantId}/${basename(mirror)}`;
}
