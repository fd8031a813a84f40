import { isDeepStrictEqual } from "node:util";
import type { ConversationsHandlers, StartConversationReceived } from "../../../generated/gateway/handlers.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import { type DurableEventBody, serializeSessionUpdated } from "../../../generated/gateway/serializers.ts";
import type { AgentConfig, ConversationReference, NewConversation, SessionPause, SummaryDraft } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { checkSettingFields } from "../../core/request/known-fields.ts";
import { noResponse, type ResponseFor } from "../../core/storage/stored-response.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { EarlierConversation } from "../history/earlier-conversation.ts";
import { readConversationStart, upToDateQuery } from "../history/history.ts";
import { plainSummary, SUMMARIZED_BYTES, type SummarySource, summaryPrompt, toSummary } from "../history/summaries.ts";
import type { CopyRemover } from "../homes/copy-remover.ts";
import { audienceOf } from "../log/broadcaster.ts";
import type { McpServers } from "../mcp/mcp-servers.ts";
import { persisted } from "../restoring/persisted.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionParts } from "../session-parts.ts";
import { toSession } from "../session-record.ts";
import type { SideQuestions } from "./background/side-questions.ts";
import { hasLimitedTurn } from "./background/turn-supervisor.ts";
import { forkSettingsEvents } from "./initial-settings.ts";
import type { SessionsServiceOptions } from "./sessions-service.ts";

const TAKE_OVER_NOTE =
  "Another agent has worked here until its provider rejected further requests. The files may hold part of its last task.";

export interface ConversationsServiceOptions
  extends Pick<ModuleContext, "storage">,
    Pick<
      SessionParts,
      "catalogues" | "sandboxPolicy" | "hosts" | "approvers" | "podium" | "placement" | "broadcaster" | "activity" | "hooks"
    >,
    Pick<SessionsServiceOptions, "defaultsOf"> {
  readonly copies: Pick<CopyRemover, "after">;
  readonly mcpServers: Pick<McpServers, "checkAgent">;
  readonly questions: Pick<SideQuestions, "ask">;
}

/** Starts new conversations in sessions, and drafts their summaries. */
export class ConversationsService implements ConversationsHandlers<SessionCall> {
  readonly #options: ConversationsServiceOptions;

  constructor(options: ConversationsServiceOptions) {
    this.#options = options;
  }

  async startConversation(message: StartConversationReceived, call: SessionCall) {
    await this.start(message, call);
    return { messageType: message.type, sessionId: message.sessionId };
  }

  /**
   * @param takesOver the reason of the pause, if the agent takes over a paused session with its queued turns
   * @throws GatewayError SESSION_ARCHIVED, TURN_IN_PROGRESS; as `#admitAgent`
   */
  async start(
    request: NewConversation,
    call: SessionCall,
    responseFor: ResponseFor<ConversationReference> = noResponse,
    takesOver?: SessionPause["reason"],
  ): Promise<ConversationReference> {
    const { session, membership } = call;
    const { record, log } = session;
    if (takesOver === undefined) session.assertBetweenTurns();
    const former = record.agentType;
    const { summary, agentType = former } = request;
    const isOtherAgent = agentType !== former;
    checkSettingFields(request.settings);
    const { modeId, options } = request.settings ?? {};
    if ((modeId ?? options) !== undefined && !isOtherAgent) throw invalidField("/settings", "must be omitted if the agent stays");
    const settings = isOtherAgent ? await this.#admitAgent(agentType, request.settings, call) : [];
    await session.scope.admit(call);
    // Another request has changed the agent during the checks.
    if (record.agentType !== former) return this.start(request, call, responseFor, takesOver);
    const details = omitUndefined({ previousAgentType: isOtherAgent ? former : undefined, takesOver, summary });
    const started = { seq: 0, agentType };
    await persisted(session, (onRecorded) => {
      const commit = async () => {
        started.seq = log.lastSeq + 1;
        session.append([{ type: "conversation.started", agentType, ...details, userId: membership.userId }, ...settings]);
        log.storeResponse(responseFor(started));
        await onRecorded();
        if (isOtherAgent) await this.#replaceAgent(call);
      };
      // A restore without files discards the agent's memory exactly if the event is committed, also after a crash.
      const forget = () => session.workspace.restoreFiles([], { afterSeq: log.lastSeq, forgetsAgent: true }, commit, call.logger);
      const change = () => this.#options.copies.after(call, "cleared", forget);
      return takesOver === undefined ? session.betweenTurns(true, change, false) : session.duringPause(change);
    });
    // The start of the agent reports a failure.
    if (isOtherAgent) await this.#options.placement.review(session).catch(() => undefined);
    return started;
  }

  /**
   * Lets another agent continue a paused session. The former one cannot write a summary, so it gets excerpts.
   *
   * @throws GatewayError INVALID_STATE; as `start`
   */
  async takeOver(agentType: string, call: SessionCall): Promise<void> {
    const { reason } = call.session.queue.assertPaused();
    const excerpts = call.session.log.committedSeq === 0 ? undefined : plainSummary(await this.#summarySource(call));
    const summary = excerpts && toSummary(`${TAKE_OVER_NOTE}\n\n${excerpts}`);
    await this.start({ agentType, ...omitUndefined({ summary }) }, call, noResponse, reason);
  }

  /** @throws GatewayError SESSION_ARCHIVED */
  async summarize(call: SessionCall): Promise<SummaryDraft> {
    const { questions } = this.#options;
    const { log } = call.session;
    call.session.assertChangeable();
    if (log.committedSeq === 0) return { source: "plain" };
    const source = await this.#summarySource(call);
    const plain = { ...omitUndefined({ summary: plainSummary(source) }), source: "plain" } as const;
    if (source.total === 0) return plain;
    try {
      const summary = toSummary((await questions.ask(summaryPrompt(source), call)) ?? "");
      return summary === undefined ? plain : { summary, source: "agent" };
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      return { ...plain, problem: { code: error.code, message: error.message } };
    }
  }

  async #summarySource({ session: { record } }: SessionCall): Promise<SummarySource> {
    const { storage } = this.#options;
    const conversation = new EarlierConversation(storage, record.id);
    const start = await readConversationStart(await upToDateQuery(storage, record.id));
    return { earlier: start?.summary, newest: await conversation.newest(SUMMARIZED_BYTES), total: await conversation.count() };
  }

  /**
   * Checks that a session can get another agent. Returns the events that give it the settings of a new session.
   *
   * @throws GatewayError FORBIDDEN, AGENT_NOT_FOUND, INVALID_MESSAGE, CONFLICT, CONFIG_UNAVAILABLE
   */
  async #admitAgent(agentType: string, settings: NewConversation["settings"], call: SessionCall): Promise<DurableEventBody[]> {
    const { catalogues, approvers, mcpServers, defaultsOf, hooks } = this.#options;
    const { tenantId, userId } = call.membership;
    const { id: sessionId, createdBy: creator, projectId } = call.session.record;
    requirePermission(call.membership, "session:create");
    // The other agent may act without asking.
    await approvers.admit({ tenantId, userId, creator, action: "change the type" });
    const agents = await catalogues.of(tenantId, agentType);
    agents.check(agentType);
    const conflict = this.#conflictOf(agentType, agents.entries.get(agentType), call);
    if (conflict !== null) throw new GatewayError("CONFLICT", conflict);
    await mcpServers.checkAgent(tenantId, { agentType, sessionId });
    if (hasLimitedTurn(call.session) || (await hooks.hasLimitedLanding(tenantId, sessionId))) agents.checkPrice(agentType, "/agentType");
    const project = projectId === null ? {} : await defaultsOf(tenantId, projectId);
    return forkSettingsEvents({ agentType, settings, userId }, false, project);
  }

  /** Returns the reason why an agent cannot take over the workspace of a session; null if it can. */
  #conflictOf(
    agentType: string,
    entry: AgentConfig | undefined,
    { session: { record }, membership: { tenantId } }: SessionCall,
  ): string | null {
    const { sandboxPolicy, hosts } = this.#options;
    if (record.inPlaceFolder !== null && entry?.runtime !== "acp") {
      return `The session works in the project of an editor, which the agent ${agentType} cannot do. Start a new session with it.`;
    }
    const [before, after] = [record.agentType, agentType].map((type) =>
      sandboxPolicy.isolationOf(type, record.restrictions?.hosts, tenantId),
    );
    // The home and `.git/config` can name programs, which would then run on the gateway's machine.
    if (before !== undefined && after === undefined) {
      return `The session has a sandbox, and the agent ${agentType} runs without one. Fork the session with that agent instead.`;
    }
    // Terminals keep their rules, and can read the home with the sign-in of the next agent.
    const terminals = hosts.processesOf(record.id)?.sessions.get(record.id)?.items ?? [];
    if (!isDeepStrictEqual(before, after) && terminals.some(({ exitCode }) => exitCode === undefined)) {
      return `The sandbox of the agent ${agentType} has other rules than the running terminals. Close them first.`;
    }
    return null;
  }

  /** Continues a session with the agent of its record, and announces that. Never rejects. */
  async #replaceAgent({ session, membership: { tenantId }, logger }: SessionCall): Promise<void> {
    const { podium, broadcaster, activity } = this.#options;
    const { record } = session;
    session.replaceAgent();
    activity.changed(tenantId, session);
    void broadcaster.announceEverywhere(textFrame(serializeSessionUpdated({ session: toSession(record) })), audienceOf(tenantId, record));
    await podium?.records.releaseSession(record.id).catch((error: unknown) => logger.warn({ error }, "releasing an instance failed"));
  }
}

/** REST operations of `/api/v1/sessions/{sessionId}/conversations`. */
export class ConversationsOperations implements rest.SessionConversationsOperations<SessionCall> {
  readonly #conversations: ConversationsService;

  constructor(conversations: ConversationsService) {
    this.#conversations = conversations;
  }

  async start({ body }: rest.SessionConversationsStartInput, call: SessionCall) {
    const answer = (started: ConversationReference) => ({ status: 202, body: started }) as const;
    return answer(await this.#conversations.start(body, call, (started) => call.responseToStore(answer(started))));
  }

  async summarize(_input: rest.SessionConversationsSummarizeInput, call: SessionCall) {
    return { status: 200, body: await this.#conversations.summarize(call) } as const;
  }
}
