import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { assert, onTestFinished, vi } from "vitest";
import type { NewRepository } from "../../../../generated/gateway/types.ts";
import { eventually } from "../../../../scripts/test/eventually.ts";
import { SandboxPolicy } from "../../../agents/sandbox/policy/sandbox-policy.ts";
import { testCatalogues } from "../../../agents/testing/test-catalogues.ts";
import { createLogger } from "../../../core/observability/logger.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { folderStore } from "../../../core/storage/file-store/file-store.ts";
import { LaunchSettings } from "../../../sessions/agent/launch-settings.ts";
import { Checkpoints } from "../../../sessions/git/checkpoints.ts";
import { GitSandboxes } from "../../../sessions/git/git-sandboxes.ts";
import { commitFiles, git, registerRepository, shellAgents } from "../../../test/fixtures/git-repository.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { SessionClones } from "../../clones/session-clones.ts";
import { startClones } from "../../clones/testing/test-clones.ts";
import { WorkspaceFiller } from "../../clones/workspace-filler.ts";
import type { StoredCheckpoint, TestRunRequest } from "../test-run.ts";
import { TestRunner } from "../test-runner.ts";

/** Starts a gateway with a session on a folder, and a runner that uses its parts. */
export async function startRuns(repository: Omit<NewRepository, "kind">, env: Record<string, string> = {}) {
  // A gateway does not expose its parts, but a clone calls each of them.
  const spies = {
    launchSettings: vi.spyOn(LaunchSettings.prototype, "add"),
    policy: vi.spyOn(SandboxPolicy.prototype, "isolationOf"),
    sandboxes: vi.spyOn(GitSandboxes.prototype, "use"),
    checkpoints: vi.spyOn(Checkpoints.prototype, "take"),
    filler: vi.spyOn(WorkspaceFiller.prototype, "fill"),
    clones: vi.spyOn(SessionClones.prototype, "begin"),
  };
  const part = <Part>(name: keyof typeof spies) => spies[name].mock.contexts[0] as Part;
  // A data folder makes the gateway private. A shared one has called some parts before the test.
  const { gateway, open, shell } = await startClones(env, await temporaryFolder());
  const { id: repositoryId } = await registerRepository(gateway, { kind: "folder", ...repository });
  const { id, workspace } = await open({ source: { repositoryId } });
  const [tenantId, session] = await eventually(() => spies.checkpoints.mock.lastCall ?? assert.fail("The clone has no checkpoint."));
  const checkpoints = part<Checkpoints>("checkpoints");
  const layout = new Layout(gateway.dataDir);
  const runner = new TestRunner(
    { storage: { layout, files: folderStore(layout) }, config: { devMode: true }, logger: createLogger("warn") },
    {
      git: { sandboxes: part("sandboxes") },
      launchSettings: part("launchSettings"),
      catalogues: testCatalogues(shellAgents()),
      sandboxPolicy: part("policy"),
    },
    { filler: part("filler"), repositories: part("clones") },
  );
  for (const spy of Object.values(spies)) spy.mockRestore();
  onTestFinished(() => runner.close());
  const folders = () => readdir(join(gateway.dataDir, "sessions"));
  const sessionFolders = await folders();
  const take = async () => ({ sessionId: id, checkpoint: (await checkpoints.take(tenantId, session))?.id ?? "" });
  const defaults = { tenantId, group: "one", session: session.record, testPaths: null, setupCommand: null, timeLimitMs: 120_000 };
  return {
    runner,
    /** Runs a command as the first turn of a further session. */
    inNewSession: async (command: string) => shell((await open({ source: { repositoryId } })).id, command),
    record: session.record,
    base: await take(),
    /** Returns a checkpoint of the base with some changes. */
    async attempt(files: Record<string, string>, ...removed: string[]): Promise<StoredCheckpoint> {
      await git(workspace, "reset", "--hard", "origin/main");
      if (removed.length > 0) await git(workspace, "rm", ...removed);
      await commitFiles(workspace, files);
      return take();
    },
    run: (code: StoredCheckpoint, tests: StoredCheckpoint, given: Partial<TestRunRequest> & { command: string }) =>
      runner.run({ ...defaults, signal: new AbortController().signal, code, tests, ...given }),
    scratchFolders: async () => (await folders()).filter((name) => !sessionFolders.includes(name)),
  };
}
