import { hash } from "node:crypto";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { AgentConfig, SessionSource, TrustRequest } from "../../../generated/gateway/types.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import { AgentError, type AgentLaunchSettings } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { exactPattern } from "../../files/workspace/git-exclusions.ts";
import { reportedFiles } from "../../files/workspace/versions/newest-versions.ts";
import type { LaunchSettingsSource, StartingSession } from "../../sessions/agent/launch-settings.ts";
import type { Checkpoints } from "../../sessions/git/checkpoints.ts";
import { GitError } from "../../sessions/git/git.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import { nullIfGitFails } from "../failures.ts";
import { findAgentFiles } from "../folders/agent-files.ts";
import { type Consent, consentFor } from "../folders/consent.ts";
import { type Programs, withheldOfGit } from "../folders/folder-programs.ts";
import { readFiles } from "../folders/read-files.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { RepositoryFields, RepositoryStore } from "../remotes/repository-store.ts";
import { filesOf, filtered } from "../setup/repository-files.ts";
import { instructionsOf, noticesOf, repositoryRequest } from "./left-out.ts";
import { ALL_ENTRIES, entriesOf, isAmong, programsIn } from "./program-files.ts";
import { type Review, reviewWorkspace } from "./review-workspace.ts";
import { emptyBase, readBase } from "./trusted-base.ts";
import { withheldPatterns } from "./withheld-files.ts";

export interface RepositoryTrustOptions extends Pick<ModuleContext, "storage"> {
  readonly store: Pick<RepositoryStore, "read">;
  readonly remotes: Pick<Remotes, "of">;
  readonly checkpoints: Pick<Checkpoints, "between">;
  readonly catalogues: Catalogues;
}

/** The repository of a session, and what its agent may use of it. */
interface Standing {
  readonly source: SessionSource;
  /** Null if it is no longer registered. */
  readonly repository: RepositoryFields | null;
  readonly remote: Remote | null;
  readonly entries: readonly string[];
  readonly consent: Consent;
}

const NO_REVIEW: Review = { pending: new Map(), version: "", redirecting: [], hasChanged: false };

/** Keeps the programs that a repository or a pull request names from running until somebody has agreed. */
export class RepositoryTrust {
  readonly #options: RepositoryTrustOptions;

  constructor(options: RepositoryTrustOptions) {
    this.#options = options;
  }

  /**
   * Returns the question for new sessions of a repository; null if there is none.
   *
   * @param agentType by default all agents of the tenant
   * @throws GitError; GatewayError NOT_FOUND
   */
  async requestFor(remote: Remote, ref: string | undefined, agentType: string | undefined): Promise<TrustRequest | null> {
    if (remote.isTrusted) return null;
    const { entries: agents } = await this.#options.catalogues.of(remote.tenantId);
    const entries: string[] = [];
    for (const [name, entry] of agents) {
      if ((agentType ?? name) === name && (await consentFor(remote, entry)) === "missing") entries.push(...entriesOf(entry));
    }
    const ofGit = await withheldOfGit(remote);
    // One consent covers all agents, so the request shows the files of all.
    const programs = new Map([...ofGit, ...(entries.length === 0 ? [] : await programsOfRef(remote, ref))]);
    const isAsked = ofGit.size > 0 || programs.keys().some((path) => isAmong(entries, path));
    return isAsked ? repositoryRequest(remote.id, programs) : null;
  }

  /** Returns a test for the files of a session that can lack consent, also after new commits; null if its agent may use all. */
  async restrictedFiles(tenantId: string, { id, source, agentType }: SessionRecord): Promise<((path: string) => boolean) | null> {
    const standing = source && (await this.#standing(tenantId, source, agentType));
    if (standing === null || !isRestricted(standing)) return null;
    const patterns = await withheldPatterns(this.#options.storage.layout.workspace(id));
    return (path) => isAmong(standing.entries, path) || patterns?.has(`!${exactPattern(path)}`) === true;
  }

  /** Withholds what lacks consent before an agent starts, and reports that. Runs after cloning, before anything reads the workspace. */
  readonly provide: LaunchSettingsSource = async (starting, earlier) => {
    const { awaitsConsent, ...report } = await this.#provide(starting, earlier);
    return { awaitsConsent, ...(!runsForkCode(starting, awaitsConsent) && report) };
  };

  /** Repeats that for a fork's pull request, whose set-up command can write settings, and reports the result. Follows that command. */
  readonly afterSetup: LaunchSettingsSource = async (starting, earlier) =>
    runsForkCode(starting, earlier.awaitsConsent) ? this.#provide(starting, earlier) : {};

  async #provide(starting: StartingSession, { isolation }: AgentLaunchSettings): Promise<Partial<AgentLaunchSettings>> {
    const { tenantId, session, workspace, isTerminal, deletesIn } = starting;
    if (session.source === null || deletesIn !== undefined) return {};
    const standing = await this.#standing(tenantId, session.source, session.agentType);
    const { source, repository } = standing;
    const code = source.forkCommit === undefined || isolation !== undefined ? null : hash("sha256", source.forkCommit);
    const awaitsConsent = code !== null && !repository?.acceptedVersions?.includes(code);
    if (isTerminal) return { awaitsConsent };
    const needsReview = isRestricted(standing) || (await withheldPatterns(workspace)) !== null;
    const review = needsReview ? await this.#review(starting, standing).catch(failStart) : NO_REVIEW;
    if (review.hasChanged) await starting.filesPlaced("");
    const commands = awaitsConsent
      ? [repository?.setupCommand, repository?.testCommand, repository?.fixCommand].flatMap((one) => one ?? [])
      : [];
    const leftOut = { ...standing, ...review, sessionId: session.id, commands, code, ofGit: await withheldOfGit(standing.remote) };
    return { awaitsConsent, notices: noticesOf(leftOut), instructions: instructionsOf(leftOut) };
  }

  async #standing(tenantId: string, source: SessionSource, agentType: string): Promise<Standing> {
    const { store, remotes, catalogues } = this.#options;
    const entry: AgentConfig | undefined = (await catalogues.of(tenantId, agentType)).entries.get(agentType);
    const repository = await store.read(tenantId, source.repositoryId);
    const remote = repository && remotes.of(tenantId, repository);
    return {
      source,
      repository,
      remote,
      entries: entriesOf(entry),
      consent: remote === null ? "missing" : await consentFor(remote, entry),
    };
  }

  async #review({ tenantId, session, signal }: StartingSession, standing: Standing): Promise<Review> {
    const { storage, checkpoints } = this.#options;
    const { source, repository, remote, consent } = standing;
    const entries = isRestricted(standing) ? standing.entries : [];
    const acceptedVersions = (consent !== "denied" && repository?.acceptedVersions) || [];
    const pullRequest = source.pullRequest === undefined ? undefined : { isFork: source.forkCommit !== undefined, acceptedVersions };
    const isTrusted = consent === "given";
    const [base, files, edited] = await Promise.all([
      remote !== null && pullRequest !== undefined && isTrusted ? readBase(remote.mirror, source, entries) : emptyBase(entries),
      remote === null ? [] : untrackedFiles(remote, signal),
      reportedFiles(storage, session.id),
    ]);
    const folder = remote === null ? undefined : { path: remote.location, files, isTrusted };
    return checkpoints.between(tenantId, session, (place) =>
      reviewWorkspace(place, { entries, base, pullRequest, folder, edited: new Set(edited) }, signal),
    );
  }
}

function runsForkCode({ session }: StartingSession, awaitsConsent: boolean | undefined): boolean {
  return session.source?.forkCommit !== undefined && awaitsConsent !== true;
}

function isRestricted({ source, entries, consent }: Standing): boolean {
  return entries.length > 0 && (consent !== "given" || source.pullRequest !== undefined);
}

/** Returns the files of all agents that a new session would get, and that need consent. */
async function programsOfRef(remote: Remote, ref: string | undefined): Promise<Programs> {
  const concerns = (path: string) => isAmong(ALL_ENTRIES, path);
  const [files, untracked] = [await filesOf(remote, ref), await untrackedFiles(remote, AbortSignal.timeout(LIMITS.checkpointTimeout))];
  const tracked = await files.read(await filtered(files.paths, concerns));
  const programs = new Map<string, string[]>();
  for (const [path, content] of [...tracked, ...(await readFiles(remote.location, untracked.filter(concerns)))]) {
    const lines = await programsIn(path, content);
    if (lines !== null) programs.set(path, lines);
  }
  return programs;
}

/** Returns the files for agents that clones get from the user's folder, although git does not track them. */
async function untrackedFiles({ isOwn, location }: Remote, signal: AbortSignal): Promise<string[]> {
  const found = isOwn ? await findAgentFiles(location, signal).catch(nullIfGitFails) : null;
  return found?.files.map(({ path }) => path) ?? [];
}

function failStart(error: unknown): never {
  if (!(error instanceof GitError)) throw error;
  const message = `The agent was not started, because the settings of its repository could not be checked. ${error.message}`;
  throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
}
