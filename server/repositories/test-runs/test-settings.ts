import type { RepositoryStore } from "../remotes/repository-store.ts";

/** The test settings of a repository. A comparison or review stores them, so that a later change does not affect its runs. */
export interface TestSettings {
  readonly command: string | null;
  readonly paths: readonly string[] | null;
  readonly timeLimitMs: number | null;
  readonly setupCommand: string | null;
}

export async function readTestSettings(
  repositories: Pick<RepositoryStore, "read">,
  tenantId: string,
  repositoryId: string | undefined,
): Promise<TestSettings> {
  const repository = repositoryId === undefined ? null : await repositories.read(tenantId, repositoryId);
  const { testCommand = null, testPaths = null, testTimeLimitMs = null, setupCommand = null } = repository ?? {};
  return { command: testCommand, paths: testPaths, timeLimitMs: testTimeLimitMs, setupCommand };
}
