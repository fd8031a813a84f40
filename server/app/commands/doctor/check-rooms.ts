import { ConfigError } from "../../../core/config/environment.ts";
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
