import type { Uploads } from "../../files/uploads/uploads.ts";
import type { JobParts } from "../jobs/job-parts.ts";
import type { ComparisonFiles } from "./comparison-files.ts";
import type { ComparisonStore } from "./comparison-store.ts";

/** Services that the endpoints and jobs of comparisons share. */
export interface ComparisonParts extends JobParts {
  readonly store: ComparisonStore;
  readonly uploads: Uploads;
  /** Loads the code that reads and tests files. */
  readonly files: () => Promise<ComparisonFiles>;
}
