import { closeSync, existsSync, fsyncSync, openSync, rmSync } from "node:fs";
import { join } from "node:path";

/** Some files of a node's data folder, by their roles. */
export abstract class DataFolder<Role extends string> {
  readonly path: string;
  protected abstract readonly files: Readonly<Record<Role, string>>;

  constructor(path: string) {
    this.path = path;
  }

  of(file: Role): string {
    return join(this.path, this.files[file]);
  }

  has(file: Role): boolean {
    return existsSync(this.of(file));
  }

  remove(...files: readonly Role[]): void {
    for (const file of files) rmSync(this.of(file), { force: true });
  }

  /** Makes the creation, renaming and deletion of files durable. */
  sync(): void {
    sync(this.path);
  }
}

/** Syncs a file or a folder. */
export function sync(path: string): void {
  const descriptor = openSync(path, "r");
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Returns the cause of a failed write with the remedy, to follow "because"; null for other errors than those of the disk.
 *
 * @param detail shown for a folder that is not writable
 */
export function diskProblem(code: string, detail = code): string | null {
  const restart = "then start the node again.";
  if (/^(SQLITE_FULL|ENOSPC|EDQUOT)$/.test(code)) return `the disk is full (${code}). Make room, ${restart}`;
  if (/^(SQLITE_IOERR.*|EIO|EFBIG)$/.test(code)) return `of an error of the disk or file system (${code}). Check them, ${restart}`;
  const isDenied = /^(SQLITE_READONLY|SQLITE_CANTOPEN|EROFS|EACCES|EPERM)$/.test(code);
  return isDenied ? `its folder is not writable (${detail}). Check its permissions, ${restart}` : null;
}
