import type { SessionSource, TrustRequest } from "../../../generated/gateway/types.ts";
import type { AgentEvent } from "../../agents/runtime/agent-runtime.ts";
import type { Consent } from "../folders/consent.ts";
import { HOW_TO_ACCEPT, type Programs } from "../folders/folder-programs.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import type { RepositoryFields } from "../remotes/repository-store.ts";
import { shownFiles } from "./program-files.ts";
import type { Review } from "./review-workspace.ts";

/* Explains to the user and to the agent what a session lacks. Pure. */

/** The files and commands that a session does not use, and the reason. */
export interface LeftOut extends Review {
  readonly sessionId: string;
  readonly source: SessionSource;
  /** Null if it is no longer registered. */
  readonly repository: RepositoryFields | null;
  readonly consent: Consent;
  /** See `SetupFacts.projectEntries`. */
  readonly entries: readonly string[];
  readonly commands: readonly string[];
  /** Version of the code of a fork. */
  readonly code: string | null;
  /** The result of `withheldOfGit`. */
  readonly ofGit: Programs;
}

/** Returns the notices for the conversation. Each has at most one acceptance. */
export function noticesOf(leftOut: LeftOut): AgentEvent[] {
  const { source, consent, pending, redirecting, ofGit } = leftOut;
  if (source.pullRequest === undefined && consent === "missing") return acceptanceNotices(leftOut, new Map([...ofGit, ...pending]));
  const notices = gitNotices(source.repositoryId, ofGit);
  if (redirecting.length > 0) {
    const title = "Settings of the pull request were left out, because they could send your key elsewhere.";
    notices.push(notice(title, `They cannot be accepted: ${abbreviatedPaths([...redirecting])}.`));
  }
  if (consent === "denied" && pending.size > 0) {
    const title = "The repository's settings were left out, because you have marked its folder as untrusted in this agent.";
    notices.push(notice(title, notUsed(pending)));
  }
  return [...notices, ...acceptanceNotices(leftOut, consent === "denied" ? new Map() : pending)];
}

/** Returns a notice about the result of `withheldOfGit`, if there is anything in it. */
export function gitNotices(repositoryId: string, programs: Programs): AgentEvent[] {
  if (programs.size === 0) return [];
  const title = "Git settings and hooks of the folder were left out, because nobody has accepted them.";
  return [notice(title, `${notUsed(programs)} ${HOW_TO_ACCEPT}`, repositoryRequest(repositoryId, programs))];
}

/** Returns the question whether a repository is trusted. */
export function repositoryRequest(repositoryId: string, programs: Programs): TrustRequest {
  return { repositoryId, ...shownFiles(programs), commands: [], acceptance: { isTrusted: true } };
}

/** Returns the sentences that are added to the instructions of the agent. */
export function instructionsOf({ source, entries, pending, redirecting, commands }: LeftOut): string {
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

function acceptanceNotices({ sessionId, source, repository, consent, version, commands, code }: LeftOut, files: Programs): AgentEvent[] {
  if (files.size + commands.length === 0) return [];
  const isPullRequest = source.pullRequest !== undefined;
  const title = `Programs of ${isPullRequest ? "this version of the pull request" : "this repository"} were left out, because nobody has accepted them.`;
  const reasons = [
    ...(files.size > 0 ? [notUsed(files), ...(consent === "given" ? ["The versions of the base apply instead."] : [])] : []),
    ...(commands.length > 0 ? [`Not run on the code of a fork: ${commands.join(", ")}.`] : []),
  ].join(" ");
  if (repository === null) return [notice(title, `${reasons} The repository is no longer registered.`)];
  const acceptedVersions = [...(files.size > 0 ? [version] : []), ...(commands.length > 0 && code !== null ? [code] : [])];
  const request = {
    ...repositoryRequest(repository.id, files),
    ...(isPullRequest && { commands: [...commands], acceptance: { acceptedVersions } }),
  };
  return [notice(title, `${reasons} To see and accept it, run: diminuendo sessions trust ${sessionId}`, request)];
}

function notUsed(programs: Programs): string {
  return `Not used: ${abbreviatedPaths([...new Set([...shownFiles(programs).files.map(({ path }) => path), ...programs.keys()])])}.`;
}

function notice(title: string, description: string, consent?: TrustRequest): AgentEvent {
  return { type: "agent.notice", severity: "warning", code: "LEFT_OUT", title, description, ...(consent && { consent }) };
}
