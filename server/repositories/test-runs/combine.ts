import { join } from "node:path";
import { deflateSync } from "node:zlib";
import { yieldIfBusy } from "../../core/util/time-slice.ts";
import { writeWorkspaceFile } from "../../files/workspace/workspace.ts";
import { changedPaths, type TreeChange, type TreeFile } from "../../sessions/changes/tree-diff.ts";
import { type IndexEntry, overlayTree } from "../../sessions/changes/trees.ts";
import { absentPaths, type Checkpoint, encodeCheckpoint, encodeCommit } from "../../sessions/git/checkpoint.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import type { Git } from "../../sessions/git/git.ts";
import { abbreviatedPaths } from "../git-commands.ts";
import { readTexts } from "./checkpoint-diff.ts";
import { isRunnerFile, mayAffectRunner, settingsMerge } from "./runner-settings.ts";
import type { TestRunRequest } from "./test-run.ts";
import { testPathMatcher } from "./verdicts/test-paths.ts";

export interface Combination {
  readonly checkpoint: Checkpoint;
  /** Stores the commits of the checkpoint. Only a new checkout needs more than its tree. */
  readonly storeCommits: () => Promise<void>;
  /** Sentences about what can affect the result. */
  readonly notes: readonly string[];
}

/** Stores the code of one checkpoint with the test files and the runner's settings of another. Do not call it twice at a time. */
export async function combine(
  { git, path: folder }: CheckpointStore,
  code: Checkpoint,
  tests: Checkpoint,
  { testPaths, command, added }: Pick<TestRunRequest, "testPaths" | "command" | "added">,
): Promise<Combination> {
  const isTest = testPathMatcher(testPaths ?? undefined);
  const [files, settings, doubtful]: [TreeChange[], TreeChange[], string[]] = [[], [], []];
  for (const change of await changedPaths(git, code.tree, tests.tree)) {
    await yieldIfBusy();
    if (isTest(change.path)) files.push(change);
    else if (isRunnerFile(change.path, command)) settings.push(change);
    else if (mayAffectRunner(change.path, command)) doubtful.push(change.path);
    else {
      const after = await mergedFile(git, change, command);
      if (after !== null) settings.push({ ...change, after });
    }
  }
  const entries: IndexEntry[] = [...files, ...settings];
  if (added) entries.push({ bytes: Buffer.from(added.path), after: { mode: added.mode, id: await writeBlob(git, added.source) } });
  const tree = entries.length === 0 ? code.tree : await overlayTree(git, join(folder, "combined"), code.tree, entries);
  // Git LFS writes the files of HEAD.
  const head = encodeCommit(tree, code.head === null ? [] : [code.head], "Test run");
  const { checkpoint, objects } = encodeCheckpoint({ tree, index: tree, head: head.id, branch: code.branch, skipped: [], intended: [] });
  const storeCommits = async () => {
    for (const { id, bytes } of [head, ...objects])
      await writeWorkspaceFile(folder, `objects/${id.slice(0, 2)}/${id.slice(2)}`, deflateSync(bytes));
  };
  const skipped = new Set([...code.skipped.map(({ path }) => path), ...absentPaths(tests.skipped).filter(isTest)]);
  const notes = [
    ...noteOn(
      "The code has other settings for the test runner. Those of the tests were used",
      settings.map(({ path }) => path),
    ),
    ...noteOn("The code has its own version of files that can change which tests run", doubtful),
    ...noteOn("The run lacks changes that checkpoints do not store", [...skipped]),
  ];
  return { checkpoint, storeCommits, notes };
}

/** Returns the code's file with the runner's settings of the tests; null if that changes nothing. */
async function mergedFile(git: Git, { path, before, after }: TreeChange, command: string): Promise<TreeFile | null> {
  const merge = settingsMerge(path);
  if (merge === undefined || before === null) return null;
  const texts = await readTexts(git, new Set([before.id, (after ?? before).id]));
  const [code, tests] = [texts.get(before.id), after === null ? "" : texts.get(after.id)];
  if (code === undefined || tests === undefined) return null;
  const merged = merge(code, tests, command);
  return merged === code ? null : { mode: before.mode, id: await writeBlob(git, merged) };
}

function writeBlob(git: Git, input: string | Buffer): Promise<string> {
  return git.text(["-c", "core.fsync=none", "hash-object", "-w", "--stdin"], { input });
}

function noteOn(sentence: string, paths: string[]): string[] {
  return paths.length === 0 ? [] : [`${sentence}: ${abbreviatedPaths(paths)}.`];
}
