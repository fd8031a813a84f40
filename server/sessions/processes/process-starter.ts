import { LIMITS } from "../../../generated/gateway/limits.ts";
import { LIVE_SESSION_STATUS } from "../../../generated/gateway/state-machines.ts";
import type { SessionProcess } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { AgentError, type AgentLaunchSettings, type BackgroundResult } from "../../agents/runtime/agent-runtime.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Actor, BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { createWorkspace } from "../../files/workspace/workspace.ts";
import { sessionArchived, sessionNotFound } from "../errors.ts";
import type { AgentHosts } from "../hosting/agent-hosts.ts";
import type { ProcessOrder } from "../hosting/session-terminals.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionParts } from "../session-parts.ts";
import { workspaceOf } from "../session-record.ts";
import type { ProcessesService } from "./processes-service.ts";

/** Maximum time in ms for which a start waits for the clone of the session's repository. */
const CLONE_MS = 20_000;

/** Time in ms for which the agent waits for the first output, unless the command exits, and then for the screen. */
const FIRST_OUTPUT_MS = 3_000;
const SNAPSHOT_MS = 5_000;
const BACKGROUND_SIZE = { columns: 120, rows: 30 };

export interface ProcessStarterOptions
  extends Pick<ModuleContext, "storage">,
    Pick<SessionParts, "catalogues" | "hosts" | "launchSettings" | "sandboxPolicy"> {
  readonly isDevelopment: boolean;
}

/** The cause of a start. */
interface StartRequest {
  readonly session: SessionRuntime;
  readonly actor: Actor;
  /** Checks the caller, once nothing else speaks against the start. */
  readonly admit?: () => Promise<void>;
  /** Returns further statements for the transaction that records the start. */
  readonly also?: () => Statement[];
  /** Returns the conversation for a process that is the agent. */
  readonly conversation?: (order: ProcessOrder) => Promise<ProcessOrder["conversation"]>;
}

/** Decides whether a process may start, prepares its place, and records it. */
export class ProcessStarter {
  readonly #options: ProcessStarterOptions;
  /** Tenants of the processes that are starting, by process. */
  readonly #starting = new Map<string, string>();

  constructor(options: ProcessStarterOptions) {
    this.#options = options;
  }

  /** @throws GatewayError FORBIDDEN, SESSION_NOT_FOUND, SESSION_ARCHIVED, INVALID_STATE, AGENT_UNAVAILABLE */
  async start(
    process: SessionProcess,
    size: Pick<ProcessOrder, "columns" | "rows">,
    { session, actor, admit, also, conversation }: StartRequest,
  ): Promise<void> {
    const { hosts, storage } = this.#options;
    const { tenantId } = session.log;
    const { record } = session;
    checkOpen(session);
    const entry = this.#entryOf(record.agentType, await this.#options.catalogues.of(tenantId, record.agentType));
    this.#checkLimit(tenantId);
    this.#starting.set(process.id, tenantId);
    try {
      await admit?.();
      const workspace = workspaceOf(storage.layout, record);
      const launchSettings = await this.#provide(tenantId, session, workspace, process.isAgent);
      const link = await hosts.forProcess(record.id, LIVE_SESSION_STATUS.has(session.state.status), process.isAgent);
      const order = { tenantId, process, entry, workspace, provisions: launchSettings, ...size };
      const complete = { ...order, conversation: await conversation?.(order) };
      checkOpen(session);
      session.hadProcesses = true;
      await link.call(record.id, "start", complete);
    } catch (error) {
      throw error instanceof AgentError && error.isSafe ? new GatewayError("AGENT_UNAVAILABLE", error.failure.message) : error;
    } finally {
      this.#starting.delete(process.id);
    }
    const data = { processId: process.id };
    const draft = { type: "session.process_started", subject: `sessions/${record.id}`, data, before: null, after: data } as const;
    try {
      checkOpen(session);
      await storage.transact({ kind: "registry", tenantId }, [eventEntry(actor, draft), ...(also?.() ?? [])]);
    } catch (error) {
      // No terminal may stay open without its entry, or in a session that was closed during the start.
      const removing = hosts.processesOf(record.id)?.call(record.id, "remove", process.id);
      await removing?.catch(() => undefined);
      throw error;
    }
  }

  #entryOf(agentType: string, catalogue: AgentCatalogue): ProcessOrder["entry"] {
    const { sandboxPolicy, isDevelopment } = this.#options;
    const { entry } = catalogue.driven(agentType);
    if (entry === undefined) throw new GatewayError("INVALID_STATE", "The session's agent is no longer in the agent catalogue.");
    if (entry.runtime === "podium") throw new GatewayError("INVALID_STATE", "The session's agent runs on Podium, which has no terminals.");
    if (isDevelopment || sandboxPolicy.isolationOf(agentType) !== undefined || catalogue.runsCommands(agentType)) return entry;
    throw new GatewayError("FORBIDDEN", "A terminal needs a sandbox, or an agent that runs commands on the gateway's machine.");
  }

  #checkLimit(tenantId: string): void {
    const hosted = this.#options.hosts.processes.flatMap((session) => (session.tenantId === tenantId ? session.items : []));
    const running = hosted.filter(({ id, exitCode }) => exitCode === undefined && !this.#starting.has(id));
    const starting = [...this.#starting.values()].filter((id) => id === tenantId);
    if (running.length + starting.length < LIMITS.tenantProcesses) return;
    throw new GatewayError("INVALID_STATE", `The tenant has the maximum of ${LIMITS.tenantProcesses} terminals. Close one first.`);
  }

  async #provide(tenantId: string, session: SessionRuntime, workspace: string, isAgent = false): Promise<AgentLaunchSettings> {
    const { launchSettings, storage } = this.#options;
    await createWorkspace(storage.layout, session.record.id);
    const signal = AbortSignal.timeout(CLONE_MS);
    const filesPlaced = (folder: string) => session.workspace.filesPlaced(folder);
    const starting = { tenantId, session: session.record, workspace, filesPlaced, signal, isTerminal: true };
    // A timeout would stop the set-up command, or the installation of the agent.
    const collecting = isAgent
      ? session.workspace.prepare(new AbortController().signal).then((agent) => agent.launchSettings)
      : launchSettings.collect(starting);
    const { home, ...provided } = await collecting.catch((error: unknown) => {
      if (signal.aborted && !isAgent)
        throw new GatewayError("INVALID_STATE", "The repository is still being cloned or set up. Try again when it is ready.");
      throw error instanceof AgentError ? new GatewayError("AGENT_UNAVAILABLE", error.failure.message) : error;
    });
    if (isAgent) return { ...provided, home };
    // Without the sign-ins of the agent.
    return { ...provided, home: home && { path: home.path, mounts: home.mounts, readable: home.readable ?? [] } };
  }
}

function checkOpen({ record, deletion, state: { closing } }: SessionRuntime): void {
  if (deletion !== null || closing === "deleted") throw sessionNotFound(record.id);
  if (record.archived || closing === "archived") throw sessionArchived();
  if (closing !== null) throw new GatewayError("INVALID_STATE", "The session is being rewound or closed. Try again.");
}

interface BackgroundCommandsOptions extends Pick<ModuleContext, "now"> {
  readonly hosts: Pick<AgentHosts, "processesOf">;
  readonly starter: ProcessStarter;
  readonly service: ProcessesService;
}

/** Starts a command of an agent as a process of the user whose turn it is. Returns its screen after a short time. @throws GatewayError */
export async function startInBackground(
  { hosts, starter, service, now }: BackgroundCommandsOptions,
  session: SessionRuntime,
  processId: string,
  command: string,
): Promise<BackgroundResult> {
  const { id: sessionId, agentType } = session.record;
  const turn = session.state.active?.turn;
  if (turn === undefined) throw new GatewayError("NO_ACTIVE_TURN", "No turn is running.");
  const process: SessionProcess = { id: processId, command, createdBy: turn.chargedTo ?? turn.userId, createdAt: now() };
  const [exit, screen] = [Promise.withResolvers<number | null>(), Promise.withResolvers<string>()];
  let isAsked = false;
  const stop = service.observe(sessionId, (message) => {
    if (message.type === "processes") {
      const exitCode = message.items.find(({ id }) => id === processId)?.exitCode;
      if (exitCode !== undefined) exit.resolve(exitCode);
    } else if (isAsked && message.processId === processId && message.update.snapshot) screen.resolve(message.update.data);
  });
  try {
    await starter.start(process, BACKGROUND_SIZE, { session, actor: { ...BY_GATEWAY, actor: `agent:${agentType}` } });
    const exitCode = await waitAtMost(exit.promise, FIRST_OUTPUT_MS);
    isAsked = true;
    await hosts.processesOf(sessionId)?.call(sessionId, "requestSnapshot", processId);
    return { output: (await waitAtMost(screen.promise, SNAPSHOT_MS)) ?? "", exitCode };
  } finally {
    stop();
  }
}
