/* Applies the rule "explained by the two sides" to the files of a repair. Runs nothing of the repair. */
import { yieldIfBusy } from "../../../core/util/time-slice.ts";
import type { MergePlace } from "../../../sessions/changes/merge-repository.ts";
import { changedFiles, changedPaths, type TreeChange, type TreeFile } from "../../../sessions/changes/tree-diff.ts";
import { type IndexEntry, type MergedTree, mergeTree, overlayTree, withIndex } from "../../../sessions/changes/trees.ts";
import { EMPTY_TREE } from "../../../sessions/git/checkpoint.ts";
import { decodePath, type Git } from "../../../sessions/git/git.ts";
import { objectHeaders, readObjects } from "../../../sessions/git/read-objects.ts";
import { mergeBase, resolveRevisions } from "../../../sessions/git/store-queries.ts";
import { MAX_TEXT_BYTES } from "../../test-runs/checkpoint-diff.ts";
import type { Unread } from "../stored-landing.ts";
import { explainedText, hasConflict, MARKER_SIZE } from "./explained-text.ts";
import { changedWords, type Rename, renamedDeclarations, renamesInFile } from "./renames.ts";
import { newPredecessor, renumbered } from "./renumbering.ts";

/** Maximum size of the files that are read at once. Files beyond it explain nothing. */
const MAX_TOTAL_BYTES = 32 * 1024 * 1024;

/** The changes of one side since the common ancestor. */
interface Side {
  readonly changes: readonly TreeChange[];
  readonly renames: readonly Rename[];
}

/**
 * Returns the part of a tree that the merge of two commits does not explain; undefined if there is none.
 *
 * @param ours the commit of the work before its repair
 * @throws GitError
 */
export async function unexplained(place: MergePlace, ours: string, theirs: string, repaired: string): Promise<Unread | undefined> {
  const { git } = place;
  const merged = await mergeTree(withPlainMarkers(place), ours, theirs);
  const changes = await changedPaths(git, merged.tree, repaired);
  if (changes.length === 0 && merged.conflicts.length === 0) return undefined;
  const ancestor = (await mergeBase(git, ours, theirs)) ?? EMPTY_TREE;
  const [work, base] = [await sideOf(git, ancestor, ours), await sideOf(git, ancestor, theirs)];
  const moves = renumbered(changes, work.changes, base.changes);
  const numbers = moves.flatMap(([old, moved]) => changedNames(old.path, moved.path));
  const oldPaths = new Map(moves.map(([old, moved]) => [moved.path, old.path]));

  const entries: IndexEntry[] = moves.flatMap(([old, { bytes }]) => [old, { bytes, after: old.before }]);
  const stages = Map.groupBy(merged.stages, ({ bytes }) => decodePath(bytes));
  const open = new Set(merged.conflicts).difference(movedWithFolder(merged, [work, base]));
  const moved = moves.map(([{ before }, change]) => ({ ...change, before }));
  const edited = [...changes, ...moved].filter(({ before, after }) => isRegular(before) && isRegular(after));
  const sidesOf = (path: string) => [`${ours}:${oldPaths.get(path) ?? path}`, `${theirs}:${path}`];
  const names = edited.flatMap(({ path, before, after }) => [`${before?.id}`, `${after?.id}`, ...sidesOf(path)]);
  const texts = await readBytes(git, names);
  for (const { path, bytes, before, after } of edited) {
    await yieldIfBusy();
    const [mergedText, repairedText] = [texts.get(`${before?.id}`), texts.get(`${after?.id}`)];
    if (before === null || after === null || mergedText === undefined || repairedText === undefined) continue;
    if (open.has(path) && !(hasConflict(mergedText) && agreeOnFile(stages.get(path) ?? []))) continue;
    const [own = "", other = ""] = sidesOf(path).map((name) => texts.get(name));
    const predecessor = oldPaths.has(path) ? newPredecessor(path, own, base.changes) : [];
    const sides = [
      { renames: work.renames, own, other },
      { renames: [...base.renames, ...numbers, ...predecessor], own: other, other: own },
    ];
    const text = explainedText(mergedText, repairedText, renamesInFile(sides, repairedText));
    if (text === mergedText) continue;
    const id = text === repairedText ? after.id : await git.text(["hash-object", "-w", "--stdin"], { input: Buffer.from(text, "latin1") });
    entries.push({ bytes, after: { mode: before.mode, id } });
    open.delete(path);
  }
  const changed = new Set(changes.map(({ path }) => path));
  for (const path of open.difference(changed)) entries.push(...(await overruled(git, repaired, stages.get(path) ?? [])));

  const from = await withIndex(place.path, (index) => overlayTree(git, index, merged.tree, entries));
  const paths = new Set([...(await changedPaths(git, from, repaired)).map(({ path }) => path), ...open]);
  return paths.size === 0 ? undefined : { from, to: repaired, paths: [...paths] };
}

/** Returns a place whose merges have the markers that `explainedText` reads. */
function withPlainMarkers(place: MergePlace): MergePlace {
  const mergeRules = async () => {
    const rules = await place.mergeRules();
    const attributes = { ...rules.attributes, local: `${rules.attributes.local}\n* conflict-marker-size=${MARKER_SIZE}\n` };
    return { ...rules, attributes, settings: [...rules.settings, ["merge.conflictStyle", "diff3"] as const] };
  };
  return { git: place.git, path: place.path, mergeRules };
}

async function sideOf(git: Git, ancestor: string, commit: string): Promise<Side> {
  const changes = await changedPaths(git, ancestor, commit);
  const byPath = new Map(changes.map((change) => [change.path, change]));
  const files = (await changedFiles(git, ancestor, commit)).filter(({ change }) => change === "modified" || change === "renamed");
  const versions = files.map(({ path, oldPath = path }) => [`${byPath.get(oldPath)?.before?.id}`, `${byPath.get(path)?.after?.id}`]);
  const texts = await readBytes(git, versions.flat());
  const renames = files.flatMap(({ path, oldPath = path }) => changedNames(oldPath, path));
  for (const [before = "", after = ""] of versions) {
    await yieldIfBusy();
    for (const rename of renamedDeclarations(texts.get(before) ?? "", texts.get(after) ?? "")) renames.push(rename);
  }
  return { changes, renames };
}

/** Returns the words of a path that have changed. A number is a value in code, even if a file has it as its name. */
function changedNames(oldPath: string, path: string): Rename[] {
  return changedWords(oldPath, path).flatMap(([from, to]) => (/\D/.test(from) ? { from, to, of: "path" } : []));
}

/** Returns the conflicts that exist only because git has moved a new file of one side into a folder that the other side has renamed. */
function movedWithFolder({ stages }: MergedTree, sides: readonly Side[]): Set<string> {
  const changes = sides.flatMap((side) => side.changes);
  const known = new Set(changes.map(({ path }) => path));
  const paths = Map.groupBy(stages, ({ bytes }) => decodePath(bytes));
  // Git gives a file that collides with a folder or symlink the name of its commit as a suffix.
  const isMoved = (path: string, { length }: MergedTree["stages"]) => length === 1 && !known.has(path) && !/~[0-9a-f]{40}/.test(path);
  return new Set([...paths].flatMap(([path, ofPath]) => (isMoved(path, ofPath) ? path : [])));
}

/** Whether both sides have the file, and git could merge their modes. */
function agreeOnFile(stages: MergedTree["stages"]): boolean {
  const [ancestor, ours, theirs] = ["1", "2", "3"].map((wanted) => stages.find(({ stage }) => stage === wanted)?.after ?? null);
  return isRegular(ours) && isRegular(theirs) && (ancestor !== null || ours?.mode === theirs?.mode);
}

/** Returns the side that has lost a conflict without markers, such as a deletion against an edit, so that a diff shows the decision. */
async function overruled(git: Git, repaired: string, stages: MergedTree["stages"]): Promise<IndexEntry[]> {
  const [ours, theirs] = ["2", "3"].map((wanted) => stages.find(({ stage }) => stage === wanted)?.after ?? null);
  const bytes = stages[0]?.bytes;
  if (bytes === undefined) return [];
  const [kept] = await objectHeaders(git, [`${repaired}:${decodePath(bytes)}`]);
  return [{ bytes, after: (kept?.id === ours?.id ? theirs : ours) ?? null }];
}

function isRegular(file: TreeFile | null | undefined): boolean {
  return file?.mode.startsWith("100") === true;
}

/** Returns text files with one character for each byte, so that no decoding hides a change. Leaves out binary and large ones. */
async function readBytes(git: Git, names: readonly string[]): Promise<Map<string, string>> {
  const valid = [...new Set(names)].filter((name) => !name.includes("\n"));
  const ids = await resolveRevisions(git, valid);
  let total = 0;
  const wanted = (await objectHeaders(git, [...new Set(ids.filter((id) => id !== null))])).filter(({ type, size }) => {
    if (type !== "blob" || size > MAX_TEXT_BYTES) return false;
    total += size;
    return total <= MAX_TOTAL_BYTES;
  });
  const contents = await readObjects(
    git,
    wanted.map(({ id }) => id),
  );
  return new Map(
    valid.flatMap((name, index) => {
      const bytes = contents.get(ids[index] ?? "");
      return bytes === undefined || bytes.includes(0) ? [] : [[name, bytes.toString("latin1")]];
    }),
  );
}
