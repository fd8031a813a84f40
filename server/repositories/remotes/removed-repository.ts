import { GatewayError } from "../../core/request/gateway-error.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { RepositoryStore } from "./repository-store.ts";

export function repositoryRemoved(): GatewayError {
  return new GatewayError("INVALID_STATE", "The repository of the session has been removed from the gateway.");
}

/** Call it before reporting that a repository lacks something. @throws GatewayError INVALID_STATE if that of the session was removed */
export async function expectRegistered(repositories: Pick<RepositoryStore, "read">, { session, membership }: SessionCall): Promise<void> {
  const repositoryId = session.record.source?.repositoryId;
  if (repositoryId !== undefined && (await repositories.read(membership.tenantId, repositoryId)) === null) throw repositoryRemoved();
}
