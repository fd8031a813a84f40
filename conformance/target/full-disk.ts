import { execFile } from "node:child_process";
import { readdir, readFile } from "node:fs/promises";
import { promisify } from "node:util";
import { MissingPrerequisite, type ServerProcess } from "./target.ts";

const run = promisify(execFile);

/**
 * Limits the size of the files that a server can write, which looks like a full disk to it. Uses Linux's `prlimit`, for all processes
 * of its group: the command may be a launcher that runs the server as a child.
 *
 * @throws MissingPrerequisite if `prlimit` is not available
 */
export async function limitFileSize({ pid }: ServerProcess, bytes: number | "unlimited"): Promise<void> {
  try {
    const limit = (member: string) => run("prlimit", ["--pid", member, `--fsize=${bytes}:`]);
    await limit(String(pid));
    for (const member of await othersInGroup(pid)) {
      await limit(member).catch(async (error: unknown) => {
        if ((await othersInGroup(pid)).includes(member)) throw error;
      });
    }
  } catch (error) {
    throw new MissingPrerequisite(`Simulating a full disk requires prlimit: ${error instanceof Error ? error.message : String(error)}`);
  }
}

/** Returns the IDs of the processes in the group that a process leads, without its own. */
async function othersInGroup(leader: number): Promise<string[]> {
  const pids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name) && Number(name) !== leader);
  // A process may have ended meanwhile.
  const stats = await Promise.all(pids.map((pid) => readFile(`/proc/${pid}/stat`, "utf8").catch(() => "")));
  const groups = stats.map((stat) => stat.slice(stat.lastIndexOf(")")).split(" ")[3]);
  return pids.filter((_, index) => groups[index] === String(leader));
}
