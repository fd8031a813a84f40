import { existsSync } from "node:fs";
import { copiesOf, readStoredSession } from "../../agents/acp/session/agent-memory.ts";
import { knownAgentNamed } from "../../agents/known-agents.ts";
import type { AgentCopies } from "../../agents/runtime/agent-runtime.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import { FinalError, type JobDefinition, JobError, type JobType, LaterError } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { onAllGateways } from "../../core/util/gateways.ts";
import type { AgentChecks } from "../agent/agent-checks.ts";
import { MemoryFile } from "../agent/agent-files.ts";
import type { SessionCall } from "../session-call.ts";
import type { SessionParts } from "../session-parts.ts";
import { readHomeRecord, writeHomeRecord } from "./prepare-home.ts";
import type { SessionHomes } from "./session-homes.ts";

interface Deletion {
  readonly agentType: string;
  /** The user for whom the agent starts. */
  readonly userId: string;
  readonly copies: AgentCopies;
  /** The session whose private home has the copies. Absent if they are in folders that sessions share. */
  readonly homeOf?: string;
}

const DELETE_JOB: JobType<Deletion> = "agent.delete_copies";
/** Time limit of an attempt, in ms. It includes the wait for other starts of agents. */
const TIME_LIMIT_MS = 300_000;
/** Interval of attempts to delete a copy that a fork uses, in ms. */
const SHARED_RETRY_MS = 86_400_000;

export interface CopyRemoverOptions
  extends Pick<ModuleContext, "storage" | "config" | "gateways" | "logger" | "now">,
    Pick<SessionParts, "catalogues" | "owners"> {
  readonly checks: Pick<AgentChecks, "check">;
  readonly homes: Pick<SessionHomes, "removeConversations">;
}

/** Deletes the copies that agent programs keep of conversations. A private home is deleted with its session, and needs no job for that. */
export class CopyRemover {
  readonly job: JobDefinition<Deletion>;
  readonly #options: CopyRemoverOptions;

  constructor(options: CopyRemoverOptions) {
    this.#options = options;
    // Without a private home, the copies are in the home folders of all gateways that have run the agent.
    const deleteEverywhere = onAllGateways<Deletion & { tenantId: string }>(options.gateways, DELETE_JOB, async (deletion) => {
      if (await this.#mayHaveRun(deletion.tenantId, deletion.agentType)) await this.#delete(deletion.tenantId, deletion);
    });
    const deleteInHome = options.owners.define<Deletion, void>("agent.delete_in_home", async (session, deletion) => {
      session.assertPlaced();
      await this.#delete(deletion.tenantId, deletion);
      await options.storage.files.sessions.store(deletion.tenantId, deletion.sessionId);
    });
    this.job = {
      type: DELETE_JOB,
      timeLimit: TIME_LIMIT_MS,
      removeWhenDone: true,
      run: (deletion, { tenantId }) =>
        (deletion.homeOf === undefined
          ? deleteEverywhere({ ...deletion, tenantId })
          : deleteInHome({ ...deletion, tenantId, sessionId: deletion.homeOf })
        ).catch((error: unknown) => {
          // The home was deleted with its session.
          if (error instanceof GatewayError && error.code === "SESSION_NOT_FOUND") return;
          throw this.#failureOf(error, deletion.copies);
        }),
    };
  }

  /**
   * Runs a change that discards the memory of a session's agent, and then deletes the agent's copies or schedules that. The agent must
   * have exited. Rejects only if the change does.
   */
  async after(
    { session, membership: { tenantId, userId } }: SessionCall,
    reason: "deleted" | "rewound" | "cleared",
    change: () => Promise<void>,
  ): Promise<void> {
    const { storage, homes, logger } = this.#options;
    const { id: sessionId, agentType, inPlaceFolder } = session.record;
    const stored = await readStoredSession(new MemoryFile(storage.layout, sessionId));
    const project = inPlaceFolder === null ? {} : { project: inPlaceFolder };
    const copies = { ...copiesOf(stored), session: { id: sessionId, isDeleted: reason === "deleted", ...project } };
    const home = await readHomeRecord(storage.layout, sessionId);
    await change();
    const schedule = async (input: Deletion) => {
      if (copies.ids.length === 0) return;
      await storage.transact({ kind: "registry", tenantId }, addJob({ type: DELETE_JOB, input, priority: "low", userId }));
    };
    try {
      if (home === null || home.hasOutsideCopies) await schedule({ agentType, userId, copies });
      if (home === null || reason === "deleted") return;
      if (home.hasOutsideCopies) await writeHomeRecord(storage.layout, sessionId, { ...home, hasOutsideCopies: false });
      if (await homes.removeConversations(sessionId, agentType, copies.program, agentType !== session.record.agentType)) return;
      // The agent must not store another person's key in this home.
      await schedule({ agentType, userId: session.record.createdBy, copies, homeOf: sessionId });
    } catch (error) {
      logger.warn({ tenantId, sessionId, error }, "scheduling the deletion of an agent's copies failed");
    }
  }

  async #mayHaveRun(tenantId: string, agentType: string): Promise<boolean> {
    const { config, catalogues } = this.#options;
    const labels = (await catalogues.of(tenantId, agentType)).entries.get(agentType)?.workerLabels ?? [];
    return config.role !== "front" && labels.every((label) => config.workerLabels.includes(label));
  }

  /** @throws GatewayError with the agent's failure, which another gateway receives as it is */
  async #delete(tenantId: string, { agentType, userId, copies, homeOf }: Deletion): Promise<void> {
    if (homeOf !== undefined && !existsSync(this.#options.storage.layout.home(homeOf))) return;
    const deletesIn = homeOf === undefined ? "shared" : { sessionId: homeOf };
    const { ready, message } = await this.#options.checks.check(agentType, { tenantId, userId, deletesIn }, async (runtime, context) =>
      runtime.deleteCopies?.(copies, context),
    );
    if (!ready) throw new GatewayError("AGENT_FAILED", message ?? "The agent failed to delete its copy.");
  }

  /** Converts the failure of an attempt for the job. */
  #failureOf(error: unknown, { program = "" }: AgentCopies): unknown {
    if (!(error instanceof GatewayError)) return error;
    if (error.code === "AGENT_NOT_FOUND") return new FinalError(error.message);
    const shared = knownAgentNamed(program)?.fork?.sharedHistoryMessage;
    if (shared === undefined || !error.message.includes(shared)) return new JobError(error.message);
    return new LaterError(this.#options.now() + SHARED_RETRY_MS, "A fork still uses the agent's copy of the conversation.");
  }
}
