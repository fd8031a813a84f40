import type { RewindSessionReceived } from "../../../generated/gateway/handlers.ts";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { RewindPreview, SessionRewound } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { ResponseFor } from "../../core/storage/stored-response.ts";
import { PrivatePaths } from "../../files/workspace/versions/private-paths.ts";
import type { Checkpoints } from "../git/checkpoints.ts";
import { GitError } from "../git/git.ts";
import { globalIgnoreRules } from "../git/global-ignore-rules.ts";
import { sessionBase } from "../git/session-base.ts";
import { type Query, upToDateQuery } from "../history/history.ts";
import type { CopyRemover } from "../homes/copy-remover.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionCall } from "../session-call.ts";
import { workspaceOf } from "../session-record.ts";
import type { SessionServices } from "../session-services.ts";
import { CheckpointScope } from "./checkpoint-scope.ts";
import { protectIgnoredFiles, withIgnoredFolders } from "./ignored-plan.ts";
import { persisted } from "./persisted.ts";
import { planRepository, type RepositoryPlan } from "./repository-plan.ts";
import { RepositoryRewinder } from "./repository-rewinder.ts";
import { affectedCommits, affectedFiles, changesRepository, leftFiles, privateFiles, type WorkspacePlan } from "./rewind-effects.ts";
import { CLOCK_LAG_MS, planRewind } from "./rewind-plan.ts";
import {
  countUnversionedChanges,
  deliveredCommits,
  formerPermissions,
  startOfTurn,
  type TurnStart,
  turnsFrom,
  wasLastTurnInterrupted,
} from "./rewind-queries.ts";

export interface RewindServiceOptions extends Pick<SessionServices, "storage" | "logger"> {
  /** A rejection prevents the rewind. */
  readonly pullRequests: { beforeRewind(tenantId: string, session: SessionRuntime, plan: RepositoryPlan): Promise<void> };
  readonly checkpoints: Pick<Checkpoints, "storeOf" | "take" | "restore">;
  readonly copies: Pick<CopyRemover, "after">;
}

/** Rewinds turns: the conversation, the versions of files, and then the repository. */
export class RewindService {
  readonly repositories: RepositoryRewinder;
  readonly #options: RewindServiceOptions;

  constructor(options: RewindServiceOptions) {
    this.#options = options;
    this.repositories = new RepositoryRewinder(options);
  }

  /** @throws GatewayError SESSION_ARCHIVED, TURN_IN_PROGRESS, NOT_FOUND, CONFLICT */
  async preview(turnId: string, call: SessionCall): Promise<RewindPreview> {
    const { session, membership } = call;
    const { record } = session;
    await session.scope.admit(call);
    session.assertBetweenTurns();
    const { query, start } = await this.#startOf(turnId, session);
    const base = sessionBase(this.#options.storage.layout, membership.tenantId, record);
    const pushed = base && { mirror: base.mirror, branch: record.source?.branch };
    try {
      const plan = await this.#plan(call, query, start);
      const commits = await affectedCommits(plan.repository, await deliveredCommits(query), pushed);
      const { earlierTerminalTurns = 0 } = start;
      return { ...(await affectedFiles(plan)), ...commits, ...(earlierTerminalTurns > 0 && { earlierTerminalTurns }) };
    } catch (error) {
      throw conflictIfGit(error);
    }
  }

  /**
   * @param responseFor returns the response to store with the change, by the ID of the turn; null if the request has no key
   * @throws GatewayError SESSION_ARCHIVED, TURN_IN_PROGRESS, NOT_FOUND, CONFLICT
   */
  async rewind({ turnId, confirm }: RewindSessionReceived, call: SessionCall, responseFor: ResponseFor<string>): Promise<void> {
    const { session } = call;
    await session.scope.admit(call);
    // Check it first, so that the agent is not shut down in vain.
    if (!session.isBusy) await this.#startOf(turnId, session);
    await persisted(session, (onRecorded) =>
      session.betweenTurns(true, async () => {
        const { query, start } = await this.#startOf(turnId, session);
        const isInPlace = session.record.inPlaceFolder !== null;
        // A rewind that needs a confirmation must not close the terminals.
        if (isInPlace && session.hadProcesses) await permittedInPlace(await this.#plan(call, query, start), confirm);
        await session.endProcesses();
        const whole = await this.#plan(call, query, start);
        const plan = isInPlace ? await permittedInPlace(whole, confirm) : whole;
        await this.#apply(call, query, start, plan, () => {
          session.log.storeResponseToChange(responseFor(turnId));
          return onRecorded();
        });
      }),
    ).catch((error: unknown) => {
      throw conflictIfGit(error);
    });
  }

  async #plan({ session, membership: { tenantId } }: SessionCall, query: Query, start: TurnStart): Promise<WorkspacePlan> {
    const { storage, checkpoints } = this.#options;
    const { layout } = storage;
    const repository = await planRepository({ layout, checkpoints, tenantId, session }, query, start);
    const files = await planRewind(layout, session.record, query, start);
    const restored = new Set(files.targets.map(({ path }) => path));
    if (await wasLastTurnInterrupted(query, start.seq - 1)) {
      for (const path of await session.workspace.unrecordedFiles(repository?.present ?? null))
        if (!restored.has(path)) files.left.add(path);
    }
    const workspace = workspaceOf(layout, session.record);
    const scope =
      typeof repository?.target === "object"
        ? await CheckpointScope.read(
            repository.store.git,
            workspace,
            repository.target,
            repository.present,
            await globalIgnoreRules(session.record),
          )
        : null;
    await scope?.keepOlderFiles(start.ts - CLOCK_LAG_MS, restored);
    const ignored = { layout, sessionId: session.record.id, workspace, scope, turns: await turnsFrom(query, start.seq) };
    const all = await withIgnoredFolders(files, ignored);
    all.targets.push(...(await protectIgnoredFiles(all, ignored)));
    const isInPlace = session.record.inPlaceFolder !== null;
    return { workspace, isInPlace, files: all, repository, scope, unversioned: await countUnversionedChanges(query) };
  }

  /** @param onAppended waits until the events are committed */
  async #apply(call: SessionCall, query: Query, start: TurnStart, plan: WorkspacePlan, onAppended: () => Promise<void>): Promise<void> {
    const { session } = call;
    const { tenantId, userId } = call.membership;
    if (plan.repository !== null) await this.#options.pullRequests.beforeRewind(tenantId, session, plan.repository);
    const { paths, unnamed } = await leftFiles(plan);
    const last = await PrivatePaths.read(this.#options.storage.layout, session.record.id);
    const permissions = await privateFiles(plan, await formerPermissions(query, start.seq - 1), last.all);
    const target = plan.repository?.target;
    const checkpoint = typeof target === "object" ? { checkpoint: target.id } : {};
    const rewound = { type: "session_rewound", fromTurnId: start.turnId, afterSeq: start.seq - 1, userId, ...checkpoint } as const;
    const afterSeq = session.log.lastSeq;
    const restoreFiles = () =>
      session.workspace.restoreFiles(
        plan.files.targets,
        { afterSeq, forgetsAgent: true, permissions },
        (files, left) => {
          session.append([
            { ...rewound, ...leftFields([...paths, ...left], unnamed) },
            ...files.map((file) => ({ type: "file_restored" as const, ...file, userId })),
          ]);
          return onAppended();
        },
        this.#options.logger.child({ tenantId, sessionId: session.record.id }),
      );
    const rewind = () => this.#options.copies.after(call, "rewound", restoreFiles);
    if (target === undefined) return rewind();
    const branch = typeof target === "object" && target.branch !== null ? { branch: target.branch } : {};
    const step = { afterSeq, ...checkpoint, ...branch, kept: [...(plan.scope?.kept ?? [])], permissions, removes: target === "remove" };
    const failure = await this.repositories.after(tenantId, session, step, rewind);
    if (failure !== null) throw new GatewayError("CONFLICT", failure);
  }

  /** @throws GatewayError NOT_FOUND if the conversation has no such turn */
  async #startOf(turnId: string, { record: { id: sessionId }, log }: SessionRuntime): Promise<{ query: Query; start: TurnStart }> {
    const query = await upToDateQuery(this.#options.storage, sessionId);
    const start = log.committedSeq === 0 ? null : await startOfTurn(query, turnId);
    if (start === null) throw new GatewayError("NOT_FOUND", "The conversation has no such turn.", { sessionId });
    return { query, start };
  }
}

/**
 * Returns what a rewind may do in a user's own folder. Without a confirmation, it only gives files their earlier versions.
 *
 * @throws GatewayError CONFLICT if that is not enough; GitError if the present state could not be stored
 */
async function permittedInPlace(plan: WorkspacePlan, isConfirmed: boolean): Promise<WorkspacePlan> {
  const { repository } = plan;
  if (repository?.failure && repository.target !== "keep") throw repository.failure;
  if (isConfirmed) return plan;
  const withoutGit = { ...plan, scope: null, repository: repository && { ...repository, target: "keep" as const } };
  const deletes = async (one: WorkspacePlan) => (await affectedFiles(one)).deleted.count > 0;
  if (!changesRepository(repository) && !(await deletes(plan)) && !(await deletes(withoutGit))) return withoutGit;
  throw new GatewayError(
    "CONFLICT",
    'The rewind would delete files of your project, or change its commits, branch or index. Check its preview, and send "confirm": true.',
  );
}

function conflictIfGit(error: unknown): unknown {
  return error instanceof GitError ? new GatewayError("CONFLICT", `The repository cannot be rewound. ${error.message}`) : error;
}

/**
 * Returns the fields of `session_rewound` for the files that a rewind has left alone.
 *
 * @param unnamed number of further files
 */
function leftFields(paths: readonly string[], unnamed: number): Pick<SessionRewound, "filesLeft" | "pathsLeft"> {
  const named = [...new Set(paths)].sort();
  if (named.length + unnamed === 0) return {};
  return { filesLeft: named.length + unnamed, ...(named.length === 0 ? {} : { pathsLeft: named.slice(0, LIMITS.rewindPaths) }) };
}

export class RewindsOperations implements rest.SessionRewindsOperations<SessionCall> {
  readonly #rewinds: RewindService;

  constructor(rewinds: RewindService) {
    this.#rewinds = rewinds;
  }

  async preview({ turnId }: rest.SessionRewindsPreviewInput, call: SessionCall) {
    return { status: 200 as const, body: await this.#rewinds.preview(turnId, call) };
  }
}
