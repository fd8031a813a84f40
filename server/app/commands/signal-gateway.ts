import { isFolderLocked } from "../../core/storage/data-folder/folder-lock.ts";
import { CommandFailure, expectWritable } from "./command-failure.ts";

/**
 * Sends a signal to the gateway of a data folder, and returns the ID of its process.
 *
 * @param record see `readProcess`
 * @param signal 0 only checks that one can be sent
 * @throws CommandFailure if none runs, or it cannot be reached
 */
export function signalGateway(dataDir: string, record: string | null, signal: NodeJS.Signals | 0): number {
  expectWritable(dataDir);
  const pid = Number.parseInt(record ?? "", 10);
  if (!(pid > 0) || !isFolderLocked(dataDir)) {
    throw new CommandFailure("No gateway runs on this data folder. Name its folder with --data-dir, or start it with: diminuendo start");
  }
  try {
    process.kill(pid, signal);
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code === "EPERM" ? "It belongs to another user." : "It has just ended.";
    throw new CommandFailure(`The gateway with the process ID ${pid} cannot be reached. ${reason}`);
  }
  return pid;
}
