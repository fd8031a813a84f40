import { readdir, readFile } from "node:fs/promises";

/** State of a process that has exited but was not reaped by its parent. */
const ZOMBIE = "Z";

/** Returns the IDs of all processes. Empty on systems without `/proc`. */
export async function processIds(): Promise<number[]> {
  const names = await readdir("/proc").catch(() => []);
  return names.filter((name) => /^\d+$/.test(name)).map(Number);
}

/** Returns the group ID of a running process, or null if it is not running. */
export async function groupOf(id: number): Promise<number | null> {
  const stat = await readFile(`/proc/${id}/stat`, "utf8").catch(() => "");
  const [state, , group] = statFields(stat);
  return state === ZOMBIE || group === undefined ? null : Number(group);
}

/** Returns the ID of the parent of a process, or null if the process does not exist. */
export async function parentOf(id: number): Promise<number | null> {
  const [, parent] = statFields(await readFile(`/proc/${id}/stat`, "utf8").catch(() => ""));
  return parent === undefined ? null : Number(parent);
}

/** Returns the IDs of the parent of a process, the parent's parent and so on. */
export async function ancestorsOf(id: number): Promise<number[]> {
  const parent = await parentOf(id);
  return parent === null || parent === 0 ? [] : [parent, ...(await ancestorsOf(parent))];
}

/** Returns the fields of `/proc/{id}/stat` after the name, which may contain any character: state, parent, group, session and so on. */
export function statFields(stat: string): string[] {
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
}

/** Whether any process of a group is running. Null on systems without `/proc`. */
export async function isGroupRunning(group: number): Promise<boolean | null> {
  const ids = await processIds();
  if (ids.length === 0) return null;
  const groups = await Promise.all(ids.map(groupOf));
  return groups.includes(group);
}
