import { LIMITS } from "../../../generated/gateway/limits.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { safeMessage } from "../../core/security/error-message.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { readInside } from "../../files/workspace/workspace-path.ts";
import { type Drivers, runsFilter } from "../../sessions/git/drivers.ts";
import type { GitPlace, GitSandboxes } from "../../sessions/git/git-sandboxes.ts";
import { pointersById } from "../../sessions/git/lfs-content.ts";
import { existingMirror } from "../../sessions/git/session-base.ts";
import { resolvePaths } from "../../sessions/git/store-queries.ts";
import { filtersOf } from "../drivers/file-filters.ts";
import { blobId, FilterRun } from "../drivers/filter-run.ts";
import { missingFilter, type SessionDrivers } from "../drivers/session-drivers.ts";
import { abbreviatedPaths, mirroredBase } from "../git-commands.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import type { OutgoingFile, OutgoingWork } from "./outgoing-work.ts";

export interface FilterServices {
  readonly layout: Layout;
  readonly sandboxes: Pick<GitSandboxes, "use">;
  readonly drivers: Pick<SessionDrivers, "of">;
  readonly store: Pick<RepositoryStore, "read">;
}

/** The files of the work that have one filter. */
interface FilteredFiles extends OutgoingWork {
  readonly name: string;
  /** The newest commit of the base; null if there is none. */
  readonly base: string | null;
  /** Files that have the filter only in the base. */
  readonly exempted: ReadonlySet<OutgoingFile>;
}

const EMPTY = blobId(Buffer.alloc(0));
const REWRITE = "Ask the agent to add them again with the filter, and to rewrite each commit that has them.";

/**
 * Rejects files that have a filter, but are not its output. The rules of the base count too, so that work cannot exempt its own files.
 *
 * @throws GatewayError INVALID_STATE; GitError
 */
export async function expectFiltered(services: FilterServices, work: OutgoingWork): Promise<void> {
  const { tenantId, session, git } = work;
  const { source } = session.record;
  const files = work.files.filter(({ mode }) => mode.startsWith("100"));
  if (files.length === 0) return;
  const [drivers, base] = await Promise.all([services.drivers.of(tenantId, session.record), baseOf(services.layout, work)]);
  const inBase = new Map(base === null ? [] : files.map((file) => [file, { ...file, revision: base }]));
  const filters = await filtersOf({ git, layout: services.layout, drivers }, [...files, ...inBase.values()]);
  if (filters.size === 0) return;
  const exempted = new Set<OutgoingFile>();
  const groups = Map.groupBy(files, (file) => {
    const [own, former] = [filters.get(file), filters.get(inBase.get(file) ?? file)];
    // A file may leave Git LFS, which hides nothing.
    if (former === undefined || former === "lfs" || former === own) return own;
    if (!runsFilter(drivers, former) && missingFilter(drivers, former, []) === null) return own;
    exempted.add(file);
    return former;
  });
  const unneeded = (source && (await services.store.read(tenantId, source.repositoryId))?.unneededFilters) ?? [];
  for (const [name, group] of groups) {
    if (name === undefined) continue;
    const filtered = { ...work, files: group, name, base, exempted };
    const missing = missingFilter(drivers, name, unneeded);
    if (name === "lfs") await expectPointers(filtered, drivers.hasLfs ? REWRITE : missing);
    else if (runsFilter(drivers, name))
      await services.sandboxes.use(tenantId, session.record, {}, (place) => expectOutput(place, drivers, filtered));
    else if (missing !== null) throw rejection(`The git filter ${name} cannot run for`, group, missing);
  }
}

async function baseOf(layout: Layout, { tenantId, session: { record } }: OutgoingWork): Promise<string | null> {
  const mirror = await existingMirror(layout, tenantId, record);
  if (mirror === null || record.source === null) return null;
  return mirroredBase(mirror, record.source.remote, record.source.ref);
}

/** @param advice null if the files need not be pointers */
async function expectPointers({ git, files, signal }: FilteredFiles, advice: string | null): Promise<void> {
  if (advice === null) return;
  const pointers = await pointersById(
    git,
    files.map(({ id }) => id),
    signal,
  );
  const raw = files.filter(({ id }) => id !== EMPTY && !pointers.has(id));
  if (raw.length > 0) throw rejection("Git LFS has not stored these files under its rules:", raw, advice);
}

async function expectOutput(place: GitPlace, drivers: Drivers, filtered: FilteredFiles): Promise<void> {
  const { name, files, exempted, signal } = filtered;
  const scripts = await changedScripts(place, drivers, filtered);
  if (scripts.length > 0) {
    throw rejection(
      `The session has changed ${abbreviatedPaths(scripts)}, which the git filter ${name} runs for`,
      files,
      "Deliver that change first.",
    );
  }
  const run = await FilterRun.open(place, name, signal);
  const unfiltered: OutgoingFile[] = [];
  for (const file of files) {
    const isOutput = await isOutputOf(run, place, filtered, file);
    if (isOutput === null) throw rejection(`The git filter ${name} cannot run for`, [file], run.failure);
    if (!isOutput) unfiltered.push(file);
  }
  if (unfiltered.length === 0) return;
  const advice = unfiltered.some((file) => exempted.has(file))
    ? "The work lacks the rule that its base has. Update it, or change the rule there first."
    : REWRITE;
  throw rejection(`The git filter ${name} was not applied to`, unfiltered, advice);
}

/** Whether a filter has produced a stored file; null if the filter fails. */
async function isOutputOf(
  run: FilterRun,
  place: GitPlace,
  { git, signal }: OutgoingWork,
  { path, id }: OutgoingFile,
): Promise<boolean | null> {
  const working = await readWorkingFile(place, path);
  const cleaned = working && (await run.clean(path, working));
  if (cleaned === id) return true;
  if (working !== null && blobId(working) === id) return cleaned === null ? null : false;
  // An earlier version is the output of the filter if a checkout and a commit give it again.
  const stored = await git.bytes(["cat-file", "blob", id], { signal });
  const plain = (await run.smudge(path, stored)) ?? stored;
  const again = await run.clean(path, plain);
  if (again === null) return null;
  // A filter that encrypts with a random salt never does that, but can decrypt only its own output.
  return again === id || (!plain.equals(stored) && again !== (await run.clean(path, plain)));
}

/** Returns the files of the base that the commands of a filter name, and that are different in the workspace. */
async function changedScripts(place: GitPlace, { settings }: Drivers, { git, name, base }: FilteredFiles): Promise<string[]> {
  if (base === null) return [];
  const words = settings.flatMap(({ key, value }) => (key.startsWith(`filter.${name}.`) ? value.split(/[\s"'=;|&()<>]+/) : []));
  const paths = [...new Set(words.map((word) => word.replace(/^\.?\//, "")))].filter((word) => /^\.?\w[\w/-]*(\.\w+)*$/.test(word));
  const ids = await resolvePaths(git, base, paths);
  const changed: string[] = [];
  for (const [index, path] of paths.entries()) {
    const content = ids[index] ? await readWorkingFile(place, path) : null;
    if (content !== null && blobId(content) !== ids[index]) changed.push(path);
  }
  return changed;
}

function readWorkingFile({ workspace }: GitPlace, path: string): Promise<Buffer | null> {
  return readInside(workspace, path, LIMITS.checkpointFileBytes).catch(() => null);
}

function rejection(summary: string, files: readonly OutgoingFile[], advice: string): GatewayError {
  const paths = abbreviatedPaths([...new Set(files.map(({ path }) => path))]);
  return new GatewayError("INVALID_STATE", safeMessage(`${summary} ${paths}. ${advice}`));
}
