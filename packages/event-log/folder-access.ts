const { accessSync, chmodSync, constants, lstatSync, mkdirSync, readdirSync, statSync } = process.getBuiltinModule("node:fs");
const { dirname, join, resolve } = process.getBuiltinModule("node:path");

/** Entries of a data folder that a run as root leaves behind, and without which no gateway starts. */
const ENTRIES = ["gateway.lock", "platform.db", "tenants", "identity"];
/** Bits of a mode. */
const [OTHERS, STICKY, SHARED_WITH_GROUP] = [0o7, 0o1000, 0o2000];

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

/**
 * Creates a data folder that only this user can enter, or closes one that all users can. A folder that is open only to its group stays so,
 * because an operator has chosen that. A folder that others use too, such as `/tmp`, is never changed.
 *
 * @returns false if the folder stays open to all users
 */
export function makePrivateFolder(folder: string): boolean {
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  const { mode, uid } = statSync(folder);
  if ((mode & OTHERS) === 0) return true;
  if (uid !== process.geteuid?.() || (mode & STICKY) !== 0) return false;
  try {
    if (readdirSync(folder).some((name) => name !== "lost+found" && lstatSync(join(folder, name)).uid !== uid)) return false;
    chmodSync(folder, mode & SHARED_WITH_GROUP ? mode & ~OTHERS : 0o700);
  } catch {
    // Some file systems have no modes.
  }
  return (statSync(folder).mode & OTHERS) === 0;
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
