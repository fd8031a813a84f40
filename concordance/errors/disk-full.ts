/** Error codes of a full disk, an exhausted quota or a limit on file sizes. SQLite reports the third one when it opens a file on a full disk. */
const DISK_FULL_CODES = ["SQLITE_FULL", "ENOSPC", "SQLITE_IOERR_SHMSIZE", "EDQUOT", "EFBIG"];

/** Whether a file could not be written because there was no space. */
export function isDiskFull(error: Error): boolean {
  return DISK_FULL_CODES.includes((error as { code?: string }).code ?? "");
}
