import type { ComparisonEstimate, ComparisonEstimateRequest, NewAttempt, SourceReference } from "../../../generated/gateway/types.ts";
import { fromMicros } from "../../billing/credits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Person } from "../../core/request/membership.ts";
import { found } from "../../core/request/resource.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import { reservedBy } from "../jobs/turn-credits.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import { readTestSettings } from "../test-runs/test-settings.ts";
import { commandOrHint } from "./present-comparison.ts";

export interface ComparisonEstimatorOptions {
  readonly settings: { defaultsOf(tenantId: string, projectId: string): Promise<{ readonly source?: SourceReference | undefined }> };
  readonly sessions: Pick<SessionParts, "catalogues" | "records">;
  readonly repositories: Pick<RepositoryStore, "read">;
}

/** Estimates the credits and the test runs that a comparison needs. */
export class ComparisonEstimator {
  readonly #options: ComparisonEstimatorOptions;

  constructor(options: ComparisonEstimatorOptions) {
    this.#options = options;
  }

  async estimate(person: Person, request: ComparisonEstimateRequest): Promise<ComparisonEstimate> {
    const { attempts } = request;
    const repositoryId = await this.#repositoryOf(person, request);
    const agents = await this.#options.sessions.catalogues.of(person.tenantId);
    for (const { agentType } of attempts) agents.check(agentType);
    const { command } = await readTestSettings(this.#options.repositories, person.tenantId, repositoryId);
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
