import type { AgentType, RepositoryReference, SessionSource, SettingValues, SourceReference } from "../../generated/gateway/types.ts";
import type { Call } from "../core/request/call.ts";
import { invalidField } from "../core/request/gateway-error.ts";
import type { BranchNaming } from "./git/session-branch.ts";
import type { SessionRuntime } from "./runtime/session-runtime.ts";
import type { SessionRecord } from "./session-record.ts";

/** Defaults of a project for its new sessions. */
export interface SessionDefaults {
  readonly agentType?: AgentType;
  readonly source?: SourceReference;
  readonly settings?: SettingValues;
}

/** Repositories that sessions begin with. */
export interface SessionRepositories {
  /** Finds or registers a repository at GitHub. @throws GatewayError NOT_FOUND, CONFLICT; errors of GitHub */
  expand(reference: RepositoryReference, call: Pick<Call, "membership" | "actor">): Promise<SourceReference>;
  /**
   * Finds a registered repository, and the branch or tag to begin from.
   *
   * @param branch the session's own branch
   * @throws GatewayError NOT_FOUND, FORBIDDEN, INVALID_MESSAGE, INVALID_STATE
   */
  findSource(tenantId: string, reference: SourceReference, branch: string): Promise<SessionSource>;
  /** Returns the rules for the branch of a member's new session; null if the repository has no pattern. */
  branchNaming(tenantId: string, repositoryId: string, userId: string): Promise<BranchNaming | null>;
  /** Stores the uncommitted files of a folder for the clone of a new session. @throws GatewayError INVALID_STATE */
  keepUncommitted(tenantId: string, sessionId: string, source: SessionSource): Promise<void>;
  /** Clones the repository of a new session in the background. */
  begin(tenantId: string, sessionId: string): void;
  /** Resolves when the clone of a session is ready, has failed or was stopped. */
  whenCloned(tenantId: string, sessionId: string): Promise<void>;
  /** Stops cloning, and ends the session's access to its repository. Resolves when nothing writes to its folder any more. */
  end(sessionId: string): Promise<void>;
}

/** Repositories of sessions that are prepared before they are created. */
export interface PreparedRepositories {
  /** Returns a text that changes whenever a new clone would differ; null if that is unknown, so that the clone cannot be prepared. */
  stateOf(tenantId: string, session: Pick<SessionRecord, "source">): Promise<string | null>;
  /** Whether a finished clone has followed the upstream of a folder, and that has changed since. `stateOf` does not cover this. */
  hasUpstreamMoved(session: SessionRuntime): Promise<boolean>;
  /** Stores the uncommitted files that the session begins with, if any. @throws GatewayError */
  keepUncommitted(session: SessionRuntime): Promise<void>;
  /**
   * Clones the repository, if there is one. Resolves with whether the agent can then start without running a program of it.
   *
   * @param runsSetup whether its set-up command may run nevertheless
   */
  clone(session: SessionRuntime, runsSetup: boolean): Promise<boolean>;
  /** Renames the session's branch in its record and its clone, which may still be running. @throws GitError */
  renameBranch(session: SessionRuntime, name: string): Promise<void>;
}

/** The two ways to name a repository. Null stands for none. */
interface RepositoryChoice {
  readonly repository?: RepositoryReference | null | undefined;
  readonly source?: SourceReference | null | undefined;
}

/** Returns the repository that a request names in either way; null for none, and undefined if it has neither field. Throws like `expand`. */
export async function chosenSource(
  { repository, source }: RepositoryChoice,
  expand: (repository: RepositoryReference) => Promise<SourceReference>,
): Promise<SourceReference | null | undefined> {
  if (repository == null) return source === undefined ? repository : source;
  if (source == null) return expand(repository);
  throw invalidField("/source", "must not be combined with repository", "Give either source or repository, not both.");
}
