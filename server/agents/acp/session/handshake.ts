import {
  type ClientCapabilities,
  type ClientContext,
  type InitializeResponse,
  type LoadSessionRequest,
  type McpServer,
  methods,
  type NewSessionRequest,
  PROTOCOL_VERSION,
  type PromptCapabilities,
  RequestError,
} from "@agentclientprotocol/sdk";
import { fieldsAt, fieldsOf, isRecord, objectsIn, omitUndefined, textField } from "../../../core/util/objects.ts";
import { ownVersion } from "../../../core/util/own-version.ts";
import type { ForkFacts, KnownAgent } from "../../known-agents.ts";
import { sessionMcpServers } from "../../mcp/agent-servers.ts";
import { type AgentContext, AgentError } from "../../runtime/agent-runtime.ts";
import { merge } from "../../sandbox/keys/config-fields.ts";
import { agentErrorOf } from "../agent-failure.ts";
import { announcesSteering } from "../steering.ts";
import {
  copiesOf,
  formerCostOf,
  isForkable,
  parseStoredSession,
  readStoredSession,
  type StoredSession,
  storeSession,
} from "./agent-memory.ts";
import { FORK_METHOD } from "./agent-setup.ts";
import type { Authentication } from "./authentication.ts";

/** Capabilities of the gateway as a client of agents. */
export const CAPABILITIES: ClientCapabilities = {
  fs: { readTextFile: true, writeTextFile: true },
  terminal: true,
  session: { configOptions: { boolean: {} }, notices: {}, compaction: {} },
  plan: {},
  elicitation: { form: {} },
};

/** Lets an agent report its sub-agents as sessions, see `SubagentSessions`. */
const SUBAGENTS = { subagents: {} };

/** An open session of an agent. */
export interface OpenSession {
  readonly sessionId: string;
  readonly promptCapabilities: PromptCapabilities;
  /** Whether the agent accepts guidance while a prompt runs. */
  readonly canSteer: boolean;
  /** Whether the agent can fork its session into another workspace. */
  readonly canFork: boolean;
  /** Whether it is the session of the agent's former process, or a fork of one, and so contains the earlier conversation. */
  readonly isFormer: boolean;
  /** Reason why the agent has a new session; empty if it has reopened its former one. */
  readonly reason: string;
  /** Number of times the earlier conversation was sent to former processes without a response. */
  readonly attempts: number;
  /** State of the session in the agent's memory. */
  readonly stored: StoredSession;
}

/**
 * Initializes an agent and opens a session. If the agent supports that, reopens the session of the former process, or forks that of the
 * original session.
 *
 * @param root absolute path of the workspace
 * @param knownAgent returns `AgentSetup.known`
 * @throws AgentError
 */
export async function openSession(
  agent: ClientContext,
  authentication: Authentication,
  root: string,
  { memory, conversation, warn, signal, launchSettings, mcpServers, sandbox }: AgentContext,
  knownAgent: () => KnownAgent | undefined,
): Promise<OpenSession> {
  try {
    const { subagentCapabilities = SUBAGENTS, outputCapabilities } = knownAgent() ?? {};
    const initialized = await initialize(agent, { ...CAPABILITIES, ...subagentCapabilities, ...outputCapabilities });
    authentication.offered = authMethodIds(initialized);
    const capabilities = isRecord(initialized.agentCapabilities) ? initialized.agentCapabilities : {};
    const promptCapabilities: PromptCapabilities = isRecord(capabilities.promptCapabilities) ? capabilities.promptCapabilities : {};
    const { fork = {}, sessionMeta } = knownAgent() ?? {};
    const canFork = announcesSessionMethod(initialized, "fork") && fork.staysInFolder !== true;
    const abilities = { promptCapabilities, canSteer: announcesSteering(initialized), canFork };
    const meta = sessionMeta === undefined ? {} : { _meta: merge(sessionMeta, launchSettings.sessionMeta ?? {}) };
    const servers = usableServers({ launchSettings, mcpServers, warn }, initialized);
    const opening = { cwd: root, mcpServers: servers.map((server) => sandbox.adaptServer?.(server) ?? server), ...meta };
    const stored = await readStoredSession(memory);
    let reason = stored === null ? "The agent was started here for the first time." : "The agent does not support reopening sessions.";
    if (stored?.attempts !== undefined) {
      reason = "The agent's former process exited before it had received the conversation.";
    } else if (stored !== null) {
      const { acpSessionId: sessionId } = stored;
      const reopen = reopenRequest(agent, initialized, { ...opening, sessionId });
      try {
        if (reopen !== null) {
          const cost = stored.cost ?? formerCostOf(await conversation.cost().catch(() => null));
          await authentication.run(reopen);
          const known = cost === undefined ? stored : { ...stored, cost };
          return { sessionId, ...abilities, isFormer: true, reason: "", attempts: 0, stored: known };
        }
      } catch (error) {
        reason = `The agent failed to reopen its former session: ${agentErrorOf(error, "AGENT_UNAVAILABLE").message}`;
        warn("failed to reopen the session of an agent, creating a new one", { reason: String(error) });
        // If the agent exited because of the former session, it would do so at every start. Do not reopen that session
        // again.
        if (!(error instanceof RequestError || signal.aborted)) await storeSession(memory, { ...stored, attempts: 0 }, warn);
      }
    }
    const mayFork = stored === null && canFork;
    const forked = mayFork ? await forkOriginal(agent, authentication, opening, { memory, warn }, fork) : null;
    const earlier = copiesOf(stored ?? forked?.stored ?? null).ids;
    if (forked?.isExact) {
      const own = { ...forked.stored, ...deletionFields(initialized, knownAgent(), earlier) };
      await storeSession(memory, own, warn);
      return { sessionId: own.acpSessionId, ...abilities, isFormer: true, reason: "", attempts: 0, stored: own };
    }
    const created = await authentication.run(() => agent.request(methods.agent.session.new, opening));
    const sessionId = textField(created, "sessionId");
    if (sessionId === undefined) throw new AgentError({ code: "AGENT_UNAVAILABLE", message: "The agent opened a session without an ID." });
    const attempts = stored?.attempts ?? 0;
    const knowsAll = (await conversation.count().catch(() => null)) === 0;
    const copies = deletionFields(initialized, knownAgent(), [...earlier, sessionId]);
    const fresh = { acpSessionId: sessionId, ...(knowsAll ? {} : { attempts }), ...copies, ...omitUndefined({ notices: stored?.notices }) };
    await storeSession(memory, fresh, warn);
    return { sessionId, ...abilities, isFormer: false, reason, attempts, stored: fresh };
  } catch (error) {
    throw agentErrorOf(error, "AGENT_UNAVAILABLE");
  }
}

/** Returns the fields of a stored session by which the agent's sessions are deleted later. */
function deletionFields(
  initialized: InitializeResponse,
  known: KnownAgent | undefined,
  sessionIds: readonly string[],
): Pick<StoredSession, "copies" | "program"> {
  if (!announcesSessionMethod(initialized, "delete") && (known?.projectFolders ?? known?.deleteCommand) === undefined)
    return { copies: [] };
  return {
    copies: [...new Set(sessionIds)],
    ...omitUndefined({ program: textField(initialized.agentInfo, "name") }),
  };
}

/** @throws AgentError if the agent uses another version of the protocol */
export async function initialize(agent: ClientContext, clientCapabilities = CAPABILITIES): Promise<InitializeResponse> {
  const answer: unknown = await agent.request(methods.agent.initialize, {
    protocolVersion: PROTOCOL_VERSION,
    clientCapabilities,
    clientInfo: { name: "diminuendo", title: "Diminuendo", version: ownVersion() },
  });
  const version = fieldsOf(answer)["protocolVersion"];
  if (version !== PROTOCOL_VERSION) {
    const message = `The agent uses version ${JSON.stringify(version)} of the Agent Client Protocol. The gateway supports version ${PROTOCOL_VERSION}.`;
    throw new AgentError({ code: "AGENT_UNAVAILABLE", message });
  }
  return answer as InitializeResponse;
}

/**
 * Returns the request that reopens a session, or null if the agent does not support that. Prefers the request that does not
 * replay the session.
 */
function reopenRequest(
  agent: ClientContext,
  { agentCapabilities }: InitializeResponse,
  request: LoadSessionRequest,
): (() => Promise<unknown>) | null {
  if (isRecord(agentCapabilities?.sessionCapabilities?.resume)) return () => agent.request(methods.agent.session.resume, request);
  if (agentCapabilities?.loadSession === true) return () => agent.request(methods.agent.session.load, request);
  return null;
}

/** Returns the authentication methods that do not require a user at a terminal. */
export function authMethodIds({ authMethods }: InitializeResponse): string[] {
  return objectsIn(authMethods).flatMap((method) => {
    const id = textField(method, "id");
    return id === undefined || method["type"] === "terminal" ? [] : [id];
  });
}

/**
 * Returns the MCP servers to pass to an agent. All agents support servers that run as a program, but only some support HTTP or SSE. Omits
 * other servers of an editor, which passes the same ones to every agent, and logs only their names, because the rest may be secret.
 *
 * @throws AgentError if the agent does not support a server that users have set
 */
function usableServers(
  context: Pick<AgentContext, "launchSettings" | "mcpServers" | "warn">,
  { agentCapabilities }: InitializeResponse,
): McpServer[] {
  const capabilities = fieldsAt(agentCapabilities, "mcpCapabilities");
  return sessionMcpServers(context).filter((server) => {
    if (!("type" in server) || capabilities[server.type] === true) return true;
    if (!context.mcpServers.includes(server)) {
      const message = `The agent does not support the transport ${server.type} of the MCP server ${server.name}. Change or remove the server.`;
      throw new AgentError({ code: "AGENT_UNAVAILABLE", message }, { isSafe: true });
    }
    context.warn("omitted an MCP server that the agent does not support", { name: server.name, transport: server.type });
    return false;
  });
}

/** Whether an agent announces a method of its sessions. */
export function announcesSessionMethod({ agentCapabilities }: InitializeResponse, method: "fork" | "delete"): boolean {
  return isRecord(fieldsAt(agentCapabilities, "sessionCapabilities")[method]);
}

/** A session that an agent has created by `session/fork`. */
interface ForkedSession {
  readonly stored: StoredSession;
  /** False if the original has changed meanwhile. The fork may then contain later turns, and must not be used. */
  readonly isExact: boolean;
}

/**
 * Lets an agent fork its own session of the original, if that contains exactly the conversation of the fork. Returns null if it does not,
 * or if the agent fails.
 */
async function forkOriginal(
  agent: ClientContext,
  authentication: Authentication,
  opening: NewSessionRequest,
  { memory, warn }: Pick<AgentContext, "memory" | "warn">,
  { countsCostFromZero }: ForkFacts,
): Promise<ForkedSession | null> {
  try {
    const original = parseStoredSession((await memory.ofOriginal?.()) ?? null);
    if (!isForkable(original)) return null;
    const { acpSessionId: sessionId, instructions, tokens } = original;
    const cost = countsCostFromZero ? undefined : original.cost;
    const forked: unknown = await authentication.run(() => agent.request(FORK_METHOD, { ...opening, sessionId }));
    const acpSessionId = textField(forked, "sessionId");
    if (acpSessionId === undefined || acpSessionId === sessionId) throw new Error("The agent returned no new session.");
    const isExact = typeof (await memory.ofOriginal?.().catch(() => null)) === "string";
    if (!isExact) await agent.request(methods.agent.session.close, { sessionId: acpSessionId }).catch(() => undefined);
    return { stored: { acpSessionId, ...omitUndefined({ instructions, cost, tokens }), movedTo: opening.cwd }, isExact };
  } catch (error) {
    warn("failed to fork the session of an agent, creating a new one", { reason: String(error) });
    return null;
  }
}
