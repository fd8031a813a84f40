import type {
  CloseSessionRequest,
  DeleteSessionRequest,
  ListSessionsRequest,
  ListSessionsResponse,
  LoadSessionRequest,
  LoadSessionResponse,
  McpServer,
  NewSessionRequest,
  NewSessionResponse,
  ResumeSessionRequest,
  SetSessionConfigOptionRequest,
  SetSessionConfigOptionResponse,
  SetSessionModeRequest,
  SetSessionTitleRequest,
  SetSessionTitleResponse,
} from "@agentclientprotocol/sdk";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { AcpSessionMeta, NewConversation } from "../../../generated/gateway/types.ts";
import { jsonBytes } from "../../../generated/runtime/validation.ts";
import { withClear } from "../../../packages/conversation/clear-command.ts";
import type { EventSource } from "../../../packages/event-log/replay.ts";
import type { Catalogues } from "../../agents/catalogue.ts";
import { permittedMcpServers } from "../../agents/mcp/mcp-addresses.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { canonicalId, type SessionFinder } from "../../core/request/authorize.ts";
import { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { truncate } from "../../core/security/error-message.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import type { ConversationsService } from "../../sessions/api/conversations-service.ts";
import type { SessionsService } from "../../sessions/api/sessions-service.ts";
import type { EditorProjects } from "../../sessions/editor-projects.ts";
import { sessionNotFound } from "../../sessions/errors.ts";
import type { HistoryService } from "../../sessions/history/history-service.ts";
import type { Broadcaster, Subscriber } from "../../sessions/log/broadcaster.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { isDown } from "../../sessions/state/agent-steps.ts";
import type { AcpCaller } from "./acp-connection.ts";
import { AcpSession, type OpenOptions, type OpenResult } from "./acp-session.ts";
import { isAbsoluteFolder } from "./mapping/client-folder.ts";
import { toSessionInfo } from "./mapping/session-info.ts";
import { commandsUpdate, configOptions, modeState } from "./mapping/settings.ts";
import { newSessionMeta, resumeMeta } from "./meta.ts";

/** Number of sessions per page of `session/list`. */
const PAGE = 50;
/** Maximum length of a folder's path, in code points. */
const PATH_LENGTH = 4096;
const SESSION_ID = new RegExp(SCALARS.SessionId.pattern);

export interface SessionMethodsOptions extends Pick<ModuleContext, "logger"> {
  readonly sessions: SessionsService;
  readonly directory: SessionFinder<SessionRuntime>;
  readonly catalogues: Catalogues;
  readonly conversations: Pick<ConversationsService, "start">;
  readonly projects: EditorProjects;
  /** Private addresses and ranges in which MCP servers may be. */
  readonly mcpNetworks: readonly string[];
  readonly broadcaster: Broadcaster;
  readonly events: EventSource;
  readonly history: HistoryService;
}

/** Common parameters of `session/new`, `session/load` and `session/resume`. */
interface OpenParams {
  readonly cwd: string;
  readonly additionalDirectories?: readonly string[] | null;
  readonly mcpServers?: readonly McpServer[] | null;
}

/** Handles the ACP methods about sessions. They operate on the same sessions as `/ws` and the REST API. */
export class SessionMethods {
  readonly #options: SessionMethodsOptions;

  constructor(options: SessionMethodsOptions) {
    this.#options = options;
  }

  /** Creates a session and starts its agent, so that the response contains the agent's settings. */
  async create(params: NewSessionRequest, caller: AcpCaller): Promise<NewSessionResponse> {
    caller.client.countSessionCall();
    const { sessions, catalogues } = this.#options;
    checkOpenParams(params);
    const mcp = await permittedMcpServers(params.mcpServers ?? [], this.#options.mcpNetworks);
    // Other keys of `_meta` are not validated, and must not reach the session.
    const {
      agentType = (await catalogues.of(caller.member.tenantId)).defaultType(),
      name,
      projectId,
      metadata,
      folderId,
      visibility,
    } = newSessionMeta(params._meta);
    const { folder, notice } = await this.#options.projects.decide(caller.member.tenantId, agentType, params.cwd, folderId);
    const { session: created } = await sessions.createSession(
      // An editor has its own files.
      { type: "create_session", agentType, repository: null, name, ...omitUndefined({ projectId, metadata, visibility }) },
      this.#call(caller, null),
      { cwd: params.cwd, inPlaceFolder: folder },
    );
    const session = await this.find(caller, created.id);
    try {
      session.mcpServers = mcp.servers;
      if (!session.isHeld) await session.agent.activate();
      const notices = { "project.unavailable": notice, "mcp_server.failed": mcp.notice };
      const opened = await this.#open(session, caller, { cwd: params.cwd, cursor: {}, isLoad: false, notices });
      return { sessionId: created.id, ...settingsFields(session, caller), _meta: openResultMeta(session, opened) };
    } catch (error) {
      // Delete the session, because the client does not know its ID and cannot use it.
      await sessions.deleteSession({ type: "delete_session", sessionId: created.id }, this.#call(caller, session));
      throw error;
    }
  }

  /** Starts a new conversation in an open session. Resolves when the client has received its updates. */
  async clear(request: NewConversation, view: AcpSession, caller: AcpCaller): Promise<void> {
    const { seq } = await this.#options.conversations.start(request, this.#call(caller, view.session));
    await view.reached(seq);
  }

  /** Opens a session and replays its log. */
  async load(params: LoadSessionRequest, caller: AcpCaller): Promise<LoadSessionResponse> {
    return this.#reopen(params, caller, { cursor: { afterSeq: 0 }, isLoad: true });
  }

  /** Opens a session. Replays the events after a cursor if one is given. */
  async resume(params: ResumeSessionRequest, caller: AcpCaller): Promise<LoadSessionResponse> {
    return this.#reopen(params, caller, { cursor: resumeMeta(params._meta), isLoad: false });
  }

  async list({ cursor, cwd }: ListSessionsRequest, caller: AcpCaller): Promise<ListSessionsResponse> {
    const page = { type: "list_sessions", includeArchived: false, limit: PAGE } as const;
    const given = { ...(cursor == null ? {} : { cursor }), ...(cwd == null ? {} : { cwd }) };
    const { sessions, nextCursor } = await this.#options.sessions.listSessions({ ...page, ...given }, this.#call(caller, null));
    return { sessions: sessions.map(toSessionInfo), ...(nextCursor === null ? {} : { nextCursor }) };
  }

  /** Deletes a session. Succeeds if it does not exist. */
  async delete({ sessionId }: DeleteSessionRequest, caller: AcpCaller): Promise<object> {
    try {
      const session = await this.find(caller, sessionId);
      await this.#options.sessions.deleteSession({ type: "delete_session", sessionId: session.record.id }, this.#call(caller, session));
    } catch (error) {
      if (!(error instanceof GatewayError && error.code === "SESSION_NOT_FOUND")) throw error;
    }
    return {};
  }

  /** Closes a session for the client and cancels the client's turns in it. */
  async close({ sessionId }: CloseSessionRequest, caller: AcpCaller): Promise<object> {
    const session = await this.find(caller, sessionId);
    const { id } = session.record;
    const { client } = caller;
    await client.exclusively(id, async () => {
      const view = client.sessions.get(id);
      if (view === undefined) return;
      await view.prompts.finish();
      view.close(new GatewayError("INVALID_STATE", "The session was closed.", { sessionId: id }));
      if (client.sessions.get(id) === view) client.sessions.delete(id);
    });
    if (this.#options.broadcaster.participants(id).size === 0) session.closeIdleAgent();
    return {};
  }

  /** Renames a session. Joins the lines of the title, and shortens it to the length of a name. */
  async setTitle({ sessionId, title }: SetSessionTitleRequest, caller: AcpCaller): Promise<SetSessionTitleResponse> {
    const session = await this.find(caller, sessionId);
    const name = truncate(
      title
        .toWellFormed()
        .replace(/[\s\p{Cc}]+/gu, " ")
        .trim(),
      SCALARS.SessionName.maxLength,
    );
    if (name === "") throw invalidField("/title", "must not be empty");
    await this.#options.sessions.renameSession({ type: "rename_session", sessionId: session.record.id, name }, this.#call(caller, session));
    return { title: name };
  }

  async setMode({ sessionId, modeId }: SetSessionModeRequest, caller: AcpCaller): Promise<object> {
    const session = await this.find(caller, sessionId);
    await session.scope.admit({ membership: caller.member });
    await session.agent.setMode(modeId, caller.member.userId);
    return {};
  }

  async setConfigOption(params: SetSessionConfigOptionRequest, caller: AcpCaller): Promise<SetSessionConfigOptionResponse> {
    const session = await this.find(caller, params.sessionId);
    const { value } = params;
    await session.scope.admit({ membership: caller.member });
    await session.agent.setOption(params.configId, typeof value === "boolean" ? value : String(value), caller.member.userId, "/configId");
    return { configOptions: settingsFields(session, caller).configOptions ?? [] };
  }

  /**
   * Finds a session that the caller can see.
   *
   * @throws GatewayError SESSION_NOT_FOUND
   */
  async find({ member }: AcpCaller, sessionId: string): Promise<SessionRuntime> {
    if (!SESSION_ID.test(sessionId)) throw sessionNotFound(sessionId);
    return this.#options.directory.findFor(member, canonicalId(sessionId));
  }

  /** Names a session after its first prompt, unless it has a name. Never rejects. */
  async nameAfter(prompt: string, session: SessionRuntime, caller: AcpCaller): Promise<void> {
    await this.#options.sessions.nameAfter(prompt, session, caller.member.tenantId);
  }

  async #reopen(
    params: OpenParams & { readonly sessionId: string },
    caller: AcpCaller,
    how: Omit<OpenOptions, "cwd">,
  ): Promise<LoadSessionResponse> {
    checkOpenParams(params);
    const offered = caller.member.may("session:write") ? (params.mcpServers ?? []) : [];
    const mcp = await permittedMcpServers(offered, this.#options.mcpNetworks);
    const session = await this.find(caller, params.sessionId);
    const { inPlaceFolder, agentType } = session.record;
    const { projects } = this.#options;
    const notice = how.isLoad && inPlaceFolder === null ? await projects.noticeOnLoad(caller.member.tenantId, agentType) : null;
    const activation = this.#activate(session, caller, mcp.servers);
    // A client that resumes from a cursor already knows the omitted servers and the agent's settings, and does not have to wait.
    const isNew = how.isLoad || how.cursor.afterSeq === undefined;
    const notices = { "project.unavailable": notice, "mcp_server.failed": isNew ? mcp.notice : null };
    const opened = await this.#open(session, caller, { ...how, cwd: params.cwd, notices });
    if (isNew) await activation;
    return { ...settingsFields(session, caller), _meta: openResultMeta(session, opened) };
  }

  /**
   * Starts the agent of an opened session if the caller may run turns. If that fails, the session can still be read. Never
   * rejects.
   */
  async #activate(session: SessionRuntime, caller: AcpCaller, mcpServers: readonly McpServer[]): Promise<void> {
    const director = { membership: caller.member };
    if (!caller.member.may("session:write") || session.record.archived || session.scope.excludes(director)) return;
    try {
      if (mcpServers.length > 0) {
        await session.scope.admit(director);
        session.mcpServers = mcpServers;
      }
      if (isDown(session.record)) caller.client.countSessionCall();
      if (!session.isHeld && !session.slot.hasWaitingTurn) await session.agent.activate();
    } catch (error) {
      this.#logOf(caller, session).warn({ error }, "failed to start the agent of an opened session");
    }
  }

  /** Opens a session for a client, or opens it again. */
  #open(session: SessionRuntime, { client, member }: AcpCaller, opening: OpenOptions): Promise<OpenResult> {
    const { broadcaster, events, history } = this.#options;
    const { id } = session.record;
    return client.exclusively(id, async () => {
      const present = client.sessions.get(id);
      client.checkSessionLimit(id);
      const logger = this.#logOf({ client, member }, session);
      const view = present ?? new AcpSession({ session, client, member, broadcaster, events, history, logger });
      client.sessions.set(id, view);
      try {
        return await view.open(opening);
      } catch (error) {
        view.close(new GatewayError("INVALID_STATE", "The session could not be reopened.", { sessionId: id }));
        if (client.sessions.get(id) === view) client.sessions.delete(id);
        throw session.deletion === null ? error : sessionNotFound(id);
      }
    });
  }

  #call({ client, member }: AcpCaller, session: SessionRuntime | null): SessionCall {
    return new Call<SessionRuntime, Subscriber>({
      membership: member,
      connection: null,
      session,
      http: null,
      address: client.channel.address,
      correlationId: client.clientId,
      logger: () => this.#options.logger,
    });
  }

  #logOf({ client: { clientId } }: AcpCaller, session: SessionRuntime): Logger {
    return this.#options.logger.child({ clientId, sessionId: session.record.id });
  }
}

/** Returns the update with the agent's commands to send when a client opens a session. Null if there are none. */
export function announcedCommands({ commands, hasDemoAgent }: SessionRuntime): object | null {
  // The traces of `acp` permit no update for an agent without commands, and no further command for a demo agent.
  return commands.length === 0 ? null : commandsUpdate(hasDemoAgent ? commands : withClear(commands));
}

function checkOpenParams({ cwd, additionalDirectories, mcpServers }: OpenParams): void {
  if (!isAbsoluteFolder(cwd)) throw invalidField("/cwd", "must be an absolute path");
  if (cwd.length > PATH_LENGTH) throw invalidField("/cwd", `must NOT have more than ${PATH_LENGTH} characters`);
  if (jsonBytes(mcpServers ?? []) > LIMITS.mcpServersBytes) {
    throw invalidField("/mcpServers", `must not be larger than ${LIMITS.mcpServersBytes} bytes as JSON`);
  }
  // Reject these instead of silently ignoring them.
  if ((additionalDirectories ?? []).length > 0)
    throw invalidField("/additionalDirectories", "is not supported; a session has only one folder");
}

function settingsFields(session: SessionRuntime, { client }: AcpCaller): Pick<NewSessionResponse, "modes" | "configOptions"> {
  const modes = modeState(session.settings);
  const options = configOptions(session.settings, client.offers("session", "configOptions", "boolean"));
  return { ...(modes === null ? {} : { modes }), ...(options === null ? {} : { configOptions: options }) };
}

function openResultMeta({ record }: SessionRuntime, { resume, epoch, lastSeq }: OpenResult): Record<string, unknown> {
  const meta: AcpSessionMeta = { epoch, lastSeq, resume, agentType: record.agentType };
  return { ...meta };
}
