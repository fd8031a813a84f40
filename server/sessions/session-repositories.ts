import type { AgentType, RepositoryReference, SessionRepository, SettingValues } from "../../generated/gateway/types.ts";

/** Defaults of a project for its new sessions. */
export interface SessionDefaults {
  readonly agentType?: AgentType;
  readonly repository?: RepositoryReference;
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
  /** Clones the repository of a new session in the background. */
  begin(tenantId: string, sessionId: string): void;
  /** Stops cloning, and ends the session's access to its repository. Resolves when nothing writes to its folder any more. */
  end(sessionId: string): Promise<void>;
}
