import type { SessionSource } from "../../../generated/gateway/types.ts";
import { copiesOf, readStoredSession } from "../../agents/acp/session/agent-memory.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { knownAgentOf } from "../../agents/known-agents.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { fieldsOf } from "../../core/util/objects.ts";
import { isGitReference } from "../../repositories/clones/source-finder.ts";
import { nullIfUnusable, orElse } from "../../repositories/failures.ts";
import { listWorktrees, type Worktree } from "../../repositories/folders/worktrees.ts";
import type { RepositoryFields } from "../../repositories/remotes/repository-store.ts";
import { MemoryFile } from "../../sessions/agent/agent-files.ts";
import { takesPersonalCredentials } from "../../sessions/credential-scope.ts";
import { sessionBranch } from "../../sessions/git/session-branch.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { readInPlaceIds } from "../../sessions/session-store.ts";
import type { Checkout, LogOrigin, ReadSession } from "./archive/session-source.ts";
import { NOT_CLONED } from "./imported-checkpoints.ts";
import type { ImportContext } from "./parts/archive-part.ts";

type WithWorktrees<Repository> = Repository & { readonly worktrees?: readonly Worktree[] };

/** Gives the sessions from logs of coding agents what their next turn needs: an agent, its keys and a repository. */
export class LoggedSessions {
  readonly #context: ImportContext;
  /** Sources by repository and branch; null if the branch is gone. */
  readonly #sources = new Map<string, SessionSource | null>();
  readonly #warnings = new Set<string>();
  #repositories: readonly WithWorktrees<RepositoryFields>[] | undefined;

  constructor(context: ImportContext) {
    this.#context = context;
  }

  /** Returns other sessions unchanged. */
  async complete<Session extends ReadSession>(sessions: readonly Session[]): Promise<Session[]> {
    const completed: Session[] = [];
    for (const session of sessions) {
      const { record, log } = session;
      completed.push(record === null || log === undefined ? session : { ...session, record: await this.#completed(record, log) });
    }
    return completed;
  }

  /** Warns if a log has messages that its session from an earlier import lacks. */
  compare({ entry, updatedAt }: LogOrigin, { metadata }: SessionRecord): void {
    const imported = fieldsOf(metadata["importedFrom"])["updatedAt"];
    if (typeof imported !== "number" || (updatedAt ?? 0) <= imported) return;
    this.#context.tally.warn({ entry }, "The log has continued since it was imported. To get its new turns, import this file as a copy.");
  }

  async #completed(record: SessionRecord, log: LogOrigin): Promise<SessionRecord> {
    const { tenantId, by, isAgentChosen, visibility = "private" } = this.#context;
    const catalogue = await this.#context.catalogues.of(tenantId);
    const agentType = isAgentChosen ? record.agentType : this.#agentOf(log, catalogue);
    // Unlike an archive, a log puts no programs into the workspace.
    const mayBePersonal = by.key === null && takesPersonalCredentials(this.#context.catalogues.operator.driven(agentType).entry);
    const found = await this.#sourceOf(log);
    const naming = found && (await this.#context.clones.branchNaming(tenantId, found.repositoryId, record.createdBy));
    // With `cloning`, the gateway would clone the repository for every session of a history.
    const source = found && {
      ...found,
      branch: sessionBranch(record.name, record.id, naming),
      state: "ready" as const,
      message: NOT_CLONED,
    };
    const authorship = by.key === null ? "creator" : "others";
    return { ...record, agentType, visibility, source, authorship, credentialScope: mayBePersonal ? "undecided" : "shared" };
  }

  #agentOf({ product, entry }: LogOrigin, catalogue: AgentCatalogue): string {
    const { agentType: usual } = this.#context;
    const fitting = [...catalogue.entries].filter(([, agent]) => knownAgentOf(agent)?.programs.includes(product)).map(([type]) => type);
    if (fitting.length === 0) this.#warnOnce(entry, `No agent of this gateway runs ${product}, so "${usual}" continues its sessions.`);
    return fitting.includes(usual) ? usual : (fitting[0] ?? usual);
  }

  async #sourceOf({ checkout, entry }: LogOrigin): Promise<SessionSource | null> {
    const { folder, branch } = checkout;
    this.#repositories ??= await this.#readRepositories();
    const repository = matchingRepository(this.#repositories, checkout);
    const refs = [branch, innermost(repository?.worktrees ?? [], folder)?.branch ?? ""].filter(isGitReference);
    let source: SessionSource | null = null;
    if (repository !== undefined) for (const ref of [...refs, undefined]) source ??= await this.#find(repository.id, ref);
    if (source === null && folder !== "") {
      const remedy = "Register it before the import, or fork a session with a source.";
      this.#warnOnce(entry, `No available repository matches ${folder}, so its sessions have no code. ${remedy}`);
    }
    return source;
  }

  /** Asks the registered folders for their worktrees. A folder that a log names is never opened, because a log can name any. */
  async #readRepositories(): Promise<WithWorktrees<RepositoryFields>[]> {
    const { repositories, tenantId } = this.#context;
    const all: WithWorktrees<RepositoryFields>[] = [];
    for (const repository of await repositories.store.all(tenantId)) {
      const folder = repository.kind === "folder" ? repositories.registration.locationOf(tenantId, repository) : null;
      all.push({ ...repository, worktrees: (await folder?.then(listWorktrees).catch(nullIfUnusable)) ?? [] });
    }
    return all;
  }

  async #find(repositoryId: string, ref: string | undefined): Promise<SessionSource | null> {
    const { clones, tenantId, signal } = this.#context;
    const key = `${repositoryId} ${ref ?? ""}`;
    const known = this.#sources.get(key);
    if (known !== undefined) return known;
    signal.throwIfAborted();
    const source = await clones.findSource(tenantId, { repositoryId, ...(ref !== undefined && { ref }) }, "").catch(orElse(null));
    this.#sources.set(key, source);
    return source;
  }

  #warnOnce(entry: string, message: string): void {
    if (!this.#warnings.has(message)) this.#context.tally.warn({ entry }, message);
    this.#warnings.add(message);
  }
}

/** Returns the IDs of the agents' logs of sessions that work in place. Their folder does not distinguish them from the user's own logs. */
export async function inPlaceLogs(storage: Storage, tenantId: string): Promise<string[]> {
  const logs: string[] = [];
  for (const { id } of await readInPlaceIds(storage, tenantId)) {
    const stored = await readStoredSession(new MemoryFile(storage.layout, id));
    if (stored !== null) logs.push(stored.acpSessionId, ...copiesOf(stored).ids);
  }
  return logs;
}

/**
 * Finds the registered repository in which an agent has worked: the innermost folder or worktree around its own, else the one at its
 * remote, else the only one with the name of its folder. Pure.
 */
export function matchingRepository<Repository extends Pick<RepositoryFields, "kind" | "name" | "location">>(
  all: readonly WithWorktrees<Repository>[],
  { folder, remote }: Pick<Checkout, "folder" | "remote">,
): WithWorktrees<Repository> | undefined {
  const path = withSlashes(folder).split("/.claude/worktrees/", 1)[0] ?? "";
  const folders = all.flatMap((repository) => (repository.kind === "folder" ? { location: repository.location, repository } : []));
  const worktrees = all.flatMap((repository) => repository.worktrees?.map(({ location }) => ({ location, repository })) ?? []);
  const atRemote = all.find(({ location }) => hostAndPath(location) === hostAndPath(remote));
  // A server other than the remote has another repository, whatever its name.
  const candidates = all.filter(({ kind }) => remote === "" || kind === "folder");
  const named = candidates.filter(({ name, location }) => [name, location].map(lastSegment).includes(lastSegment(path)));
  return innermost([...folders, ...worktrees], path)?.repository ?? atRemote ?? (named.length === 1 ? named[0] : undefined);
}

/** Returns the deepest folder that contains a path; of equal ones, the first. */
function innermost<Folder extends { readonly location: string }>(folders: readonly Folder[], path: string): Folder | undefined {
  const around = folders.filter(({ location }) => `${withSlashes(path)}/`.startsWith(`${withSlashes(location)}/`));
  return around.sort((a, b) => b.location.length - a.location.length)[0];
}

function withSlashes(path: string): string {
  return path.replaceAll("\\", "/");
}

/** Reduces a URL for HTTPS or SSH to its host and path. */
function hostAndPath(url: string): string {
  return url
    .toLowerCase()
    .replace(/^(\w+:\/\/)?([^@/]*@)?/, "")
    .replace(/:(\d+\/)?/, "/")
    .replace(/(\.git)?\/?$/, "");
}

function lastSegment(location: string): string | undefined {
  return hostAndPath(withSlashes(location)).split("/").at(-1);
}
