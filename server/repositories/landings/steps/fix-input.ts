/* Finds the conflicts that need no agent. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generatedPaths } from "../../../sessions/changes/generated-files.ts";
import { changedPaths, type TreeFile } from "../../../sessions/changes/tree-diff.ts";
import type { IndexEntry, MergedTree } from "../../../sessions/changes/trees.ts";
import type { CheckpointStore } from "../../../sessions/git/checkpoint-store.ts";
import { decodePath, type Git } from "../../../sessions/git/git.ts";
import { readTexts } from "../../test-runs/checkpoint-diff.ts";
import { isManifest, mergeJson, mergeLines } from "../manifest-merge.ts";
import type { Candidate } from "../stored-landing.ts";

/** The versions of a file that the work and the base have both changed. */
export interface Conflict {
  readonly path: string;
  readonly bytes: Buffer;
  readonly ancestor: TreeFile | null;
  readonly ours: TreeFile;
  readonly theirs: TreeFile;
}

export interface Resolutions {
  /** The merged manifests, and the base's versions of the generated files. */
  readonly entries: readonly IndexEntry[];
  /** These lose the change of the work, unless the fix command writes it again. */
  readonly generated: readonly Conflict[];
}

/** Larger manifests go to the agent, so that merging them does not block the gateway. In characters. */
const MAX_MANIFEST_LENGTH = 200_000;
/** Characters that formatters add and remove. */
const LAYOUT = /[\s,;'"()]/g;

/**
 * Resolves some conflicts of a merge of the work with the base. Returns null unless each is in a generated file or between dependencies.
 *
 * @param baseTree its attributes declare files as generated, so that a repair cannot
 */
export async function resolveConflicts(
  { git }: CheckpointStore,
  { stages }: MergedTree,
  paths: readonly string[],
  baseTree: string,
): Promise<Resolutions | null> {
  const declared = await generatedPaths(git, baseTree, paths);
  const byPath = Map.groupBy(stages, ({ bytes }) => decodePath(bytes));
  const [entries, generated]: [IndexEntry[], Conflict[]] = [[], []];
  for (const path of paths) {
    const [ancestor, ours, theirs] = ["1", "2", "3"].map((wanted) => byPath.get(path)?.find(({ stage }) => stage === wanted));
    if (!ours?.after?.mode.startsWith("100") || theirs?.after?.mode !== ours.after.mode) return null;
    const conflict = { path, bytes: ours.bytes, ancestor: ancestor?.after ?? null, ours: ours.after, theirs: theirs.after };
    const merged = isManifest(path) ? await mergeManifest(git, conflict) : null;
    // `go mod tidy` writes the requirements of a module from its imports.
    if (merged === null && !declared.has(path) && !/(?:^|\/)go\.mod$/.test(path)) return null;
    if (merged === null) generated.push(conflict);
    entries.push({ bytes: conflict.bytes, after: merged ?? conflict.theirs });
  }
  return { entries, generated };
}

async function mergeManifest(git: Git, { ancestor, ours, theirs }: Conflict): Promise<TreeFile | null> {
  if (ancestor === null) return null;
  const read = async ({ id }: TreeFile) => (await git.bytes(["cat-file", "blob", id])).toString();
  const texts = await Promise.all([read(ours), read(ancestor), read(theirs)]);
  // Writing a text that is not UTF-8 would damage it.
  if (texts.some((text) => text.length > MAX_MANIFEST_LENGTH || /[\0\ufffd]/.test(text))) return null;
  const input = mergeJson(...texts) ?? mergeLines(await withMarkers(git, texts));
  return input ? { mode: ours.mode, id: await git.text(["hash-object", "-w", "--no-filters", "--stdin"], { input }) } : null;
}

async function withMarkers(git: Git, texts: readonly string[]): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-merge-"));
  try {
    const files = texts.map((_text, index) => join(folder, String(index)));
    await Promise.all(files.map((file, index) => writeFile(file, texts[index] ?? "")));
    return (await git.run(["merge-file", "--stdout", "--diff3", ...files])).output.toString();
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Whether the conflicts or the new code of a candidate look like the work of a package manager, a generator or a formatter. */
export async function isFixable({ git }: CheckpointStore, { baseTree, unread }: Candidate, conflicts: readonly string[]): Promise<boolean> {
  const paths = unread?.paths ?? conflicts;
  const declared = await generatedPaths(git, baseTree, paths);
  const others = paths.filter((path) => !declared.has(path) && (unread !== undefined || !isManifest(path)));
  if (unread === undefined || others.length === 0) return others.length === 0;
  const changes = new Map((await changedPaths(git, unread.from, unread.to)).map((change) => [change.path, change]));
  const pairs = others.map((path) => [changes.get(path)?.before?.id, changes.get(path)?.after?.id]);
  const texts = await readTexts(git, new Set(pairs.flat().filter((id) => id !== undefined)));
  return pairs.every((ids) => {
    const [before, after] = ids.map((id) => texts.get(id ?? "")?.replace(LAYOUT, ""));
    return before !== undefined && before === after;
  });
}
