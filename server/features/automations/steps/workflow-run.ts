import { setTimeout as delay } from "node:timers/promises";
import { ERROR_CODES } from "../../../../generated/gateway/error-codes.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { AgentStep, AutomationStep, RunError } from "../../../../generated/gateway/types.ts";
import { LaterError } from "../../../core/jobs/job.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Member } from "../../../core/request/membership.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { HOUR_MS } from "../../../core/util/durations.ts";
import { fromScaled, toScaled } from "../../../core/util/money.ts";
import { excerpt, shortened } from "../../../core/util/text.ts";
import type { AgentTurnResult } from "../../../sessions/api/background/turn-outcome.ts";
import { EMPTY_PROMPT, reportedPrompt } from "../answer.ts";
import type { StoredAutomation, StoredRun } from "../automation.ts";
import { stepAgent } from "../automation.ts";
import { agentTerms, sessionMetadata } from "../policy.ts";
import { askForDecision, withdrawQuestions } from "../run-notices.ts";
import { type RunEnd, resumeRun, suspendRun } from "../run-store.ts";
import { renderTemplate } from "../template.ts";
import type { AgentTurns } from "../turns/agent-turns.ts";
import type { Decisions } from "./decisions.ts";
import { planRun } from "./plan.ts";
import { type RunDeadlineOptions, watchDeadline } from "./run-deadline.ts";
import { addSteps, askStep, assignSession, assignTurn, decideStep, endStep, type StepEnd, skipStep, startStep } from "./step-store.ts";
import { type StoredStep, stepsBefore, templateData, workedMs } from "./stored-step.ts";

export interface WorkflowOptions extends RunDeadlineOptions {
  readonly agents: Pick<AgentTurns, "run">;
  readonly decisions: Decisions;
}

/** A run of a workflow, and everything that it needs. */
export interface Workflow {
  readonly run: StoredRun;
  readonly steps: readonly AutomationStep[];
  readonly automation: StoredAutomation;
  readonly owner: Member;
  /** Returns statements to store when nothing but decisions is missing, for the credits that the run has cost so far. */
  readonly onWaiting: (cost: string) => Statement[];
  /** Takes the credits that the run has cost so far, and aborts `limit` if they exceed what is left of the day. */
  readonly checkDay: (cost: string, limit: AbortController) => void;
  /** Stops the agents. A `LaterError` as the reason interrupts the run instead; the agents are not affected. */
  readonly signal: AbortSignal;
}

/** Delay before a step is tried again that could not start, in ms. */
const TRY_AGAIN_MS = 30_000;
/** Number of decimal places of credits. */
const PLACES = 6;

/**
 * One attempt to go through the steps of a run. Their state is stored whenever it changes, so the next attempt continues where this one has
 * ended.
 */
export class WorkflowRun {
  readonly #options: WorkflowOptions;
  readonly #workflow: Workflow;
  /** Steps whose agents this attempt waits for, by place. */
  readonly #working = new Map<number, Promise<void>>();
  /** Aborted when the run exceeds a limit. The reason is a `RunError`. */
  readonly #limit = new AbortController();
  /** Leaves the agents alone when the attempt ends before them. */
  readonly #interruption = new AbortController();
  /** Credits by place. */
  readonly #spent = new Map<number, bigint>();
  #failure: { readonly error: unknown } | null = null;

  constructor(options: WorkflowOptions, workflow: Workflow) {
    this.#options = options;
    this.#workflow = workflow;
  }

  /**
   * Resolves when all steps have ended.
   *
   * @throws LaterError if nothing but decisions is missing
   */
  async end(): Promise<RunEnd> {
    const { decisions, now } = this.#options;
    const { run, steps, owner } = this.#workflow;
    await this.#transact(addSteps(run.id, steps));
    const known = await this.#list();
    for (const { place, cost } of known) this.#spend(place, cost);
    const startedAt = now() - workedMs(known, now());
    const cancelTimeout = watchDeadline(this.#options, owner.tenantId, run, startedAt, (error) => this.#limit.abort(error));
    try {
      for (;;) {
        const decided = decisions.next(run.id);
        const end = await this.#advance(await this.#list());
        if (end === "changed") continue;
        if (end !== "working") return end;
        await Promise.race([...this.#working.values(), decided]);
        if (this.#failure !== null) throw this.#failure.error;
      }
    } finally {
      cancelTimeout();
      decisions.forget(run.id);
      this.#interruption.abort(new LaterError(now()));
      await Promise.all(this.#working.values());
    }
  }

  /** Does everything that follows from the steps as they are. */
  async #advance(stored: readonly StoredStep[]): Promise<RunEnd | "changed" | "working"> {
    const { now } = this.#options;
    const { run, steps, automation } = this.#workflow;
    const isStopped = this.#limit.signal.aborted;
    const { start, skip, outcome } = planRun(
      steps.map(({ name }, place) => ({ name, after: stepsBefore(steps, place) })),
      new Map(stored.map(({ name, status }) => [name, status])),
    );
    if (isStopped && outcome !== "succeeded" && this.#working.size === 0) {
      return { status: "failed", cost: this.#cost(), answer: null, error: this.#limit.signal.reason as RunError };
    }
    if (outcome !== null) return this.#outcome(outcome, stored);
    const time = now();
    const expired = stored.filter(({ status, decideUntil }) => status === "waiting" && decideUntil !== null && decideUntil <= time);
    const changes = [
      ...expired.flatMap(({ place }) => [
        decideStep(run.id, place, { approved: false, comment: null, userId: null }, time),
        resumeRun(run.id),
      ]),
      ...withdrawQuestions(automation, run.id, expired),
      ...stored.filter(({ name }) => skip.includes(name)).map(({ place }) => skipStep(run.id, place)),
    ];
    for (const { name, place } of stored) if (!isStopped && start.includes(name)) changes.push(...(await this.#start(place, stored, time)));
    if (changes.length > 0) {
      await this.#transact(changes);
      return "changed";
    }
    for (const step of stored) if (step.status === "running" && !this.#working.has(step.place)) this.#follow(step, stored);
    if (this.#working.size > 0) return "working";
    const cost = this.#cost();
    if (cost !== null) await this.#transact(this.#workflow.onWaiting(cost));
    throw new LaterError(Math.min(...stored.flatMap(({ status, decideUntil }) => (status === "waiting" ? [decideUntil ?? time] : []))));
  }

  async #start(place: number, stored: readonly StoredStep[], now: number): Promise<Statement[]> {
    const { run, steps, automation } = this.#workflow;
    const step = steps[place] as AutomationStep;
    if (step.type === "agent") return [startStep(run.id, place, now)];
    const question = await renderTemplate(step.question, templateData(run, stored));
    const until = now + (step.withinHours ?? 168) * HOUR_MS;
    return [askStep(run.id, place, question, until, now), ...suspendRun(run), ...askForDecision(automation, run.id, step.name, question)];
  }

  #follow(step: StoredStep, stored: readonly StoredStep[]): void {
    const work = this.#work(step, stored)
      .catch((error: unknown) => {
        this.#failure ??= { error };
      })
      .finally(() => this.#working.delete(step.place));
    this.#working.set(step.place, work);
  }

  /** Lets the agent of a step work, and stores what it has done. */
  async #work(step: StoredStep, stored: readonly StoredStep[]): Promise<void> {
    const { run, steps } = this.#workflow;
    const signal = AbortSignal.any([this.#workflow.signal, this.#limit.signal, this.#interruption.signal]);
    const end = await this.#tryUntilEnd(step, steps[step.place] as AgentStep, stored, signal);
    this.#spend(step.place, end.cost);
    const spent = this.#spent.get(step.place);
    const cost = spent === undefined ? null : fromScaled(spent, PLACES);
    await this.#transact([endStep(run.id, step.place, { ...end, cost }, this.#options.now())]);
  }

  async #tryUntilEnd(step: StoredStep, definition: AgentStep, stored: readonly StoredStep[], signal: AbortSignal): Promise<StepEnd> {
    for (;;) {
      try {
        return stepEnd(await this.#runTurn(step, definition, stored, signal));
      } catch (error) {
        if (signal.reason instanceof LaterError) throw signal.reason;
        if (signal.aborted) return { status: "cancelled", answer: null, cost: null, error: null };
        if (!(error instanceof GatewayError)) throw error;
        const { code, message, data } = error;
        if (!ERROR_CODES[code].retryable) return { status: "failed", answer: null, cost: null, error: { code, message } };
        // An abort ends the delay, and the next turn does not start.
        await delay(Math.max(TRY_AGAIN_MS, data.retryAfterMs ?? 0), undefined, { signal }).catch(() => undefined);
      }
    }
  }

  async #runTurn(step: StoredStep, definition: AgentStep, stored: readonly StoredStep[], signal: AbortSignal): Promise<AgentTurnResult> {
    const { run, steps, automation, owner } = this.#workflow;
    const { place, name } = step;
    const { projectId, report } = run.definition;
    const isLast = steps.findLast(({ type }) => type === "agent") === definition;
    const prompt = await reportedPrompt(
      definition.prompt,
      templateData(run, stored),
      isLast ? report : "never",
      isLast ? run.definition.github : undefined,
    );
    if (prompt === "") throw new GatewayError(EMPTY_PROMPT.code, EMPTY_PROMPT.message);
    const continued = stored.find((other) => other.name === definition.continues);
    return this.#options.agents.run({
      owner,
      prompt,
      clientTurnId: `${run.id}/${place}`,
      terms: agentTerms(run, definition),
      sessionId: step.sessionId ?? continued?.sessionId ?? null,
      newSession: {
        name: shortened(`${automation.name}: ${name}`, SCALARS.SessionName.maxLength),
        agentType: stepAgent(definition, steps) ?? run.definition.agentType,
        projectId,
        metadata: sessionMetadata(run, name),
      },
      onCreated: ({ id }) => [assignSession(run.id, place, id)],
      assignment: assignTurn(run.id, place),
      correlationId: run.id,
      maxCost: null,
      onSpent: (credits) => this.#spend(place, credits),
      signal,
    });
  }

  /** Records what a step has cost so far, and stops the run if all of them exceed its limit. Null keeps the last report. */
  #spend(place: number, credits: string | null): void {
    if (credits === null) return;
    this.#spent.set(place, toScaled(credits, PLACES));
    const { run, checkDay } = this.#workflow;
    checkDay(fromScaled(this.#total(), PLACES), this.#limit);
    const { maxCost } = run.definition;
    if (maxCost === undefined || this.#total() <= toScaled(maxCost, PLACES)) return;
    this.#limit.abort({ code: "BUDGET_EXCEEDED", message: `The run exceeded its limit of ${maxCost} credits.` } satisfies RunError);
  }

  #total(): bigint {
    return [...this.#spent.values()].reduce((sum, credits) => sum + credits, 0n);
  }

  #cost(): string | null {
    return this.#spent.size === 0 ? null : fromScaled(this.#total(), PLACES);
  }

  #outcome(status: RunEnd["status"], stored: readonly StoredStep[]): RunEnd {
    const cost = this.#cost();
    if (status !== "failed") return { status, cost, answer: stored.findLast(({ answer }) => answer !== null)?.answer ?? null };
    const failed = stored.find((step) => step.error !== null);
    const { code, message } = failed?.error ?? { code: "INTERNAL", message: "" };
    return { status, cost, answer: null, error: { code, message: `Step ${failed?.name}: ${message}` } };
  }

  #list(): Promise<StoredStep[]> {
    return this.#options.steps.list(this.#workflow.owner.tenantId, this.#workflow.run.id);
  }

  async #transact(statements: readonly Statement[]): Promise<void> {
    await this.#options.storage.transact({ kind: "registry", tenantId: this.#workflow.owner.tenantId }, statements);
  }
}

function stepEnd({ outcome, text, cost, error }: AgentTurnResult): StepEnd {
  if (outcome === "completed") return { status: "succeeded", answer: excerpt(text, SCALARS.Prompt.maxLength), cost, error: null };
  return { status: outcome === "failed" ? "failed" : "cancelled", answer: null, cost, error };
}
