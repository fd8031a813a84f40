import type { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { Tally } from "../tally.ts";
import type { IdQuestion, UsedId } from "../used-session-ids.ts";
import type { ArchiveLimits } from "./archive-format.ts";

/** Context of the code that runs in the thread of an export or import. */
export interface ThreadContext {
  readonly layout: Layout;
  readonly limits: ArchiveLimits;
  readonly tally: Tally;
  /** Calls `usedSessionIds` in the main thread, which has the registries. Calls must not overlap. */
  readonly usedIds: (question: IdQuestion) => Promise<UsedId[]>;
  /** @throws Error if the job was aborted, or the disk is almost full */
  readonly checkAborted: () => void;
}
