import { hash } from "node:crypto";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { AgentConfig, SessionSource, TrustRequest } from "../../../../generated/gateway/types.ts";
import type { Catalogues } from "../../../agents/catalogue.ts";
import { AgentError, type AgentEvent, type AgentLaunchSettings } from "../../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { exactPattern } from "../../../files/workspace/git-exclusions.ts";
import { reportedFiles } from "../../../files/workspace/versions/newest-versions.ts";
import type { LaunchSettingsSource, StartingSession } from "../../../sessions/agent/launch-settings.ts";
import type { Checkpoints } from "../../../sessions/git/checkpoints.ts";
import { GitError } from "../../../sessions/git/git.ts";
import type { SessionRecord } from "../../../sessions/session-record.ts";
import { nullIfGitFails } from "../failures.ts";
import { findAgentFiles } from "../folders/agent-files.ts";
import { type Consent, consentFor } from "../folders/consent.ts";
import { HOW_TO_ACCEPT, type Programs, withheldOfGit } from "../folders/folder-programs.ts";
import { readFiles } from "../folders/read-files.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import type { Remote } from "../remotes/remote.ts";
import type { Remotes } from "../remotes/remotes.ts";
import type { RepositoryFields, RepositoryStore } from "../remotes/repository-store.ts";
import { filesOf, filtered } from "../setup/repository-files.ts";
import { ALL_ENTRIES, entriesOf, isAmong, programsIn, shownFiles } from "./program-files.ts";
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
    if (remote.id === null || remote.isTrusted) return null;
    const { entries: agents } = await this.#options.catalogues.of(remote.tenantId);
    const entries: string[] = [];
    for (const [name, entry] of agents) {
      if ((agentType ?? name) === name && (await consentFor(remote, entry)) === "missing") entries.push(...entriesOf(entry));
    }
    // One consent covers all agents, so the request shows the files of all.
    const concerns = (path: string) => entries.length > 0 && isAmong(ALL_ENTRIES, path);
    const files = await filesOf(remote, ref);
    const untracked = (await untrackedFiles(remote, AbortSignal.timeout(LIMITS.checkpointTimeout))).filter(concerns);
    const ofGit = await withheldOfGit(remote);
    const programs = new Map(ofGit);
    for (const [path, content] of [
      ...(await files.read(await filtered(files.paths, concerns))),
      ...(await readFiles(remote.location, untracked)),
    ]) {
      const lines = await programsIn(path, content);
      if (lines !== null) programs.set(path, lines);
    }
    const isAsked = ofGit.size > 0 || programs.keys().some((path) => isAmong(entries, path));
    return !isAsked ? null : { repositoryId: remote.id, ...shownFiles(programs), commands: [], acceptance: { isTrusted: true } };
  }

  /** Returns a test for the files of a session that can lack consent, also after new commits; null if its agent may use all. */
  async restrictedFiles(tenantId: string, { id, source, agentType }: SessionRecord): Promise<((path: string) => boolean) | null> {
    const standing = source && (await this.#standing(tenantId, source, agentType));
    if (standing === null || !isRestricted(standing)) return null;
    const patterns = await withheldPatterns(this.#options.storage.layout.workspace(id));
    return (path) => isAmong(standing.entries, path) || patterns?.has(`!${exactPattern(path)}`) === true;
  }

  /** Withholds what lacks consent before an agent starts, and says so. Follows the clone, and precedes all that reads the workspace. */
  readonly provide: LaunchSettingsSource = async (starting, earlier) => {
    const { awaitsConsent, ...said } = await this.#provide(starting, earlier);
    return { awaitsConsent, ...(starting.session.source?.forkCommit === undefined && said) };
  };

  /** Repeats that for a fork's pull request, whose set-up command can write settings, and says the result. Follows that command. */
  readonly afterSetup: LaunchSettingsSource = async (starting, earlier) =>
    starting.session.source?.forkCommit === undefined ? {} : this.#provide(starting, earlier);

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
    const commands = awaitsConsent ? [repository?.setupCommand ?? [], repository?.testCommand ?? []].flat() : [];
    const leftOut = { ...review, commands, code };
    const ofGit = await withheldOfGit(standing.remote);
    // One notice has one acceptance.
    const notices =
      source.pullRequest === undefined && standing.consent === "missing"
        ? noticesOf(session.id, standing, { ...leftOut, pending: new Map([...ofGit, ...leftOut.pending]) })
        : [...gitNotices(source.repositoryId, ofGit), ...noticesOf(session.id, standing, leftOut)];
    return { awaitsConsent, notices, instructions: instructionsOf(standing, leftOut) };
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

function isRestricted({ source, entries, consent }: Standing): boolean {
  return entries.length > 0 && (consent !== "given" || source.pullRequest !== undefined);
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

interface LeftOut extends Review {
  readonly commands: readonly string[];
  /** Version of the code of a fork. */
  readonly code: string | null;
}

function noticesOf(sessionId: string, { source, repository, consent }: Standing, leftOut: LeftOut): AgentEvent[] {
  const { pending, version, redirecting, commands, code } = leftOut;
  const notice = (title: string, description: string) =>
    ({ type: "agent.notice", severity: "warning", code: "LEFT_OUT", title, description }) as const;
  const notices: AgentEvent[] = [];
  if (redirecting.length > 0) {
    const title = "Settings of the pull request were left out, because they could send your key elsewhere.";
    notices.push(notice(title, `They cannot be accepted: ${abbreviatedPaths([...redirecting])}.`));
  }
  const paths = abbreviatedPaths([...new Set([...shownFiles(pending).files.map(({ path }) => path), ...pending.keys()])]);
  if (consent === "denied" && pending.size > 0) {
    notices.push(
      notice(
        "The repository's settings were left out, because you have marked its folder as untrusted in this agent.",
        `Not used: ${paths}.`,
      ),
    );
  }
  const files = consent === "denied" ? new Map() : pending;
  if (files.size + commands.length === 0) return notices;
  const isPullRequest = source.pullRequest !== undefined;
  const subject = isPullRequest ? "this version of the pull request" : "this repository";
  const description = [
    ...(files.size > 0 ? [`Not used: ${paths}.`, ...(consent === "given" ? ["The versions of the base apply instead."] : [])] : []),
    ...(commands.length > 0 ? [`Not run on the code of a fork: ${commands.join(", ")}.`] : []),
    repository === null ? "The repository is no longer registered." : `To see and accept it, run: diminuendo sessions trust ${sessionId}`,
  ];
  const versions = [...(files.size > 0 ? [version] : []), ...(commands.length > 0 && code !== null ? [code] : [])];
  const acceptance = isPullRequest ? { acceptedVersions: versions } : { isTrusted: true };
  const request = repository && { consent: { repositoryId: repository.id, ...shownFiles(files), commands: [...commands], acceptance } };
  return [
    ...notices,
    { ...notice(`Programs of ${subject} were left out, because nobody has accepted them.`, description.join(" ")), ...request },
  ];
}

/** Returns a notice about the result of `withheldOfGit`, if there is anything in it. Pure. */
export function gitNotices(repositoryId: string, programs: Programs): AgentEvent[] {
  if (programs.size === 0) return [];
  const title = "Git settings and hooks of the folder were left out, because nobody has accepted them.";
  const description = `Not used: ${abbreviatedPaths([...programs.keys()])}. ${HOW_TO_ACCEPT}`;
  const consent = { repositoryId, ...shownFiles(programs), commands: [], acceptance: { isTrusted: true } };
  return [{ type: "agent.notice", severity: "warning", code: "LEFT_OUT", title, description, consent }];
}

function instructionsOf({ source, entries }: Standing, { pending, redirecting, commands }: LeftOut): string {
  const sentences: string[] = [];
  if (pending.size + redirecting.length > 0) {
    sentences.push(
      "The user has not accepted some of this repository's settings for agents, so the working tree lacks them or has those of the base branch.",
      "`git ls-files -t` marks them with S, and `git show HEAD:PATH` reads them. Do not restore them.",
    );
  }
  if (source.forkCommit !== undefined && entries.length > 0) {
    const names = entries.map((entry) => entry.replace(/^\//, "")).join(", ");
    sentences.push(
      `Git ignores edits in ${names} here. To commit one, run \`git update-index --no-skip-worktree PATH\` and \`git add --sparse PATH\`.`,
    );
  }
  if (commands.length > 0)
    sentences.push("The user has not accepted the code of this pull request, so no dependencies were installed. Ask before you run it.");
  return sentences.join(" ");
}
