import type { ComparisonEstimate, ComparisonEstimateRequest, NewAttempt } from "../../../generated/gateway/types.ts";
import type { AgentCatalogue } from "../../agents/catalogue.ts";
import { uncoveredAgents } from "../../billing/budget.ts";
import { fromMicros, toMicros } from "../../billing/credits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { checkSettingFields } from "../../core/request/known-fields.ts";
import type { Person } from "../../core/request/membership.ts";
import { found } from "../../core/request/resource.ts";
import type { Settings } from "../../features/settings/settings-module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import { commandOrHint } from "./present-comparison.ts";
import type { TestSettings } from "./stored-comparison.ts";

export interface ComparisonTermsOptions {
  readonly settings: Pick<Settings, "defaultsOf">;
  readonly sessions: Pick<SessionParts, "catalogues" | "credits" | "records">;
  readonly repositories: Pick<RepositoryStore, "read">;
}

/** Finds the credits that attempts need, and the settings by which they are tested. */
export class ComparisonTerms {
  readonly #options: ComparisonTermsOptions;

  constructor(options: ComparisonTermsOptions) {
    this.#options = options;
  }

  async testSettings(tenantId: string, repositoryId: string | undefined): Promise<TestSettings> {
    const repository = repositoryId === undefined ? null : await this.#options.repositories.read(tenantId, repositoryId);
    const { testCommand = null, testPaths = null, testTimeLimitMs = null, setupCommand = null } = repository ?? {};
    return { command: testCommand, paths: testPaths, timeLimitMs: testTimeLimitMs, setupCommand };
  }

  /** @throws GatewayError BUDGET_EXCEEDED, INSUFFICIENT_CREDITS unless a turn of each attempt can start */
  async checkCredits({ tenantId, userId }: Person, sessionId: string, attempts: readonly NewAttempt[]): Promise<void> {
    const { catalogues, credits } = this.#options.sessions;
    const agents = await catalogues.of(tenantId);
    const uncovered = uncoveredAgents(agents.entries).find((one) => attempts.some(({ agentType }) => agentType === one));
    if (uncovered !== undefined) await credits.checkUncovered({ tenantId, userId, sessionId }, uncovered);
    const amount = reservedBy(attempts, agents);
    const purpose = attempts.length === 1 ? "the turn" : `the ${fromMicros(amount)} credits that ${attempts.length} attempts reserve`;
    if (amount > 0) await credits.checkCover({ tenantId, userId, sessionId }, amount, purpose);
  }

  async estimate(person: Person, request: ComparisonEstimateRequest): Promise<ComparisonEstimate> {
    const { attempts } = request;
    const repositoryId = await this.#repositoryOf(person, request);
    const agents = await this.#options.sessions.catalogues.of(person.tenantId);
    for (const { agentType, settings } of attempts) {
      checkSettingFields(settings);
      agents.check(agentType);
    }
    const { command } = await this.testSettings(person.tenantId, repositoryId);
    const reservation = (some: readonly NewAttempt[]) =>
      reservedBy(some, agents) > 0 && { reservedCredits: fromMicros(reservedBy(some, agents)) };
    return {
      ...reservation(attempts),
      attempts: attempts.map((attempt) => ({
        agentType: attempt.agentType,
        ...(attempt.name !== undefined && { name: attempt.name }),
        ...reservation([attempt]),
      })),
      testRuns: command === null ? 0 : (attempts.length + 1) ** 2,
      ...commandOrHint(repositoryId, command),
    };
  }

  async #repositoryOf(person: Person, { sessionId, repositoryId, projectId }: ComparisonEstimateRequest): Promise<string | undefined> {
    const { sessions, repositories, settings } = this.#options;
    if (sessionId !== undefined) {
      const own = (await sessions.records.findFor(person, sessionId)).record.source?.repositoryId;
      if (repositoryId !== undefined && repositoryId !== own) throw new GatewayError("NOT_FOUND", "The session has no such repository.");
      return own;
    }
    if (repositoryId !== undefined) return found(await repositories.read(person.tenantId, repositoryId), "repository").id;
    return projectId === undefined ? undefined : (await settings.defaultsOf(person.tenantId, projectId)).source?.repositoryId;
  }
}

/** Returns what a turn of each attempt reserves, in millionths of a credit. */
function reservedBy(attempts: readonly NewAttempt[], agents: AgentCatalogue): number {
  return attempts.reduce((sum, { agentType }) => sum + toMicros(agents.pricing(agentType)?.reserve ?? "0"), 0);
}
