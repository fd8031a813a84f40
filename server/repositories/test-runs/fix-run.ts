import { LIMITS } from "../../../generated/gateway/limits.ts";
import { shellWord } from "../../../packages/strings/shell-words.ts";
import { generatedPaths } from "../../sessions/changes/generated-files.ts";
import { changedPaths, SUBMODULE } from "../../sessions/changes/tree-diff.ts";
import type { CheckpointStore } from "../../sessions/git/checkpoint-store.ts";
import { GitError } from "../../sessions/git/git.ts";
import { pointersAmong } from "../../sessions/git/lfs-content.ts";
import { overlay } from "../git-commands.ts";
import { SetupOutput } from "../setup/setup-output.ts";
import type { RunWorkspace } from "./run-workspace.ts";
import type { TestRunRequest, TestRunResult } from "./test-run.ts";

/** Maximum size of the compressed files that a fix command writes. They are sent to the owner of the session in one message. */
const MAX_PACK_BYTES = 16 * 1024 * 1024;

/**
 * Runs the set-up and the fix command in a new workspace, and collects the files that the fix command has written.
 *
 * @param input the tree of the workspace
 * @throws GitError
 */
export async function runFix(
  workspace: RunWorkspace,
  store: CheckpointStore,
  input: string,
  { setupCommand, signal }: TestRunRequest,
  runCommand: () => Promise<TestRunResult>,
): Promise<TestRunResult> {
  // A checkout can differ from its tree, for example in line endings.
  const initial = await workspace.readTree(signal);
  /** The files that the set-up has created or adapted, except for lock files and generated files that it has updated. */
  const ofSetup = new Set<string>();
  const asSetup = (command: string) =>
    ({ name: "set-up", command, timeLimitMs: LIMITS.setupTimeout, output: new SetupOutput(), signal }) as const;
  const setUp = async (before: string) => {
    if (!setupCommand) return true;
    const { exitCode } = await workspace.setUpOnce(asSetup(setupCommand));
    const changes = await changedPaths(store.git, before, await workspace.readTree(signal));
    const generated = await generatedPaths(
      store.git,
      input,
      changes.flatMap((change) => (change.before === null ? [] : change.path)),
    );
    for (const { path } of changes) if (!generated.has(path)) ofSetup.add(path);
    return exitCode === 0;
  };
  const isSetUp = await setUp(initial);
  let result = await runCommand();
  // A set-up rejects an outdated lock file, so the command has lacked the project's programs. These may write the file in another way.
  if (!isSetUp) {
    const updated = await workspace.readTree(signal);
    const edited = (await changedPaths(store.git, initial, updated)).flatMap(({ path, before }) => (before === null ? [] : path));
    if ((await setUp(updated)) || result.status === "passed") {
      const paths = [...(await generatedPaths(store.git, input, edited))].map(shellWord).join(" ");
      if (paths !== "") await workspace.run(asSetup(`git --literal-pathspecs restore --source=${input} -- ${paths}`));
      result = await runCommand();
    }
  }
  if (result.status !== "passed") return result;

  const changes = (await changedPaths(store.git, initial, await workspace.readTree(signal))).filter(({ path }) => !ofSetup.has(path));
  const files = changes.flatMap(({ after }) => after ?? []);
  if (
    files.some(({ mode }) => mode === SUBMODULE) ||
    (
      await pointersAmong(
        store.git,
        files.map(({ id }) => id),
      )
    ).size > 0
  )
    throw new GitError("The fix command has changed a submodule or a file of Git LFS, which the gateway does not commit.");
  const tree = await overlay(store, input, changes);
  const pack = await store.git.bytes(["pack-objects", "--revs", "--stdout", "--quiet"], { input: `${tree}\n^${input}\n`, signal });
  if (pack.length > MAX_PACK_BYTES) throw new GitError(`The files of the fix command exceed the maximum of ${MAX_PACK_BYTES} bytes.`);
  return { ...result, written: { tree, pack: pack.toString("base64") } };
}
