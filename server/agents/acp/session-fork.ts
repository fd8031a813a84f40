import { type ClientContext, type InitializeResponse, methods, type NewSessionRequest } from "@agentclientprotocol/sdk";
import { isRecord } from "../../core/util/is-record.ts";
import { omitUndefined } from "../../core/util/omit-undefined.ts";
import type { ForkFacts } from "../known-agents.ts";
import type { AgentContext } from "../runtime/agent-runtime.ts";
import { isForkable, parseStoredSession, type StoredSession } from "./agent-memory.ts";
import { FORK_METHOD } from "./agent-setup.ts";
import type { Authentication } from "./authentication.ts";
import { textField } from "./json-fields.ts";

/** Whether an agent announces a method of its sessions. */
export function announcesSessionMethod({ agentCapabilities }: InitializeResponse, method: "fork" | "delete"): boolean {
  const announced: unknown = agentCapabilities?.sessionCapabilities;
  return isRecord(announced) && isRecord(announced[method]);
}

/** A session that an agent has created by `session/fork`. */
export interface ForkedSession {
  readonly stored: StoredSession;
  /** False if the original has changed meanwhile. The fork may then contain later turns, and must not be used. */
  readonly isExact: boolean;
}

/**
 * Lets an agent fork its own session of the original, if that contains exactly the conversation of the fork. Returns null if it does not,
 * or if the agent fails.
 */
export async function forkOriginal(
  agent: ClientContext,
  authentication: Authentication,
  opening: NewSessionRequest,
  { memory, warn }: Pick<AgentContext, "memory" | "warn">,
  { countsCostFromZero }: ForkFacts,
): Promise<ForkedSession | null> {
  try {
    const original = parseStoredSession((await memory.ofOriginal?.()) ?? null);
    if (!isForkable(original)) return null;
    const { acpSessionId: sessionId, instructions } = original;
    const cost = countsCostFromZero ? undefined : original.cost;
    const forked: unknown = await authentication.run(() => agent.request(FORK_METHOD, { ...opening, sessionId }));
    const acpSessionId = isRecord(forked) ? textField(forked, "sessionId") : undefined;
    if (acpSessionId === undefined || acpSessionId === sessionId) throw new Error("The agent returned no new session.");
    const isExact = typeof (await memory.ofOriginal?.().catch(() => null)) === "string";
    if (!isExact) await agent.request(methods.agent.session.close, { sessionId: acpSessionId }).catch(() => undefined);
    return { stored: { acpSessionId, ...omitUndefined({ instructions, cost }), movedTo: opening.cwd }, isExact };
  } catch (error) {
    warn("failed to fork the session of an agent, creating a new one", { reason: String(error) });
    return null;
  }
}
