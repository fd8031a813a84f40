import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { NewReview, Review, ReviewEstimate, SessionRestrictions } from "../../../generated/gateway/types.ts";
import type { AgentsOperations } from "../../agents/agents-operations.ts";
import { ASSISTANT } from "../../agents/default-assistant.ts";
import { toMicros } from "../../billing/credits.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { type Actor, BY_GATEWAY, journalEntry } from "../../core/storage/journal-entry.ts";
import { omitUndefined } from "../../core/util/objects.ts";
import { SerialQueue } from "../../core/util/queues.ts";
import { needsPerson } from "../../sessions/api/background/job-turn.ts";
import { requesterOf } from "../../sessions/api/background/member-call.ts";
import type { CheckpointHistory } from "../../sessions/changes/checkpoint-history.ts";
import { type Diffs, reportingGitErrors } from "../../sessions/changes/diffs.ts";
import { changedFiles, changeTotals } from "../../sessions/changes/tree-diff.ts";
import { upToDateQuery } from "../../sessions/history/history.ts";
import { readFormerAuthor, readPrompts } from "../../sessions/history/prompts.ts";
import type { SessionRuntime } from "../../sessions/runtime/session-runtime.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { isScheduled, isUnattended } from "../../sessions/session-kinds.ts";
import type { SessionRecord } from "../../sessions/session-record.ts";
import type { OutputChecker } from "../../sessions/structured-output/output-checker.ts";
import { diffExcerpt } from "../drafts/diff-excerpt.ts";
import type { AutomationCosts } from "../jobs/automation-costs.ts";
import type { JobParts } from "../jobs/job-parts.ts";
import { checkCredits } from "../jobs/turn-credits.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import type { TestRuns } from "../test-runs/test-runs-module.ts";
import { readTestSettings } from "../test-runs/test-settings.ts";
import { type AlsoStore, aboutReview, changeEntry, type ReviewChange, type ReviewStore } from "./review-store.ts";
import { descriptionSection, isTask, type ReviewMaterial, reviewPrompt } from "./review-texts.ts";
import { type Allowance, forgetRewound, interrupt, isRewound, presentReview, type ReviewKey, type StoredReview } from "./stored-review.ts";

/** Services that the endpoints and jobs of reviews share. */
export interface ReviewParts extends JobParts, TestRuns, Pick<ModuleContext, "config"> {
  readonly store: ReviewStore;
  readonly automationCosts: AutomationCosts;
  readonly checkpoints: CheckpointHistory;
  readonly diffs: Pick<Diffs, "ofBranch" | "personalFiles">;
  readonly repositories: Pick<RepositoryStore, "read" | "all">;
  readonly agents: Pick<AgentsOperations, "problem">;
  readonly checker: Pick<OutputChecker, "check">;
}

/** The part of a session's work that a landing lets a reviewer read. */
export interface WorkPart extends Required<Pick<ReviewMaterial, "files" | "diff" | "base" | "approved" | "causes" | "isExcerpt">> {
  readonly landingId: string;
  /** The files of the session. */
  readonly checkpoint: string;
}

/** A review as a client or the gateway asks for it. */
interface ReviewRequest extends NewReview {
  readonly id?: string;
  /** Replaces the prompts of the session. */
  readonly task?: string;
  readonly part?: WorkPart;
  /** Present if the gateway asks for the review. One that cannot start is then stored as failed, because nobody gets the error. */
  readonly allowance?: Allowance;
}

const SCHEMAS = new URL("../../../generated/json-schema/", import.meta.url);
const CHARACTERS_PER_TOKEN = 4;
const NEEDS_SANDBOX =
  "This session has other people's code or prompts, so its reviewer needs a sandbox. Turn it on with diminuendo --sandbox, or ask the operator.";

/** Starts and presents reviews, on the owner of their session. */
export class Reviews {
  readonly #parts: ReviewParts;
  readonly #starts = new SerialQueue();

  constructor(parts: ReviewParts) {
    this.#parts = parts;
  }

  /** @throws GatewayError AGENT_NOT_FOUND, INVALID_STATE */
  async estimate(call: SessionCall, wanted: string | undefined, isTaken: boolean): Promise<ReviewEstimate> {
    const agentType = wanted ?? (await this.#defaultReviewer(call));
    const agents = await this.#parts.sessions.catalogues.of(call.membership.tenantId, agentType);
    agents.check(agentType);
    const isSandboxed = this.#checkSandbox(call.session.record, agentType);
    await this.#parts.sessions.forker.whenCloned(call);
    const { files, prompt, tests } = await reportingGitErrors(() => this.#readWork(call, {}, false, isTaken));
    const { reserve = "0" } = agents.pricing(agentType) ?? {};
    return {
      agentType,
      changes: changeTotals(files),
      promptTokens: Math.ceil((prompt.length + (await answerSchema()).length) / CHARACTERS_PER_TOKEN),
      ...(toMicros(reserve) > 0 && { reservedCredits: reserve }),
      permissions: await this.#defaultPermissions(call),
      isSandboxed,
      ...((await this.#parts.sessions.forker.wouldWithhold(call, agentType)) && { withholdsAccounts: true }),
      ...(tests.command !== null && { testCommand: tests.command }),
    };
  }

  /** Returns null if the session has no changes. @throws GatewayError */
  start(call: SessionCall, request: ReviewRequest, also: AlsoStore = () => []): Promise<StoredReview | null> {
    const { store, sessions, now } = this.#parts;
    const { session, membership } = call;
    const { id = randomUUID(), settings, maxCost, allowance } = request;
    return this.exclusively(call, async () => {
      if (session.workspace.lacksFolder) await session.workspace.restoreFolder();
      session.assertBetweenTurns();
      const agentType = request.agentType ?? (await this.#defaultReviewer(call));
      const terms = {
        agentType,
        ...omitUndefined({ settings }),
        permissions: request.permissions ?? (await this.#defaultPermissions(call)),
        allowance: allowance ?? { rounds: 0, ...(maxCost !== undefined && { cost: toMicros(maxCost) }) },
      };
      const failure = await this.#check(call, terms).catch((error: unknown) => {
        if (allowance === undefined || !(error instanceof GatewayError)) throw error;
        return error.message;
      });
      await sessions.forker.whenCloned(call);
      const { files, ...work } = await reportingGitErrors(() => this.#readWork(call, request, true));
      if (files.length === 0 && request.part === undefined) return null;
      await session.workspace.storeFolder();
      const review: StoredReview = {
        ...{ id, sessionId: session.record.id, ...terms, ...work, state: "reviewing", step: 1, due: [], findings: [] },
        restrictions: this.#restrictionsFor(session.record, agentType),
        ...omitUndefined({ landingId: request.part?.landingId }),
        isAutomatic: allowance !== undefined,
        requester: { ...requesterOf(membership), isAutomatic: call.isAutomatic || membership.key !== null },
        ...{ createdBy: membership.userId, createdAt: now(), updatedAt: now(), version: 1 },
      };
      if (failure !== undefined) interrupt(review, failure);
      const entry = journalEntry(call.actor, { type: "review.created", ...aboutReview(review), after: { agentType } });
      await store.insert(membership.tenantId, review, [entry, ...also(review)]);
      return review;
    });
  }

  /** Returns the agent that would review for the caller. @throws GatewayError if its review would be rejected */
  async admitReviewer(call: SessionCall, wanted: string | undefined, maxCost: string | undefined): Promise<string> {
    const agentType = wanted ?? (await this.#defaultReviewer(call));
    const allowance = { rounds: 0, ...(maxCost !== undefined && { cost: toMicros(maxCost) }) };
    await this.#check(call, { agentType, permissions: await this.#defaultPermissions(call), allowance });
    return agentType;
  }

  /** Stops the review that a landing has started, if it is running. */
  async stopFor({ log: { tenantId, id } }: SessionRuntime, landingId: string): Promise<void> {
    const review = (await this.#parts.store.list(tenantId, id)).find((each) => each.landingId === landingId);
    if (review !== undefined) await this.#change({ tenantId, reviewId: review.id }, BY_GATEWAY, "review.stopped", interrupt);
  }

  /** Runs a function that begins a step. @throws GatewayError INVALID_STATE if a review of the session is running */
  exclusively<Result>({ session, membership }: SessionCall, begin: () => Promise<Result>): Promise<Result> {
    return this.#starts.run(session.record.id, async () => {
      if (!(await this.#parts.store.hasRunning(membership.tenantId, session.record.id))) return begin();
      throw new GatewayError("INVALID_STATE", "A review of this session is running. Wait for it, or stop it.");
    });
  }

  /** Returns a function that presents reviews of a session, as its log is now. */
  async presenter(session: SessionRuntime): Promise<(stored: StoredReview) => Review> {
    const { sessions, checkpoints } = this.#parts;
    const [rewound, outdated] = await Promise.all([sessions.history.rewound(session), checkpoints.outdated(session)]);
    return (stored) => {
      const review = structuredClone(stored);
      forgetRewound(review, rewound);
      const { checkpoint, seq } = review.fix === undefined || isRewound(review.fix.seq, rewound) ? review.work : review.fix;
      const view = presentReview(review, isRewound(seq, rewound) || outdated.has(checkpoint));
      return view.state === "fixing" && needsPerson(session.state) ? { ...view, needsPerson: true } : view;
    };
  }

  read(key: ReviewKey): Promise<StoredReview | null> {
    return this.#parts.store.read(key);
  }

  /** Whether a review of a session is running, or is starting. */
  isDue({ log: { tenantId, id } }: SessionRuntime): Promise<boolean> {
    return this.#starts.run(id, () => this.#parts.store.isDue(tenantId, id));
  }

  /** Lists all reviews of a session whose work was not rewound, newest first. */
  async inForce(session: SessionRuntime): Promise<StoredReview[]> {
    const { store, sessions } = this.#parts;
    const stored = await store.list(session.log.tenantId, session.record.id, undefined, Number.MAX_SAFE_INTEGER);
    // Most sessions have no reviews, and finding the rewinds reads the whole log.
    const rewound = stored.length === 0 ? [] : await sessions.history.rewound(session);
    const reviews = stored.filter(({ work }) => !isRewound(work.seq, rewound));
    for (const review of reviews) forgetRewound(review, rewound);
    return reviews;
  }

  /** Dismisses findings of the caller's session. */
  async dismiss(
    { actor, membership: { tenantId } }: SessionCall,
    findings: readonly { reviewId: string; number: number }[],
  ): Promise<void> {
    for (const [reviewId, named] of Map.groupBy(findings, (finding) => finding.reviewId)) {
      await this.#change({ tenantId, reviewId }, actor, "review.changed", (review) => {
        for (const finding of review.findings) if (named.some(({ number }) => number === finding.number)) finding.isDismissed = true;
      });
    }
  }

  /** Returns the section with the findings of a session for the description of its pull request; empty if there are none. */
  async describe({ session }: SessionCall): Promise<string> {
    const findings = (await this.inForce(session))
      .reverse()
      .flatMap((review) => presentReview(review, false).findings.filter(({ proof }) => proof === "reproduced"));
    // Of a repeated finding, the newest state counts.
    return descriptionSection([...new Map(findings.map((finding) => [`${finding.path}\n${finding.claim}`, finding])).values()]);
  }

  async #change(key: ReviewKey, actor: Actor, type: ReviewChange, edit: (review: StoredReview) => void): Promise<void> {
    const before = await this.read(key);
    if (before !== null) await this.#parts.store.change(key, edit, (after) => [changeEntry(actor, type, before, after)]);
  }

  /** Rejects a review whose fork or turn would be rejected. */
  async #check(call: SessionCall, review: Pick<StoredReview, "agentType" | "settings" | "permissions" | "allowance">): Promise<undefined> {
    const { sessions } = this.#parts;
    const { membership, session } = call;
    requirePermission(membership, "session:create");
    await sessions.forker.check(call, review);
    this.#checkSandbox(session.record, review.agentType);
    if (review.permissions === "allow") await this.#admitApprover(call);
    if (review.allowance.cost !== undefined) (await sessions.catalogues.of(membership.tenantId)).checkPrice(review.agentType, "/maxCost");
    await checkCredits(sessions, membership, session.record.id, [review]);
  }

  /** Returns whether the reviewer has a sandbox. @throws GatewayError INVALID_STATE if it needs one */
  #checkSandbox(record: SessionRecord, agentType: string): boolean {
    const { hosts, credentials } = this.#restrictionsFor(record, agentType);
    const isSandboxed = this.#parts.sessions.sandboxPolicy.isolationOf(agentType, hosts) !== undefined;
    if (!isSandboxed && credentials === "none") throw new GatewayError("INVALID_STATE", NEEDS_SANDBOX);
    return isSandboxed;
  }

  #restrictionsFor(record: SessionRecord, reviewer: string): SessionRestrictions {
    const { sandboxPolicy } = this.#parts.sessions;
    const hasSandbox = [record.agentType, reviewer].some((agentType) => sandboxPolicy.isolationOf(agentType) !== undefined);
    return restrictionsFor(record, hasSandbox);
  }

  #admitApprover({ membership: { tenantId, userId } }: SessionCall): Promise<void> {
    return this.#parts.sessions.approvers.admit({ tenantId, userId, creator: userId, action: "approve requests" });
  }

  #defaultPermissions(call: SessionCall): Promise<"allow" | "ask"> {
    return this.#admitApprover(call).then(
      () => "allow",
      () => "ask",
    );
  }

  async #defaultReviewer(call: SessionCall): Promise<string> {
    const { sessions, repositories, agents, storage, config } = this.#parts;
    const [{ tenantId }, { id, source, agentType: current }] = [call.membership, call.session.record];
    const author = (call.session.log.committedSeq > 0 && (await readFormerAuthor(await upToDateQuery(storage, id)))) || current;
    const catalogue = await sessions.catalogues.of(tenantId);
    const chosen = source && (await repositories.read(tenantId, source.repositoryId))?.autoReview?.agentType;
    if (chosen && catalogue.entries.has(chosen)) return chosen;
    const others = catalogue.list().filter(({ agentType }) => agentType !== author && catalogue.runsCommands(agentType));
    const isShared = !(await sessions.forker.isOwnWork(call));
    for (const { agentType } of others.sort((one, other) => Number(other.kind === "acp") - Number(one.kind === "acp"))) {
      // The code must not bypass the server that the user has named for their agents.
      if (agentType === ASSISTANT && config.assistantSources[0]?.ignoresBaseUrl) continue;
      if ((await agents.problem(agentType, call.membership, catalogue, isShared)) === null) return agentType;
    }
    return current;
  }

  /** @param mayFetch whether the base is fetched first */
  async #readWork(call: SessionCall, request: ReviewRequest, mayFetch: boolean, isTaken = true) {
    const { repositories, store, storage, sessions } = this.#parts;
    const { session } = call;
    const { tenantId, userId } = call.membership;
    const { id, source } = session.record;
    const { checkpoint, ...change } = request.part ?? (await this.#readBranch(call, mayFetch, isTaken));
    await session.log.whenPersisted();
    const [tests, earlier, prompts] = await Promise.all([
      readTestSettings(repositories, tenantId, source?.repositoryId),
      store.list(tenantId, id),
      request.task === undefined ? upToDateQuery(storage, id).then(readPrompts) : [request.task],
    ]);
    // The reviewer of one's own work has one's accounts, so it gets no claims that somebody else could have dictated.
    const isOwnWork = await sessions.forker.isOwnWork(call);
    const quoted = earlier.filter(({ createdBy, isDirectedByOthers }) => !isOwnWork || (createdBy === userId && !isDirectedByOthers));
    const prompt = reviewPrompt({
      ...{ ...change, tests, note: request.text },
      task: prompts.filter(isTask),
      dismissed: quoted.flatMap(({ findings }) => findings.filter(({ isDismissed }) => isDismissed)),
    });
    return { files: change.files, prompt, tests, base: change.base, work: { checkpoint, seq: session.log.committedSeq } };
  }

  async #readBranch({ session, membership }: SessionCall, mayFetch: boolean, isTaken: boolean) {
    const { diffs } = this.#parts;
    const diff = await diffs.ofBranch(membership.tenantId, session, "branch", mayFetch, isTaken);
    if (diff.failure !== undefined) throw diff.failure;
    const [changed, personal] = await Promise.all([
      changedFiles(diff.store.git, diff.from, diff.checkpoint.tree),
      diffs.personalFiles(session, diff),
    ]);
    const files = changed.filter(({ path }) => (personal.uncommitted.get(path) ?? "edited") === "edited");
    return { files, diff: await diffExcerpt(diff, files), base: diff.from, checkpoint: diff.checkpoint.id };
  }
}

let schema: string | undefined;

/** Returns the JSON Schema of a reviewer's answer, in one line. */
export async function answerSchema(): Promise<string> {
  schema ??= JSON.stringify(JSON.parse(await readFile(new URL("ReviewerAnswer.json", SCHEMAS), "utf8")));
  return schema;
}

/**
 * Returns the restrictions of a session's reviewer. That of a scheduled run needs no sandbox if the run had none. Pure.
 *
 * @param hasSandbox whether the author or the reviewer has one
 */
export function restrictionsFor(record: SessionRecord, hasSandbox: boolean): SessionRestrictions {
  const isOfOthers = record.source?.pullRequest !== undefined || (isUnattended(record) && (hasSandbox || !isScheduled(record)));
  return { ...record.restrictions, git: "read", ...(isOfOthers && { credentials: "none" }) };
}
