import type { NewRepository } from "../../../generated/gateway/types.ts";
import type { RepositorySettings } from "./origins/repository-store.ts";

/** Settings for preparing and testing the clones of a repository. */
type CloneSettings = Omit<RepositorySettings, "name" | "location" | "credential">;

/** Returns the settings of a request or an archive as they are stored. Pure. */
export function storedCloneSettings(given: Partial<CloneSettings>): CloneSettings {
  const { setupCommand = null, copyFiles = null, testCommand = null, testPaths, testTimeLimitMs = null } = given;
  return { setupCommand, copyFiles, testCommand, testPaths: testPaths?.length ? testPaths : null, testTimeLimitMs };
}

/** Returns stored settings as responses and archives contain them. Pure. */
export function presentCloneSettings(stored: CloneSettings): Pick<NewRepository, keyof CloneSettings> {
  const { setupCommand, copyFiles, testCommand, testPaths, testTimeLimitMs } = stored;
  return {
    ...(setupCommand !== null && { setupCommand }),
    ...(copyFiles !== null && { copyFiles: [...copyFiles] }),
    ...(testCommand !== null && { testCommand }),
    ...(testPaths !== null && { testPaths: [...testPaths] }),
    ...(testTimeLimitMs !== null && { testTimeLimitMs }),
  };
}
