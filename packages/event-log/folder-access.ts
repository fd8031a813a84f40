const { accessSync, constants, statSync } = process.getBuiltinModule("node:fs");
const { dirname, join, resolve } = process.getBuiltinModule("node:path");

/** Entries of a data folder that a run as root leaves behind, and without which no gateway starts. */
const ENTRIES = ["gateway.lock", "platform.db", "tenants", "identity"];

/**
 * Explains why this process cannot write to a folder, or cannot create it. Returns null if it can. SQLite reports all of these cases as
 * "unable to open database file", without a path.
 */
export function writeProblemOf(path: string): string | null {
  const folder = resolve(path);
  const existing = closestExisting(folder);
  const outcome = `The folder ${folder} cannot be ${existing === folder ? "written" : "created"}`;
  for (const each of [existing, ...ENTRIES.map((name) => join(folder, name))]) {
    try {
      const isFolder = statSync(each).isDirectory();
      if (each === existing && !isFolder) return `${outcome}: ${each} is a file.`;
      accessSync(each, constants.W_OK | (isFolder ? constants.X_OK : 0));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === "EROFS") return `${outcome}: ${each} is on a read-only file system.`;
      if (code !== "ENOENT") return `${outcome}: the user with the ID ${process.getuid?.()} has no permission for ${each}.`;
    }
  }
  return null;
}

/** Returns a path if it exists, or else the closest one above it that this process can see. */
export function closestExisting(path: string): string {
  try {
    accessSync(path);
    return path;
  } catch {
    return dirname(path) === path ? path : closestExisting(dirname(path));
  }
}
