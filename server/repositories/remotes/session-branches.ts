import type { SessionSource } from "../../../generated/gateway/types.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import { readIfExists } from "../../core/util/files.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { Git, GitError } from "../../sessions/git/git.ts";
import { clashes, isBranchNameFor, isReservedFor } from "../../sessions/git/session-branch.ts";
import { isAncestor, resolveRevisions } from "../../sessions/git/store-queries.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { folderServers, publicUrl } from "../folders/folder-servers.ts";
import { addressOf } from "../git-address.ts";
import { serverReason } from "../server-reason.ts";
import type { FetchedRefs, Remote } from "./remote.ts";

/** The fields of a session that decide on its branches. */
export interface BranchHolder extends Pick<SessionRecord, "id">, Partial<Pick<SessionRecord, "pullRequest">> {
  readonly source: Pick<SessionSource, "branch" | "ref"> | null;
}

/** A repository in which sessions create branches. */
export interface BranchPlace {
  readonly remote: Remote;
  /** For a folder: the URL of one of its remotes. Without it, the folder itself. */
  readonly url?: string | undefined;
}

/** The refs of a `BranchPlace`. */
export interface PlaceRefs {
  /** Commits by name. */
  readonly branches: ReadonlyMap<string, string>;
  readonly tags: readonly string[];
  /** Name of the default branch; undefined if there is none. */
  readonly head: string | undefined;
}

/** A branch that a session has created. Earlier versions have stored only the name. */
type Entry = readonly [name: string, lastCommit?: string, place?: string];

/** Lists the refs of a repository. @throws GitError */
export async function listRefs({ git, url }: { readonly git: Git; readonly url: string }, signal: AbortSignal): Promise<PlaceRefs> {
  const { output, exitCode, lines } = await git.run(["ls-remote", "--symref", "--", url, "HEAD", "refs/heads/*", "refs/tags/*"], {
    signal,
  });
  if (exitCode !== 0) throw new GitError(safeMessage(`The repository's server cannot be read. ${serverReason(lines)}`));
  const listing = output.toString();
  const branches = [...listing.matchAll(/^([0-9a-f]{40})\trefs\/heads\/(.+)$/gm)];
  return {
    branches: new Map(branches.map(([, commit = "", name = ""]) => [name, commit])),
    tags: [...listing.matchAll(/^\w+\trefs\/tags\/([^^\n]+)$/gm)].map(([, name = ""]) => name),
    head: /^ref: refs\/heads\/(.+)\tHEAD$/m.exec(listing)?.[1],
  };
}

/** Returns the branch of a session. Pure. */
export function ownBranchOf({ id, source }: BranchHolder): string {
  return source?.branch ?? `diminuendo/${id.slice(0, 8)}`;
}

/** Returns the names that a new branch of a session must not clash with. Pure. */
export function takenNames({ source }: BranchHolder, { branches, tags }: PlaceRefs): string[] {
  return [...branches.keys(), ...tags, source?.ref ?? ""];
}

/**
 * Decides which branches a session may write, by its programs or through the gateway: those with a name that is reserved for it, new ones,
 * and those that it has created. The list of these is beside the workspace, so that a rewind keeps it, and a fork or an import lacks it.
 */
export class SessionBranches {
  readonly #layout: Pick<Layout, "createdBranches">;
  readonly #fetch: (remote: Remote, refs: FetchedRefs) => Promise<void>;
  readonly #onChange: ((sessionId: string) => Promise<void> | null) | undefined;
  readonly #queue = new SerialQueue();

  /**
   * @param fetchRefs see `Mirrors.fetch`. Mirrors are created later, because they use the proxy
   * @param onChange called and awaited when the list of a session has changed
   */
  constructor(
    layout: Pick<Layout, "createdBranches">,
    fetchRefs: (remote: Remote, refs: FetchedRefs) => Promise<void>,
    onChange?: (sessionId: string) => Promise<void> | null,
  ) {
    this.#onChange = onChange;
    this.#layout = layout;
    this.#fetch = fetchRefs;
  }

  /** Whether a session may write a branch. Unless its name is reserved, the write must fail if the branch is no longer as in `refs`. */
  async mayWrite(session: BranchHolder, place: BranchPlace, refs: PlaceRefs, name: string): Promise<boolean> {
    const [{ id, source, pullRequest }, { remote, url }] = [session, place];
    if (isReservedFor(id, name)) return true;
    if (!isBranchNameFor(id, name) || name === source?.ref || name === refs.head) return false;
    const tip = refs.branches.get(name);
    if (tip === undefined) {
      // Somebody has deleted it, and others may use the name next.
      await this.set(id, place, name, null);
      return !clashes(name, takenNames(session, refs));
    }
    // The user may have checked out a branch that the session has pushed. A delivery loses no commit without a confirmation.
    if (remote.kind === "folder" && url === undefined) return this.hasCreated(id, name);
    const entry = (await this.#read(id)).find((each) => isEntryOf(each, place, name));
    if (entry === undefined) return false;
    const [, last = tip] = entry;
    // The commit shows that the branch is still that of the session's pull request.
    if (last === tip || (pullRequest?.state !== "closed" && pullRequest?.head === name && pullRequest.commit === tip)) return true;
    return this.#continues(place, refs, last, tip);
  }

  /** Whether a name is reserved for a session, or it has created a branch of that name at any place. */
  async hasCreated(sessionId: string, name: string, layout = this.#layout): Promise<boolean> {
    return isReservedFor(sessionId, name) || (await this.#read(sessionId, layout)).some(([created]) => created === name);
  }

  /** Returns the commits that a session has last written to a branch, one for each place. None are recorded for a reserved name. */
  async lastCommits(sessionId: string, name: string, layout = this.#layout): Promise<string[]> {
    return (await this.#read(sessionId, layout)).flatMap(([created, commit]) => (created === name ? (commit ?? []) : []));
  }

  /**
   * Records a write of a branch. Call it only once the server has accepted that: a push can claim that any branch is new.
   *
   * @param commit null if the branch was deleted
   */
  async set(sessionId: string, place: BranchPlace, name: string, commit: string | null): Promise<void> {
    if (isReservedFor(sessionId, name)) return;
    await this.#queue.run(sessionId, async () => {
      const entries = await this.#read(sessionId);
      const others = entries.filter((each) => !isEntryOf(each, place, name));
      if (commit === null && others.length === entries.length) return;
      const lines = [...others, ...(commit === null ? [] : [[name, commit, keyOf(place)]])].map((entry) => `${entry.join(" ")}\n`);
      await replaceFile(this.#layout.createdBranches(sessionId), lines.join(""));
      await this.#onChange?.(sessionId);
    });
  }

  /** Whether others have only added to a session's branch. Otherwise it may have been merged and deleted, and its name used again. */
  async #continues({ remote, url }: BranchPlace, { branches, head = "" }: PlaceRefs, last: string, tip: string): Promise<boolean> {
    await this.#fetch(remote, { server: (await folderServers(remote)).find(({ pushUrl }) => pushUrl === url) });
    const git = Git.outside(remote.mirror);
    const commits = [last, tip, branches.get(head) ?? "0".repeat(40)].map((commit) => `${commit}^{commit}`);
    const [own, present, main] = await resolveRevisions(git, commits);
    return own === last && present === tip && (await isAncestor(git, last, tip)) && !(main && (await isAncestor(git, last, main)));
  }

  async #read(sessionId: string, layout = this.#layout): Promise<Entry[]> {
    const lines = (await readIfExists(layout.createdBranches(sessionId)))?.split("\n").slice(0, -1) ?? [];
    return lines.map((line) => line.split(" ") as [string]);
  }
}

function isEntryOf([created, , key = "repository"]: Entry, place: BranchPlace, name: string): boolean {
  return created === name && key === keyOf(place);
}

/** Identifies a place without credentials, and whatever the protocol. A registered repository stays the same when it moves. */
function keyOf({ remote, url }: BranchPlace): string {
  if (url === undefined) return "repository";
  const shown = publicUrl(remote.location, url);
  const address = addressOf(shown);
  return encodeURI(address === null ? shown : `${address.host}/${address.path}`);
}
