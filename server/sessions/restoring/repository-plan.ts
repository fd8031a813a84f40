import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { presentFile } from "../../files/workspace/versions/present-files.ts";
import { statWorkspaceEntry } from "../../files/workspace/workspace.ts";
import type { Checkpoint, TakenCheckpoint } from "../git/checkpoint.ts";
import type { CheckpointStore } from "../git/checkpoint-store.ts";
import type { Checkpoints } from "../git/checkpoints.ts";
import { GitError, returnGitError } from "../git/git.ts";
import type { Query } from "../history/history.ts";
import type { SessionRuntime } from "../runtime/session-runtime.ts";
import type { SessionRecord } from "../session-record.ts";
import { workspaceOf } from "../session-record.ts";
import { CLOCK_LAG_MS } from "./rewind-plan.ts";
import { type CheckpointMark, checkpointMarksAfter, type TurnStart } from "./rewind-queries.ts";

/**
 * Effect of a rewind on the repository of a workspace.
 * - a checkpoint: restores it.
 * - `remove`: deletes `.git`, which a rewound turn has created.
 * - `keep`: nothing, because its earlier state is unknown.
 */
export type RepositoryTarget = Checkpoint | "remove" | "keep";

/** The part of a rewind that concerns git. */
export interface RepositoryPlan {
  readonly store: CheckpointStore;
  readonly target: RepositoryTarget;
  /** State of the workspace now; null if its repository is missing or damaged. */
  readonly present: TakenCheckpoint | null;
  /** Reason why `present` could not be taken; null if it was, or if there is no repository. */
  readonly failure: GitError | null;
}

export interface RepositoryPlanOptions {
  readonly layout: Layout;
  readonly checkpoints: Pick<Checkpoints, "storeOf" | "take">;
  readonly tenantId: string;
  readonly session: SessionRuntime;
}

/** Takes a checkpoint, so that a rewind loses nothing, and finds the one to restore. Returns null if the turns had no repository. */
export async function planRepository(options: RepositoryPlanOptions, query: Query, start: TurnStart): Promise<RepositoryPlan | null> {
  const { layout, checkpoints, tenantId, session } = options;
  const marks = await checkpointMarksAfter(query, start.seq);
  const first = marks.find(({ kind }) => kind !== "change");
  if (first === undefined) return null;
  // A rewind must also repair a repository that git cannot read.
  const taken = await checkpoints.take(tenantId, session).catch(returnGitError);
  const [present, failure] = taken instanceof GitError ? [null, taken] : [taken, null];
  const store = await checkpoints.storeOf(tenantId, session.record);
  const id = checkpointBefore(marks, start.turnId);
  const before = id === null ? null : await store.read(id);
  const isNew = first.kind === "after_turn" && present !== null && (await isCreatedSince(layout, session.record, start));
  return { store, present, failure, target: before === null ? (isNew ? "remove" : "keep") : withGivenName(before, session.record) };
}

/** Returns a checkpoint with the name that the session's branch was given since, if that branch was checked out. Pure. */
export function withGivenName(checkpoint: Checkpoint, { source }: Pick<SessionRecord, "source">): Checkpoint {
  if (!source?.isRenamed) return checkpoint;
  return [null, source.ref, source.head].includes(checkpoint.branch) ? checkpoint : { ...checkpoint, branch: source.branch };
}

/** Returns the checkpoint before a turn. If it has none because its agent never ran, that of the next turn has the same state. */
function checkpointBefore(marks: readonly CheckpointMark[], turnId: string): string | null {
  const mark = marks.find((one) => one.kind === "before_turn" && one.turnId === turnId) ?? marks[0];
  return mark?.kind === "before_turn" ? mark.checkpoint : null;
}

/** Whether `.git` may be the work of a turn. A turn that began before the gateway took checkpoints lacks the first one, too. */
async function isCreatedSince(layout: Layout, record: SessionRecord, start: TurnStart): Promise<boolean> {
  if (record.source !== null) return false;
  const facts = await statWorkspaceEntry(workspaceOf(layout, record), ".git");
  if (!facts?.isDirectory()) return false;
  const { createdAt } = presentFile(facts);
  return createdAt === null ? record.inPlaceFolder === null : createdAt >= start.ts - CLOCK_LAG_MS;
}
