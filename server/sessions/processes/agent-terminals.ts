import { LIMITS } from "../../../generated/gateway/limits.ts";
import { serializeSessionUpdated } from "../../../generated/gateway/serializers.ts";
import type { SessionProcess } from "../../../generated/gateway/types.ts";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { knownAgentOf } from "../../agents/known-agents.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { turnInProgress } from "../errors.ts";
import type { ProcessOrder } from "../hosting/session-terminals.ts";
import { audienceOf } from "../log/broadcaster.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionParts } from "../session-parts.ts";
import { toSession } from "../session-record.ts";
import type { ProcessStarter } from "./process-starter.ts";
import { type ProcessesService, requireLocalCreator } from "./processes-service.ts";
import { beginVisit, endVisit, openVisit, type ReadVisit } from "./terminal-visit.ts";

interface AgentTerminalsOptions
  extends Pick<ModuleContext, "storage" | "logger">,
    Pick<SessionParts, "hosts" | "catalogues" | "broadcaster"> {
  readonly starter: ProcessStarter;
  readonly service: ProcessesService;
  readonly readVisit: ReadVisit;
  /** The tenant of the user who runs the gateway; null outside of development mode, and in a cluster. */
  readonly ownTenant: string | null;
}

/** Lends sessions to the terminal interface of their agent, and takes them back when its process ends. */
export class AgentTerminals {
  /** Set at a shutdown. The next gateway then takes the sessions back. */
  isStopped = false;
  readonly #options: AgentTerminalsOptions;

  constructor(options: AgentTerminalsOptions) {
    this.#options = options;
  }

  /** Returns the process, which may have been running already. @throws GatewayError TURN_IN_PROGRESS, and as `ProcessStarter.start` */
  async open(given: SessionProcess, size: Pick<ProcessOrder, "columns" | "rows">, call: SessionCall): Promise<SessionProcess> {
    const { storage, catalogues, starter, ownTenant } = this.#options;
    const { session, actor } = call;
    const { agentType, restrictions, landing } = session.record;
    if (call.membership.tenantId !== ownTenant)
      throw new GatewayError("FORBIDDEN", "An agent opens in a terminal only on your own gateway, which the command diminuendo starts.");
    requireLocalCreator(call);
    const running = this.#running(session);
    if (running !== undefined) return running;
    const entry = (await catalogues.of(ownTenant, agentType)).entries.get(agentType);
    const known = entry && knownAgentOf(entry);
    const program = known?.programs.find((name) => name === "claude" || name === "codex");
    if (!known || !program) throw new GatewayError("INVALID_STATE", "Only Claude Code and Codex can continue in a terminal.");
    if (entry?.pricing !== undefined || restrictions !== null)
      throw new GatewayError("INVALID_STATE", "The session has prices or restrictions, which a terminal would bypass.");
    if (landing !== null && !["held", "landed", "ready", "stopped"].includes(landing.state))
      throw new GatewayError("INVALID_STATE", "The session is landing. Wait for the landing, or stop it.");
    if (session.state.awaited !== null || session.state.pause !== null) throw turnInProgress();
    const returned = Promise.withResolvers<void>();
    await session.betweenTurns(true, async () => {
      session.inTerminal = returned.promise;
    });
    try {
      const process = { ...given, command: program, isAgent: true };
      const conversation = async (order: ProcessOrder) => ({ program, ...(await beginVisit(storage, session, known, order)) });
      await starter.start(process, size, { session, actor, admit: () => session.scope.admit(call), conversation });
      return process;
    } finally {
      returned.resolve(this.#takeBack(session));
      await this.whenBack(session);
    }
  }

  /** Continues with the terminal that a former gateway has opened for a session. */
  async resume(session: SessionRuntime): Promise<void> {
    const { storage, ownTenant } = this.#options;
    if (session.log.tenantId !== ownTenant || !(await openVisit(storage, session.record.id).catch(() => undefined))) return;
    session.inTerminal = this.#takeBack(session);
    await this.whenBack(session);
  }

  /** Resolves when a session whose terminal has ended accepts turns again; at once if the terminal still runs. */
  async whenBack(session: SessionRuntime): Promise<void> {
    if (this.#running(session) === undefined) await session.inTerminal;
  }

  #running({ record: { id } }: SessionRuntime): SessionProcess | undefined {
    const processes = this.#options.hosts.processesOf(id)?.sessions.get(id)?.items;
    return processes?.find(({ isAgent, exitCode }) => isAgent && exitCode === undefined);
  }

  /** Never rejects. */
  async #takeBack(session: SessionRuntime): Promise<void> {
    const { storage, readVisit, logger } = this.#options;
    this.#announce(session, true);
    await this.#untilExit(session);
    if (this.isStopped) return;
    try {
      if (session.deletion === null) await session.besideTurns(() => endVisit(storage, session, readVisit));
    } catch (error) {
      logger.warn({ sessionId: session.record.id, error }, "reading the turns of a terminal failed");
      session.warn("The session may lack what was said in the terminal, because storing it has failed.");
    }
    session.inTerminal = null;
    this.#announce(session, false);
  }

  #announce({ record, log, deletion }: SessionRuntime, isInTerminal: boolean): void {
    if (deletion !== null) return;
    record.isInTerminal = isInTerminal;
    const frame = textFrame(serializeSessionUpdated({ session: toSession(record) }));
    void this.#options.broadcaster.announceEverywhere(frame, audienceOf(log.tenantId, record));
  }

  /** Ends the process if it is silent and has no client, so that a killed client does not leave the session locked. */
  async #untilExit(session: SessionRuntime): Promise<void> {
    const { hosts, service } = this.#options;
    const [sessionId, processId] = [session.record.id, this.#running(session)?.id];
    if (processId === undefined) return;
    const exit = Promise.withResolvers<void>();
    let wasWatched = false;
    const timer = setInterval(() => {
      const isWatched = service.isWatched(sessionId, processId);
      const removing = isWatched || wasWatched ? undefined : hosts.processesOf(sessionId)?.call(sessionId, "remove", processId);
      removing?.catch(() => undefined);
      wasWatched = isWatched;
    }, LIMITS.agentTerminalIdle).unref();
    const stop = service.observe(sessionId, (message) => {
      if (this.#running(session) === undefined) exit.resolve();
      else if (message.type === "screen" && message.processId === processId) timer.refresh();
    });
    await exit.promise;
    stop();
    clearInterval(timer);
  }
}
