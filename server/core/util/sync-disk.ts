import { execFile } from "node:child_process";
import { syncTree } from "./sync-files.ts";

/** Waits until a large folder is on the disk. The program `sync` is faster, but may be missing, and waits only on Linux. */
export async function syncDisk(folder: string): Promise<void> {
  const isSynced =
    process.platform === "linux" &&
    (await new Promise<boolean>((done) => execFile("sync", ["-f", folder], (error) => done(error === null))));
  if (!isSynced) await syncTree(Buffer.from(folder));
}
