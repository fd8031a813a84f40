import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { withTemporaryPath } from "../../core/storage/data-folder/temporary-path.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { foldersAbove } from "../../files/workspace/workspace-path.ts";
import type { Drivers } from "../../sessions/git/drivers.ts";
import { configVariables, type Git, joinRecords } from "../../sessions/git/git.ts";
import { objectOutput } from "../../sessions/git/git-cache.ts";
import { withEmptyRepository } from "../git-commands.ts";

/** A path in a commit or a tree. */
export interface StoredPath {
  readonly revision: string;
  readonly path: string;
  readonly bytes: Buffer;
}

/**
 * Returns the filters of those paths that have one, by the attributes of their revision and of the user. Reads nothing of a workspace,
 * and needs only one command if no attributes name a filter.
 *
 * @param git outside of any sandbox
 */
export async function filtersOf<Path extends StoredPath>(
  { git, layout, drivers }: { readonly git: Git; readonly layout: Layout; readonly drivers: Drivers },
  paths: readonly Path[],
): Promise<Map<Path, string>> {
  const filters = new Map<Path, string>();
  if (!(await mayHaveFilters(git, drivers, paths))) return filters;
  const objects = await git.text(["rev-parse", "--path-format=absolute", "--git-path", "objects"]);
  const read = async (empty: Git, folder: string) => {
    await writeFile(join(folder, "attributes"), drivers.globalAttributes);
    await writeWorkspaceFile(folder, "info/attributes", drivers.localAttributes);
    const own = empty.with({ GIT_OBJECT_DIRECTORY: objects, ...configVariables([["core.attributesFile", join(folder, "attributes")]]) });
    for (const [revision, group] of Map.groupBy(paths, (path) => path.revision)) {
      await own.bytes(["read-tree", revision]);
      const input = joinRecords(group.map(({ bytes }) => bytes));
      const values = await own.records(["check-attr", "--cached", "-z", "--stdin", "filter"], { input });
      for (const [index, path] of group.entries()) {
        const name = values[3 * index + 2] ?? "";
        if (!/^(unspecified|unset|set|)$/.test(name)) filters.set(path, name);
      }
    }
  };
  await withTemporaryPath(layout, (folder) => withEmptyRepository(folder, (empty) => read(empty, folder)));
  return filters;
}

async function mayHaveFilters(git: Git, drivers: Drivers, paths: readonly StoredPath[]): Promise<boolean> {
  if (paths.length === 0) return false;
  // A line of text cannot name the attributes of these.
  if (paths.some(({ path }) => /\n|\\x/.test(path))) return true;
  const names = paths.flatMap(({ revision, path }) =>
    ["", ...[...foldersAbove([path])].map((folder) => `${folder}/`)].map((folder) => `${revision}:${folder}.gitattributes`),
  );
  const revisions = paths.map(({ revision }) => revision);
  const stored = await objectOutput(git, ["cat-file", "--batch", "--buffer"], revisions, `${[...new Set(names)].join("\n")}\n`);
  return [drivers.globalAttributes, drivers.localAttributes, stored].some((text) => text.includes("filter="));
}
