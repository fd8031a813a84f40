import { hash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { Comparison } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { listed, pageNewestFirst } from "../../core/request/paging.ts";
import { created, found, versioned } from "../../core/request/resource.ts";
import { type EntryDraft, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import { requesterOf } from "../../sessions/api/background/member-call.ts";
import { reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { CredentialScopeGuard } from "../../sessions/credential-scope.ts";
import { sessionArchived } from "../../sessions/errors.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { checkCredits } from "../jobs/turn-credits.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import type { CheckpointDiff } from "../test-runs/checkpoint-diff.ts";
import { readTestSettings } from "../test-runs/test-settings.ts";
import type { ForkAttempt } from "./attempt-job.ts";
import type { ComparisonEstimator } from "./comparison-estimate.ts";
import type { ComparisonParts } from "./comparison-parts.ts";
import type { OutdatedHint } from "./comparison-reader.ts";
import { ComparisonReader, type VisibleComparison } from "./comparison-reader.ts";
import { aboutComparison } from "./comparison-store.ts";
import { attemptOf, endedAttempt, keep, retest, sendFeedback, stop } from "./decisions.ts";
import { END_JOB } from "./job-types.ts";
import { cellId, presentComparison, presentRun } from "./present-comparison.ts";
import { resultsOf } from "./progress.ts";
import type { EndAttempts } from "./session-jobs.ts";
import { checkNewComparison, newComparison } from "./start-comparison.ts";
import type { Progress, StoredComparison } from "./stored-comparison.ts";

export interface ComparisonsOptions extends ComparisonParts {
  readonly estimator: ComparisonEstimator;
  readonly repositories: Pick<RepositoryStore, "read">;
  readonly forkAttempt: ForkAttempt;
  readonly endAttempts: EndAttempts;
  readonly outdatedHint: OutdatedHint;
}

/** Time for which a request waits for its effect on the sessions of the attempts, in ms. Jobs finish the work, and report failures. */
const EFFECT_MS = 10_000;
const POLL_MS = 100;

/** REST endpoints of comparisons. */
export class ComparisonsOperations implements rest.ComparisonsOperations<SessionCall> {
  readonly #options: ComparisonsOptions;
  readonly #reader: ComparisonReader;

  constructor(options: ComparisonsOptions) {
    this.#options = options;
    this.#reader = new ComparisonReader(options);
  }

  async create({ sessionId, body }: rest.ComparisonsCreateInput, call: SessionCall) {
    const { store, sessions, repositories, forkAttempt, now } = this.#options;
    const { tenantId } = call.membership;
    await checkNewComparison(this.#options, call, body);
    await checkCredits(sessions, call.membership, sessionId, body.attempts);
    const comparison = newComparison(
      call,
      body,
      await readTestSettings(repositories, tenantId, call.session.record.source?.repositoryId),
      now(),
    );
    const view = presentComparison(comparison);
    const answer = created(`comparisons/${view.id}`, etagVersion(comparison, view), view);
    const entry = journalEntry(call.actor, {
      type: "comparison.created",
      ...aboutComparison(comparison),
      after: auditedState(comparison),
    });
    await store.insert(tenantId, comparison, body.attachments ?? [], [entry, ...call.storeResponse(answer)]);
    await sessions.sessions.nameAfter(body.text, call.session, tenantId);
    const forks = body.attempts.map((_, index) => forkAttempt({ tenantId, sessionId, comparisonId: view.id, index, round: 1 }));
    await waitAtMost(Promise.allSettled(forks), EFFECT_MS);
    return answer;
  }

  async estimate({ body }: rest.ComparisonsEstimateInput, call: SessionCall) {
    return ok(await this.#options.estimator.estimate(call.membership, body));
  }

  async list({ sessionId, state, ...request }: rest.ComparisonsListInput, { membership }: SessionCall) {
    const page = await pageNewestFirst(request, (before, limit) =>
      this.#options.store.list(membership, { sessionId, state }, before, limit),
    );
    const visible = await Promise.all(page.items.map((stored) => this.#reader.visiblePart(membership, stored)));
    const isWanted = (one: StoredComparison) =>
      [one, ...one.progress.attempts].some((part) => part.sessionId === (sessionId ?? one.sessionId));
    return listed({ ...page, items: visible.filter((one) => one !== null).filter(isWanted) }, presentComparison);
  }

  async read({ comparisonId }: rest.ComparisonsReadInput, { membership }: SessionCall) {
    const stored = found(await this.#options.store.read({ tenantId: membership.tenantId, comparisonId }), "comparison");
    const view = await this.#reader.present(membership, stored);
    return versioned(etagVersion(stored, view), view);
  }

  async readRun({ comparisonId, runId }: rest.ComparisonsReadRunInput, { membership }: SessionCall) {
    const { progress } = await this.#reader.find(membership, comparisonId);
    const result = found(
      resultsOf(progress).find((cell) => cellId(cell) === runId.toLowerCase()),
      "test run",
    );
    return ok(presentRun(result, await this.#options.store.output({ tenantId: membership.tenantId, comparisonId }, result.run.id)));
  }

  changes(input: rest.ComparisonsChangesInput, call: SessionCall) {
    return reportingGitErrors(async () => ok(await this.#between(input, call, (diff) => diff.page(input.limit, input.cursor))));
  }

  diff(input: rest.ComparisonsDiffInput, call: SessionCall) {
    return reportingGitErrors(async () => ok(await this.#between(input, call, (diff) => diff.diff(input))));
  }

  async feedback({ comparisonId, body: { sessionId } }: rest.ComparisonsFeedbackInput, call: SessionCall) {
    const { sessions, files } = this.#options;
    const { membership } = call;
    const { tenantId, userId } = membership;
    const comparison = await this.#findSettled(comparisonId, call);
    const attempt = endedAttempt(comparison.progress, sessionId);
    const text = await reportingGitErrors(async () => (await files()).feedback(tenantId, comparison, sessionId));
    const { record } = await sessions.records.find(tenantId, sessionId);
    if (record.archived) throw sessionArchived(sessionId);
    // On a copy, because only the turn decides about the scope.
    await new CredentialScopeGuard({ ...record }, async () => undefined).admit(call);
    if (comparison.task.permissions === "allow") {
      await sessions.approvers.admit({ tenantId, userId, creator: record.createdBy, starter: userId, action: "approve requests" });
    }
    await checkCredits(sessions, membership, sessionId, [attempt]);
    const entry = { type: "comparison.feedback_sent", ...aboutAttempt(comparison, sessionId) } as const;
    return this.#change(call, comparison, entry, (progress) => sendFeedback(progress, sessionId, text, requesterOf(membership)));
  }

  async retest({ comparisonId }: rest.ComparisonsRetestInput, call: SessionCall) {
    const comparison = await this.#findSettled(comparisonId, call);
    const settings = await readTestSettings(this.#options.repositories, call.membership.tenantId, comparison.task.repositoryId);
    const entry = { type: "comparison.retested", ...aboutComparison(comparison) } as const;
    return this.#change(call, comparison, entry, (progress) => retest(progress, settings, requesterOf(call.membership)));
  }

  async keep({ comparisonId, body: { sessionId } }: rest.ComparisonsKeepInput, call: SessionCall) {
    const comparison = await this.#findWhole(comparisonId, call);
    attemptOf(comparison.progress, sessionId);
    return this.#end(call, comparison, { type: "comparison.kept", ...aboutAttempt(comparison, sessionId) }, (progress) =>
      keep(progress, sessionId),
    );
  }

  async stop({ comparisonId }: rest.ComparisonsStopInput, call: SessionCall) {
    const comparison = await this.#findWhole(comparisonId, call);
    return this.#end(call, comparison, { type: "comparison.stopped", ...aboutComparison(comparison) }, stop);
  }

  async #between<T>(
    { comparisonId, from, to }: Pick<rest.ComparisonsDiffInput, "comparisonId" | "from" | "to">,
    call: SessionCall,
    use: (diff: CheckpointDiff) => Promise<T>,
  ): Promise<T> {
    const { progress } = await this.#reader.find(call.membership, comparisonId);
    return (await this.#options.files()).between(call.membership.tenantId, progress, from, to, use);
  }

  /** Finds a comparison for a change, which concerns all of its attempts. @throws GatewayError NOT_FOUND, FORBIDDEN */
  async #findWhole(comparisonId: string, { membership }: SessionCall): Promise<VisibleComparison> {
    const comparison = await this.#reader.find(membership, comparisonId);
    if (comparison.hasHiddenAttempts) throw new GatewayError("FORBIDDEN", "Only those who can see all attempts can change a comparison.");
    return comparison;
  }

  /** Finds a comparison for a new round. Attempts appear as stopped before their jobs, on any gateway, have recorded them, so it waits for that. */
  async #findSettled(comparisonId: string, call: SessionCall): Promise<VisibleComparison> {
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      const comparison = await this.#findWhole(comparisonId, call);
      if (waitedMs >= EFFECT_MS || !comparison.progress.attempts.some(({ step }) => step?.isStopped)) return comparison;
      await sleep(POLL_MS);
    }
  }

  async #end(call: SessionCall, comparison: StoredComparison, entry: EntryDraft, edit: (progress: Progress) => void) {
    const { endAttempts } = this.#options;
    const input = { comparisonId: comparison.id, requester: requesterOf(call.membership) };
    const answer = await this.#change(call, comparison, entry, edit, addJob({ type: END_JOB, input, priority: "high" }));
    if (comparison.state !== "kept")
      await waitAtMost(Promise.allSettled([endAttempts({ ...input, tenantId: call.membership.tenantId })]), EFFECT_MS);
    return answer;
  }

  async #change(
    call: SessionCall,
    before: StoredComparison,
    entry: EntryDraft,
    edit: (progress: Progress) => void,
    jobs: Statement[] = [],
  ) {
    const respond = async (stored: StoredComparison | null) => ok(await this.#reader.present(call.membership, stored));
    const changed = await this.#options.store.change(
      { tenantId: call.membership.tenantId, comparisonId: before.id },
      edit,
      async (after) => [
        journalEntry(call.actor, { ...entry, before: auditedState(before), after: auditedState(after) }),
        ...jobs,
        ...call.storeResponse(await respond(after)),
      ],
    );
    return respond(changed);
  }
}

function ok<Body>(body: Body) {
  return { status: 200, body } as const;
}

/** The ETag also changes when an attempt becomes visible, hidden or outdated. */
function etagVersion({ version }: StoredComparison, { attempts, hint }: Comparison): string {
  return `${version}.${hash("sha256", JSON.stringify([attempts.map(({ sessionId }) => sessionId), hint])).slice(0, 16)}`;
}

function auditedState({ state, progress: { round } }: StoredComparison) {
  return { state, round };
}

function aboutAttempt(comparison: StoredComparison, attemptSessionId: string) {
  const { subject, data } = aboutComparison(comparison);
  return { subject, data: { ...data, attemptSessionId } };
}
