import type { Layout } from "../../../core/storage/layout.ts";
import type { Tally } from "../tally.ts";
import type { ArchiveLimits } from "./archive-format.ts";

/** Context of the code that runs in the thread of an export or import. */
export interface ThreadContext {
  readonly layout: Layout;
  readonly limits: ArchiveLimits;
  readonly tally: Tally;
  /** @throws Error if the job was aborted, or the disk is almost full */
  readonly checkAborted: () => void;
}
