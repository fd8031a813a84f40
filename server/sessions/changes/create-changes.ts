import type { ModuleContext } from "../../core/modules/module.ts";
import type { SessionGit } from "../session-git.ts";
import { type BaseRemotes, BranchBases } from "./branch-bases.ts";
import { ChangeTracker } from "./change-tracker.ts";
import { ChangesOperations, type FilteredDiff } from "./changes-operations.ts";
import { CheckpointHistory } from "./checkpoint-history.ts";
import { Diffs } from "./diffs.ts";

/** Creates the endpoints for reviews, and lets `Session.changes` follow the checkpoints until `stop` is called. */
export function createChanges(
  { storage, logger }: Pick<ModuleContext, "storage" | "logger">,
  git: SessionGit,
  remotes: BaseRemotes,
  filteredDiff: FilteredDiff,
) {
  const { checkpoints } = git;
  const history = new CheckpointHistory(storage);
  const bases = new BranchBases({ layout: storage.layout, remotes, history, logger });
  const tracker = new ChangeTracker({ git, bases, logger });
  checkpoints.onTaken((tenantId, session, checkpoint) => tracker.follow(tenantId, session, checkpoint));
  const diffs = new Diffs({ checkpoints, history, bases, remotes });
  const operations = new ChangesOperations({ checkpoints, diffs, history, tracker, remotes, filteredDiff });
  return { operations, diffs, stop: () => tracker.stop() };
}
