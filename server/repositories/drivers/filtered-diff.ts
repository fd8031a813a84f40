import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import type { FilteredDiff } from "../../sessions/changes/changes-operations.ts";
import { fileDiff } from "../../sessions/changes/file-diff.ts";
import type { TreeFile } from "../../sessions/changes/tree-diff.ts";
import { runsFilter } from "../../sessions/git/drivers.ts";
import type { GitSandboxes } from "../../sessions/git/git-sandboxes.ts";
import { withEmptyRepository } from "../git-commands.ts";
import { filtersOf } from "./file-filters.ts";
import { FilterRun } from "./filter-run.ts";
import type { SessionDrivers } from "./session-drivers.ts";

export interface FilteredDiffOptions {
  readonly layout: Layout;
  readonly sandboxes: Pick<GitSandboxes, "use">;
  readonly drivers: Pick<SessionDrivers, "of">;
}

/** Returns the function that compares files as their filter writes them. No store gets the decrypted content. */
export function filteredDiff({ layout, sandboxes, ...services }: FilteredDiffOptions): FilteredDiff {
  return async (tenantId, record, git, sides, ignoreWhitespace) => {
    const drivers = await services.drivers.of(tenantId, record);
    if (!runsFilter(drivers)) return null;
    const filters = await filtersOf({ git, layout, drivers }, sides);
    if (![...filters.values()].some((name) => runsFilter(drivers, name))) return null;
    const signal = AbortSignal.timeout(LIMITS.checkpointTimeout);
    return withTemporaryPath(layout, (folder) =>
      withEmptyRepository(folder, async (empty) => {
        const files: (TreeFile | null)[] = [];
        await sandboxes.use(tenantId, record, {}, async (place) => {
          for (const side of sides) {
            const [{ file, path }, name] = [side, filters.get(side)];
            const stored = file && (await git.bytes(["cat-file", "blob", file.id], { signal }));
            const written = stored && name !== undefined ? await (await FilterRun.open(place, name, signal)).smudge(path, stored) : null;
            files.push(file && stored && { ...file, id: await empty.text(["hash-object", "-w", "--stdin"], { input: written ?? stored }) });
          }
        });
        return fileDiff(empty, files[0] ?? null, files[1] ?? null, ignoreWhitespace);
      }),
    );
  };
}
