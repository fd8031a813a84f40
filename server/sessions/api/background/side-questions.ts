import { randomUUID } from "node:crypto";
import type { AgentPricing, ModelUsage, TurnUsage } from "../../../../generated/gateway/types.ts";
import {
  AgentError,
  type AgentEvent,
  type checkRuntime,
  type SingleQuestion,
  type TurnOutput,
} from "../../../agents/runtime/agent-runtime.ts";
import { UNATTENDED_OUTPUT } from "../../../agents/runtime/single-question.ts";
import type { TurnFailure } from "../../../agents/runtime/turn-outcome.ts";
import { canRemoveTools } from "../../../agents/without-tools.ts";
import { uncoveredAgents } from "../../../billing/budget.ts";
import { TurnCharges } from "../../../billing/turn-charges.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { SecretValues } from "../../../core/security/secret-values.ts";
import { AgentChecks } from "../../agent/agent-checks.ts";
import { ProxyMeter, type UsageEvent } from "../../agent/proxy-meter.ts";
import { wantedSettings } from "../../agent/settings/chosen-settings.ts";
import { readChoices } from "../../agent/settings/read-choices.ts";
import type { SessionCall } from "../../session-call.ts";
import type { SessionParts } from "../../session-parts.ts";

/** Maximum time for the start of the agent and its answer, in ms. */
const ANSWER_MS = 90_000;
/** Maximum length of an answer, in UTF-16 code units. */
const MAX_ANSWER_UNITS = 60_000;

type Options = Pick<ModuleContext, "storage" | "logger" | "now"> &
  Pick<SessionParts, "catalogues" | "launchSettings" | "credits" | "agentLimit">;

/**
 * Asks the agent of a session outside of its conversation. A second process answers, with the session's credentials and model, in an empty
 * folder and without tools. The usage is charged like that of a turn.
 */
export class SideQuestions {
  readonly #options: Options;
  readonly #checks: AgentChecks;
  readonly #stop = new AbortController();

  constructor(options: Options) {
    this.#options = options;
    this.#checks = new AgentChecks({ ...options, layout: options.storage.layout, timeoutMs: ANSWER_MS });
  }

  /**
   * Returns the answer; null if the session's agent cannot answer without tools.
   *
   * @throws GatewayError FORBIDDEN, BUDGET_EXCEEDED, INSUFFICIENT_CREDITS, and the failures of agents
   */
  async ask(text: string, call: SessionCall): Promise<string | null> {
    const { catalogues, credits, logger } = this.#options;
    const { tenantId, userId } = call.membership;
    const { record, scope } = call.session;
    const { agentType } = record;
    const agents = await catalogues.of(tenantId, agentType);
    if (!canRemoveTools(agents.entries.get(agentType))) return null;
    await scope.admit(call);
    const options = await this.#modelOptions(call, agents.settings(agentType));
    const pricing = agents.pricing(agentType);
    const uncovered = uncoveredAgents(agents.entries).find((one) => one === agentType);
    const account = credits.forSession(tenantId, record.id, pricing, uncovered);
    const charges = new TurnCharges({ credits: async () => account, logger, onUnfunded: (_turnId, error) => answer.fail(error) });
    const answer: MeteredAnswer = new MeteredAnswer(charges, pricing);
    const { turnId } = answer.output;
    await charges.reserve({ turnId, userId });
    const use: typeof checkRuntime = async (runtime, context) => {
      const signal = AbortSignal.any([context.signal, answer.failed, this.#stop.signal]);
      answer.secrets = new SecretValues(context.launchSettings.secrets);
      await runtime.ask?.({ text: answer.secrets.remove(text), options, output: answer.output, signal }, context);
    };
    // If the scope is still undecided, the caller is the creator.
    const credentialScope = record.credentialScope === "shared" ? "shared" : "personal";
    const session = { createdBy: record.createdBy, credentialScope, restrictions: record.restrictions } as const;
    let isComplete = false;
    try {
      const {
        ready,
        code = "AGENT_FAILED",
        message = "",
      } = await this.#checks.check(agentType, call.membership, use, { session, meter: answer.meter });
      if (!ready) throw new GatewayError(code, code === "UPSTREAM_TIMEOUT" ? "The agent did not answer in time." : message);
      isComplete = true;
      return answer.text;
    } finally {
      const usage = answer.end(isComplete);
      await (usage === null
        ? account.release(turnId)
        : credits.chargeSideQuestion(tenantId, { sessionId: record.id, turnId, userId }, usage));
    }
  }

  /** Ends the running questions. */
  stop(): void {
    this.#stop.abort(new AgentError({ code: "SHUTTING_DOWN", message: "The gateway is shutting down." }, { isSafe: true }));
  }

  /** Returns the option that selects the session's model, unless it has the agent's default. */
  async #modelOptions({ session }: SessionCall, defaults: Parameters<typeof wantedSettings>[1]): Promise<SingleQuestion["options"]> {
    const { storage, logger } = this.#options;
    const choices = await readChoices(storage, session.record.id, { epoch: session.record.epoch, seq: session.log.committedSeq }, logger);
    return wantedSettings(choices, defaults).flatMap(({ optionId, value, category }) =>
      optionId !== null && (category ?? optionId) === "model" ? { optionId, value } : [],
    );
  }
}

/** Collects an answer with its usage. Ends it if the agent uses a tool, waits for its model, or runs out of credits. */
class MeteredAnswer {
  readonly meter: ProxyMeter;
  readonly output: TurnOutput;
  secrets = new SecretValues([]);
  readonly #charges: TurnCharges;
  readonly #failed = new AbortController();
  #text = "";
  #usage: TurnUsage | null = null;

  constructor(charges: TurnCharges, pricing: AgentPricing | undefined) {
    const turnId = randomUUID();
    this.#charges = charges;
    this.meter = new ProxyMeter({ pricing: () => pricing, needTurn: () => false });
    this.meter.begin({ covered: 0, cover: (need) => charges.cover(turnId, need), emit: (event) => this.#count(event) });
    this.output = {
      ...UNATTENDED_OUTPUT,
      turnId,
      text: (piece) => this.#write(piece),
      emit: (event) => this.#observe(event),
      ready: (next?: ModelUsage) => charges.whenFunded(turnId, next),
    };
  }

  get text(): string {
    return this.secrets.remove(this.#text);
  }

  get failed(): AbortSignal {
    return this.#failed.signal;
  }

  fail({ code, message }: TurnFailure): void {
    this.#failed.abort(new AgentError({ code, message }, { isSafe: true }));
  }

  /** Returns the usage with its cost; null if the question has failed without any. */
  end(isComplete: boolean): TurnUsage | null {
    const { turnId } = this.output;
    this.meter.end(false);
    if (this.#usage === null && !isComplete) return null;
    const usage = this.#usage ?? { inputTokens: 0, outputTokens: 0 };
    this.#charges.prompted(turnId, false);
    return this.#charges.settled(turnId, usage);
  }

  #write(piece: string): void {
    if (this.#text.length + piece.length <= MAX_ANSWER_UNITS) this.#text += piece;
    else this.fail({ code: "AGENT_FAILED", message: "The agent's answer is too long." });
  }

  #observe(event: AgentEvent): void {
    if (event.type === "usage.updated") {
      if (!this.meter.replaces(event)) this.#count(event);
    } else if (event.type === "agent.retrying") {
      this.fail({ code: "AGENT_UNAVAILABLE", message: "The agent's model accepts no requests at present." });
    } else if (event.type.startsWith("tool_call")) {
      this.fail({ code: "AGENT_FAILED", message: "The agent tried to use a tool instead of answering." });
    }
  }

  #count(event: UsageEvent): void {
    const { type: _type, context: _context, ...usage } = event;
    this.#usage = usage;
    this.#charges.charged({ ...event, turnId: this.output.turnId });
  }
}
