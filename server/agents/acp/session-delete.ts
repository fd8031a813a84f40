import { type ClientContext, methods } from "@agentclientprotocol/sdk";
import { omitUndefined } from "../../core/util/omit-undefined.ts";
import type { KnownAgent } from "../known-agents.ts";
import { agentErrorOf, isSessionNotFound } from "./agent-failure.ts";
import type { Authentication } from "./authentication.ts";
import { authMethodIds, CAPABILITIES, initialize } from "./handshake.ts";
import { announcesSessionMethod } from "./session-fork.ts";

/**
 * Initializes an agent, and lets it delete sessions of its former processes. No-op if it does not announce `session/delete`.
 *
 * @throws AgentError the first failure, after all sessions were tried
 */
export async function deleteSessions(
  agent: ClientContext,
  authentication: Authentication,
  sessionIds: readonly string[],
  known: KnownAgent | undefined,
): Promise<void> {
  const failures: unknown[] = [];
  const initialized = await initialize(agent, { ...CAPABILITIES, ...omitUndefined({ _meta: known?.deletionMeta }) }).catch(
    (error: unknown) => {
      throw agentErrorOf(error, "AGENT_UNAVAILABLE");
    },
  );
  if (!announcesSessionMethod(initialized, "delete")) return;
  authentication.offered = authMethodIds(initialized);
  for (const sessionId of sessionIds) {
    await authentication
      .run(() => agent.request(methods.agent.session.delete, { sessionId }))
      .catch((error: unknown) => isSessionNotFound(error, sessionId) || failures.push(error));
  }
  if (failures.length > 0) throw agentErrorOf(failures[0], "AGENT_FAILED");
}
