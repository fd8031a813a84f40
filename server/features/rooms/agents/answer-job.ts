import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { ErrorCode, RoomAgent, RoomAgentError, Room as RoomResource } from "../../../../generated/gateway/types.ts";
import { ANY_EVENT } from "../../../../packages/rooms/src/core/definitions.ts";
import { RoomError } from "../../../../packages/rooms/src/core/room-error.ts";
import type { Catalogues } from "../../../agents/catalogue.ts";
import { type JobContext, type JobDefinition, LaterError } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { requirePermission } from "../../../core/request/authorize.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Member } from "../../../core/request/membership.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { MemberDirectory } from "../../../identity/people/members/member-directory.ts";
import type { AgentTurnResult } from "../../../sessions/api/background/turn-outcome.ts";
import { hasNothingToReport } from "../../automations/answer.ts";
import type { AgentTurns } from "../../automations/turns/agent-turns.ts";
import { admitted } from "../room-resource.ts";
import { type AgentEvent, answerData } from "./agent-events.ts";
import { AGENT_SENDER_PREFIX, FAILED_EVENT } from "./agent-names.ts";
import {
  type AgentKey,
  type AgentProgress,
  type AgentStore,
  ANSWER_JOB,
  beginTurn,
  endTurn,
  storeSession,
  storeVisitorUse,
} from "./agent-store.ts";
import { type Backlog, isOfVisitors, promptOf } from "./backlog.ts";
import { admitTurn, useAt, withTurn } from "./visitor-budget.ts";

/** An agent with its room. */
export interface PlacedAgent {
  readonly resource: RoomResource;
  readonly agent: RoomAgent;
}

/** The agents in the rooms of all gateways. */
export interface PlacedAgents {
  /** Returns null if the room does not have the agent any longer. */
  find(tenantId: string, key: AgentKey): Promise<PlacedAgent | null>;
  /** Sends an event once, if the room still has the agent. @param afterSeq number of an event that precedes it @throws RoomError */
  send(tenantId: string, key: AgentKey, event: AgentEvent, afterSeq: number): Promise<void>;
  /** Runs a function with a signal that is aborted when the agent is removed from the room. */
  whileSeated<Result>(tenantId: string, key: AgentKey, run: (removed: AbortSignal) => Promise<Result>): Promise<Result>;
}

export interface AnswerJobOptions extends Pick<ModuleContext, "now"> {
  readonly store: Pick<AgentStore, "read" | "change">;
  readonly turns: Pick<AgentTurns, "run">;
  readonly agents: PlacedAgents;
  readonly catalogues: Catalogues;
  readonly members: Pick<MemberDirectory, "current" | "list">;
}

/** Delay before a turn is tried again that could not start, and the time after which it is not, in ms. */
const TRY_AGAIN_MS = 5000;
const GIVE_UP_MS = 60_000;
/** Time that a job has beyond that of its turn, in ms. */
const MARGIN_MS = 60_000;

type Failure = Pick<RoomAgentError, "code" | "message">;

/** Returns the jobs that turn the backlog of an agent into an answer. A job that is repeated continues the same turn. */
export function answerJob(options: AnswerJobOptions): JobDefinition<AgentKey> {
  const { agents, now } = options;
  return {
    type: ANSWER_JOB,
    timeLimit: LIMITS.roomAgentTurn + MARGIN_MS,
    waitsFor: "agents",
    removeWhenDone: true,
    givenUp(key, { id }, outcome) {
      const failure = { code: "INTERNAL", message: "The gateway could not run the turn. See the list of jobs." } as const;
      return [endTurn(key, id, outcome === "cancelled" ? null : { ...failure, at: new Date(now()).toISOString() })];
    },
    run: (key, context) =>
      agents.whileSeated(context.tenantId, key, async (removed) => {
        const placed = await agents.find(context.tenantId, key);
        const progress = placed === null ? null : await claim(options, key, context);
        if (placed === null || progress?.turn?.jobId !== context.job.id) return [];
        return new Answer(options, key, context, { ...progress, events: progress.turn.events }).give(placed, removed);
      }),
  };
}

/** Gives the backlog to the job, unless it has one from an earlier attempt. @throws LaterError if the last turn is too recent */
async function claim({ store, now }: AnswerJobOptions, key: AgentKey, { tenantId, job }: JobContext): Promise<AgentProgress | null> {
  await store.change(tenantId, key, (progress) => {
    if (progress === null || progress.turn?.jobId === job.id || progress.backlog.lines.length === 0) return [];
    const wait = progress.turnAt + LIMITS.roomAgentInterval - now();
    // A longer wait means that the clock was set back.
    if (wait > 0 && wait <= LIMITS.roomAgentInterval) throw new LaterError(now() + wait, "The last turn has only just begun.");
    return [beginTurn(key, job.id, now())];
  });
  return store.read(tenantId, key);
}

/** One attempt to answer a backlog. */
class Answer {
  readonly #options: AnswerJobOptions;
  readonly #key: AgentKey;
  readonly #context: JobContext;
  readonly #progress: AgentProgress & { readonly events: Backlog };
  /** Statements that count the turn against the budget of visitors. They are committed with its end, so that it counts once. */
  readonly #charges: Statement[] = [];

  constructor(options: AnswerJobOptions, key: AgentKey, context: JobContext, progress: AgentProgress & { readonly events: Backlog }) {
    this.#options = options;
    this.#key = key;
    this.#context = context;
    this.#progress = progress;
  }

  /** Runs the turn, and sends its answer or its failure to the room. Returns the statements that end it. */
  async give(placed: PlacedAgent, removed: AbortSignal): Promise<Statement[]> {
    const failure = await this.#answer(placed, removed).catch((error: unknown) => this.#failureOf(error));
    const { id } = this.#context.job;
    if (failure === null) return [...this.#charges, endTurn(this.#key, id, null)];
    try {
      const isAccepted = ({ name }: { name: string }) => name === FAILED_EVENT || name === ANY_EVENT;
      await this.#send(({ resource }) => (resource.events.some(isAccepted) ? FAILED_EVENT : null), failure, {});
    } catch (error) {
      // The room does not want the report in this form, or has no space for it. The state of the agent has it.
      if (!(error instanceof RoomError || (error instanceof GatewayError && error.code === "QUOTA_EXCEEDED"))) throw error;
    }
    return [...this.#charges, endTurn(this.#key, id, { ...failure, at: new Date(this.#options.now()).toISOString() })];
  }

  async #answer(placed: PlacedAgent, removed: AbortSignal): Promise<Failure | null> {
    const timeout = AbortSignal.timeout(LIMITS.roomAgentTurn);
    const stop = AbortSignal.any([removed, timeout]);
    const running = isOfVisitors(this.#progress.events) ? this.#runForVisitors(placed, stop) : this.#run(placed, stop, null);
    const { outcome, text, error, sessionId, turnId } = await running;
    if (outcome === "failed") return error;
    if (outcome === "stopped") {
      const message = `The agent was stopped because its turn took more than ${LIMITS.roomAgentTurn / 60_000} minutes.`;
      return timeout.aborted ? { code: "UPSTREAM_TIMEOUT", message } : null;
    }
    if (text.trim() !== "" && !hasNothingToReport(text)) {
      await this.#send(({ agent }) => agent.answerEvent, answerData(text), { sessionId, turnId });
    }
    return null;
  }

  /** Like `#run`, within the budget of the room's visitors. */
  async #runForVisitors(placed: PlacedAgent, stop: AbortSignal): Promise<AgentTurnResult> {
    // The budget may have been removed while the events waited.
    const { agentType, visitors = { maxTurnsPerDay: 0 } } = placed.agent;
    const use = useAt(this.#progress.turnAt, this.#progress.visitorUse);
    const maxCost = admitTurn(visitors, use);
    if (maxCost !== null) (await this.#options.catalogues.of(this.#context.tenantId)).checkPrice(agentType, "/visitors/maxCostPerDay");
    const result = await this.#run(placed, stop, maxCost);
    this.#charges.push(storeVisitorUse(this.#key, withTurn(use, result.cost)));
    return result;
  }

  /** @throws GatewayError if the turn cannot start */
  async #run({ resource, agent }: PlacedAgent, stop: AbortSignal, maxCost: string | null): Promise<AgentTurnResult> {
    const { tenantId, job, signal } = this.#context;
    const { session, events } = this.#progress;
    const owner = await actingMember(this.#options, tenantId, resource);
    if (owner === null) throw new GatewayError("FORBIDDEN", "The user who has added the agent is not a member of the tenant any more.");
    const isPrivate = resource.visibility === "private";
    // The session would show them the events of a room that they may not see.
    const isOutsider = isPrivate && !admitted(resource).includes(owner.userId);
    for (const permission of ["room:write", "session:write", ...(isOutsider ? (["room:manage"] as const) : [])] as const) {
      requirePermission(owner, permission, "The agent works for the user who has added it. ");
    }
    return this.#options.turns.run({
      owner,
      prompt: promptOf(resource, agent, events),
      clientTurnId: job.id,
      sessionId: session?.userId === owner.userId ? session.id : null,
      newSession: {
        name: resource.name.slice(0, SCALARS.SessionName.maxLength).toWellFormed(),
        agentType: agent.agentType,
        projectId: undefined,
        metadata: { room: { roomId: resource.id } },
      },
      onCreated: ({ id }) => [storeSession(this.#key, id, owner.userId)],
      correlationId: job.id,
      maxCost,
      isPrivate,
      signal: AbortSignal.any([signal, stop]),
    });
  }

  /** Sends an event if the room still has the agent. @param nameOf returns its name; null to send none */
  async #send(nameOf: (placed: PlacedAgent) => string | null, data: object, meta: object): Promise<void> {
    const { tenantId, job } = this.#context;
    const { lastSeq } = this.#progress.events;
    const { agents } = this.#options;
    // The room may have changed during the turn.
    const placed = await agents.find(tenantId, this.#key);
    const event = placed === null ? null : nameOf(placed);
    if (event === null) return;
    const from = `${AGENT_SENDER_PREFIX}${this.#key.agentType}`;
    const clientEventId = event === FAILED_EVENT ? `${job.id}.failed` : job.id;
    await agents.send(tenantId, this.#key, { event, from, data, meta: { ...meta, afterSeq: lastSeq }, clientEventId }, lastSeq);
  }

  /** Returns the failure that people see; null if the agent was removed. @throws if the job has to be tried again */
  #failureOf(error: unknown): Failure | null {
    if (error instanceof RoomError) return { code: gatewayErrorCode(error), message: `The room has rejected the answer. ${error.message}` };
    if (error instanceof DOMException && error.name === "AbortError") return null;
    if (!(error instanceof GatewayError)) throw error;
    const again = this.#options.now() + Math.max(TRY_AGAIN_MS, error.data.retryAfterMs ?? 0);
    if (ERROR_CODES[error.code].retryable && again < this.#progress.turnAt + GIVE_UP_MS) throw new LaterError(again, error.message);
    return { code: error.code, message: error.message };
  }
}

function gatewayErrorCode({ code }: RoomError): ErrorCode {
  return code in ERROR_CODES ? (code as ErrorCode) : "INVALID_MESSAGE";
}

/** Returns the member for whom the agents of a room work, with their current permissions; null if they have left the tenant. */
async function actingMember({ members }: AnswerJobOptions, tenantId: string, { agentsSetBy }: RoomResource): Promise<Member | null> {
  // No user has added the agents of a predefined room.
  const userId = agentsSetBy ?? (await members.list(tenantId)).find(({ role }) => role === "owner")?.user_id;
  return userId === undefined ? null : members.current(tenantId, userId);
}
