import type { ModuleContext } from "../../../core/modules/module.ts";
import { type BackgroundSessions, nullIfDeleted } from "../../../sessions/api/background/background-sessions.ts";
import type { AgentTurnResult } from "../../../sessions/api/background/turn-outcome.ts";
import type { StepStore } from "../steps/step-store.ts";
import type { AgentTurn, AgentTurns } from "../turns/agent-turns.ts";

export interface RunAgentsOptions extends Pick<ModuleContext, "logger"> {
  readonly agents: Pick<AgentTurns, "run" | "open">;
  readonly steps: Pick<StepStore, "list">;
  readonly background: Pick<BackgroundSessions, "closeUnusedAgent">;
}

/** Longest wait for the gateway that owns a session, in ms. */
const TIMEOUT_MS = 5000;

/** Runs the turns of one run, and ends their agents afterwards. It remembers their sessions, because the run can be deleted meanwhile. */
export class RunAgents {
  readonly #options: RunAgentsOptions;
  readonly #sessionIds = new Set<string>();
  /** Other sessions are likely to be needed by the next run. */
  readonly #created = new Set<string>();

  constructor(options: RunAgentsOptions) {
    this.#options = options;
  }

  /** See `AgentTurns.run`. A turn that cannot begin may have started its agent all the same, for example to set its mode. */
  run(turn: AgentTurn): Promise<AgentTurnResult> {
    if (turn.sessionId !== null) this.#sessionIds.add(turn.sessionId);
    const onCreated: AgentTurn["onCreated"] = (session) => {
      this.#sessionIds.add(session.id);
      this.#created.add(session.id);
      return turn.onCreated(session);
    };
    return this.#options.agents.run({ ...turn, onCreated });
  }

  /** See `AgentTurns.open`. */
  async open(turn: AgentTurn): Promise<string> {
    const sessionId = await this.#options.agents.open(turn);
    this.#sessionIds.add(sessionId);
    this.#created.add(sessionId);
    return sessionId;
  }

  /** Ends the agents that nobody else uses. One that cannot be reached ends when it is idle. */
  async close(tenantId: string, runId: string): Promise<void> {
    const { steps, background, logger } = this.#options;
    // An earlier attempt may have done some of the steps.
    for (const { sessionId } of await steps.list(tenantId, runId)) if (sessionId !== null) this.#sessionIds.add(sessionId);
    const close = (sessionId: string) =>
      background
        .closeUnusedAgent({ tenantId, sessionId, reduces: this.#created.has(sessionId) }, AbortSignal.timeout(TIMEOUT_MS))
        .catch(nullIfDeleted)
        .catch((error: unknown) => logger.warn({ tenantId, sessionId, error }, "ending the agent of a run failed"));
    await Promise.all([...this.#sessionIds].map(close));
  }
}
