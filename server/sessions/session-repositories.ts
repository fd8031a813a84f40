import type {
  AgentType,
  RepositoryReference,
  SessionRepository,
  SessionSource,
  SettingValues,
  SourceReference,
} from "../../generated/gateway/types.ts";
import { invalidField } from "../core/request/gateway-error.ts";
import type { BranchNaming } from "./git/session-branch.ts";
import type { SessionRuntime } from "./runtime/session-runtime.ts";
import type { SessionRecord } from "./session-record.ts";

/** Defaults of a project for its new sessions. */
export interface SessionDefaults {
  readonly agentType?: AgentType;
  readonly repository?: RepositoryReference;
  readonly source?: SourceReference;
  readonly settings?: SettingValues;
}

/** Repositories that sessions begin with. */
export interface SessionRepositories {
  /**
   * Finds a repository, and the branch or tag to check out.
   *
   * @throws GatewayError NOT_FOUND, INTEGRATION_NOT_CONNECTED, INTEGRATION_REFUSED, INTEGRATION_UNAVAILABLE
   */
  find(tenantId: string, reference: RepositoryReference): Promise<SessionRepository>;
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
export interface RepositoryChoice {
  readonly repository?: RepositoryReference | null | undefined;
  readonly source?: SourceReference | null | undefined;
}

/** @throws GatewayError INVALID_MESSAGE if both are given */
export function checkRepositoryChoice({ repository, source }: RepositoryChoice): void {
  if (repository == null || source == null) return;
  throw invalidField("/source", "must not be combined with repository", "Give either source or repository, not both.");
}

/** Returns the repository of a new session. Either field of the request replaces both of the project. @throws GatewayError INVALID_MESSAGE */
export function chosenRepository(given: RepositoryChoice, defaults: SessionDefaults): RepositoryChoice {
  checkRepositoryChoice(given);
  if (given.repository !== undefined || given.source !== undefined) return given;
  return defaults.source === undefined ? defaults : { source: defaults.source };
}
