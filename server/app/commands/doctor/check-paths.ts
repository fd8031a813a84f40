import { opendir } from "node:fs/promises";
import { ConfigError } from "../../../core/config/environment.ts";
import type { RepositoryRoot } from "../../../core/config/repository-roots.ts";
import type { Finding } from "../../../core/observability/finding.ts";

/** Checks the file with predefined rooms, if there is one. */
export async function checkRooms(file: string | null): Promise<Finding[]> {
  if (file === null) return [];
  const { readRoomsFile } = await import("../../../features/rooms/rooms-file.ts");
  try {
    const ids = Object.keys(await readRoomsFile(file));
    return [{ check: "environment", status: "ok", message: `ROOMS_FILE is valid. Rooms: ${ids.join(", ") || "none"}.` }];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return error.problems.map((message) => ({ check: "environment", status: "failed", message }));
  }
}

/** Checks that the folders of `REPOSITORY_ROOTS` can be read. The gateway starts without them, because they may be mounted later. */
export function checkRepositoryRoots(roots: readonly RepositoryRoot[]): Promise<Finding[]> {
  const check = async (path: string): Promise<Finding> => {
    try {
      await (await opendir(path)).close();
      return { check: "environment", status: "ok", message: `The repository root ${path} can be read.` };
    } catch (error) {
      const message = `The repository root ${path} cannot be read (${(error as NodeJS.ErrnoException).code}).`;
      return { check: "environment", status: "warning", message, remedy: "Create or mount the folder, or correct REPOSITORY_ROOTS." };
    }
  };
  return Promise.all([...new Set(roots.map(({ path }) => path))].map(check));
}
