import { closeSync, opendirSync, openSync, readdirSync, readFileSync, readlinkSync, readSync, type Stats, statSync } from "node:fs";
import { readdir, readFile, readlink } from "node:fs/promises";
import { setImmediate as nextIteration } from "node:timers/promises";
import { HAS_PROC, systemOutput, systemOutputSync } from "../../../packages/network/system-programs.ts";
import { sharedRead } from "./shared-read.ts";

/*
 * The reader of `/proc`. On systems without it, `ps` lists the processes, and all files are empty.
 *
 * Frequent measurements read synchronously: the kernel answers from memory, and the thread pool would cost several times as much. Searches
 * through all processes of the machine yield to the event loop, because their number has no bound.
 */

/** State of a process that has exited but was not reaped by its parent. */
const ZOMBIE = "Z";
/** Position in `statFields`. */
const START_TIME = 19;
/** Unit of the start times in `/proc`. */
const TICKS_PER_SECOND = 100;
/** Maximum number of descriptors that are examined in a process. */
const MAX_DESCRIPTORS = 1024;
/** Number of environments that are read at a time. Each takes a descriptor and a buffer of 64 KiB. */
const READERS = 32;
/** Number of rows that are read without yielding, in about a millisecond. */
const ROWS_AT_ONCE = 64;
const PS_COLUMNS = ["pid", "ppid", "pgid", "state", "lstart", "command"].flatMap((name) => ["-o", `${name}=`]);
/** Arguments of `ps` for all processes with their environments: on macOS, and on other systems. */
const PS_MACOS = ["-A", "-E", "-ww", ...PS_COLUMNS];
const PS_OTHERS = ["axeww", ...PS_COLUMNS];
/** Receives a file. Its size bounds each read, because a program controls the length of some files, such as its list of mounts. */
const BUFFER = Buffer.allocUnsafeSlow(1024 ** 2);

/** A row of the process table. */
export interface ProcessRow {
  readonly id: number;
  /** A letter, as `ps` shows it. */
  readonly state: string;
  readonly parent: number;
  readonly group: number;
  /** Without `/proc`, the group. */
  readonly session: number;
  /** Distinguishes the process from a later one with the same ID. */
  readonly startTime: number;
  /** The words of its command and environment, which `ps` does not separate. Only without `/proc`. */
  readonly words?: readonly string[];
}

const listByProc = sharedRead(async () => {
  const rows: ProcessRow[] = [];
  for (const ids = await processIds(); ids.length > 0; await nextIteration()) rows.push(...readRows(ids.splice(0, ROWS_AT_ONCE)));
  return rows;
});
const listByPs = sharedRead(async () => parsePs((await systemOutput("ps", PS_MACOS)) || (await systemOutput("ps", PS_OTHERS))));

/** Returns the IDs of all processes. */
export async function processIds(): Promise<number[]> {
  return HAS_PROC ? idsIn(await readdir("/proc").catch(() => [])) : (await listByPs()).map(({ id }) => id);
}

/** The processes that existed at one moment. */
export interface ProcessSnapshot {
  readonly ids: ReadonlySet<number>;
  /** Upper bound of their `startTime`. A process with one of the IDs and a later start has reused that ID. */
  readonly time: number;
}

/** Notes which processes exist. With `/proc`, it reads no file of another process, so it stays cheap on a busy machine. */
export async function processSnapshot(): Promise<ProcessSnapshot> {
  if (!HAS_PROC) {
    const rows = await listByPs();
    // The current time would not do, because `ps` may use another time zone than this process.
    return { ids: new Set(rows.map(({ id }) => id)), time: Math.max(...rows.map(({ startTime }) => startTime || 0)) };
  }
  const ids = new Set(await processIds());
  // LXC reports the uptime of the container, although start times count from that of the machine. The second clock stops during sleep.
  const byOwnStart = Number(statFields(readProc("self/stat"))[START_TIME]) / TICKS_PER_SECOND + process.uptime();
  const seconds = Math.max(Number.parseFloat(readProc("uptime")) || 0, byOwnStart);
  // The further second covers the imprecision of both clocks. IDs do not wrap around that fast.
  return { ids, time: (seconds + 1) * TICKS_PER_SECOND };
}

/** Whether an ID belongs to a process of a snapshot, and no later process has taken it. */
export async function isInSnapshot({ ids, time }: ProcessSnapshot, id: number): Promise<boolean> {
  return ids.has(id) && ((await processRow(id))?.startTime || 0) <= time;
}

/** Returns all processes. Concurrent callers share a read, because all sessions ask at once when a port opens. */
export function processTable(): Promise<readonly ProcessRow[]> {
  return HAS_PROC ? listByProc() : listByPs();
}

/** Like `processTable`, for callers that must not yield. */
export function processTableSync(): ProcessRow[] {
  if (!HAS_PROC) return parsePs(systemOutputSync("ps", PS_MACOS) || systemOutputSync("ps", PS_OTHERS));
  return readRows(idsIn(readdirSync("/proc")));
}

function readRows(ids: readonly number[]): ProcessRow[] {
  return ids.flatMap((id) => parseRow(id, readProc(`${id}/stat`)) ?? []);
}

/** Returns null if the process does not exist. */
export async function processRow(id: number): Promise<ProcessRow | null> {
  if (!HAS_PROC) return (await listByPs()).find((row) => row.id === id) ?? null;
  return parseRow(id, await readProcAsync(`${id}/stat`));
}

/** Returns the group ID of a running process, or null if it is not running. */
export async function groupOf(id: number): Promise<number | null> {
  const row = await processRow(id);
  return row === null || row.state === ZOMBIE ? null : row.group;
}

/** Whether any process of a group is running. Null if processes cannot be listed. */
export async function isGroupRunning(group: number): Promise<boolean | null> {
  const table = await processTable();
  return table.length === 0 ? null : table.some((row) => row.group === group && row.state !== ZOMBIE);
}

/** Returns the IDs of the parent of a process, the parent's parent and so on. */
export async function ancestorsOf(id: number): Promise<number[]> {
  const table = HAS_PROC ? null : await listByPs();
  const parentOf = async (child: number) => (table === null ? await processRow(child) : table.find((row) => row.id === child))?.parent ?? 0;
  const ancestors: number[] = [];
  for (let next = await parentOf(id); next !== 0 && !ancestors.includes(next); next = await parentOf(next)) ancestors.push(next);
  return ancestors;
}

/** Returns some processes with their descendants and the members of the sessions that they lead, parents first. Pure. */
export function withDescendants(table: readonly ProcessRow[], roots: readonly number[]): Set<number> {
  const found = new Set(roots);
  const children = Map.groupBy(table, ({ parent }) => parent);
  const members = Map.groupBy(table, ({ session }) => session);
  // The loop also visits the IDs that it adds. Only descendants of a process can be in its session.
  for (const id of found) for (const below of [...(children.get(id) ?? []), ...(members.get(id) ?? [])]) found.add(below.id);
  return found;
}

/** Returns the processes that started with a variable, each with that environment as `NAME=value`. Omits those of other users. */
export async function processesWith(variable: string): Promise<{ id: number; environment: readonly string[] }[]> {
  const found: { id: number; environment: readonly string[] }[] = [];
  const add = (id: number, environment: readonly string[]) => {
    if (environment.some((entry) => entry.startsWith(`${variable}=`))) found.push({ id, environment });
  };
  const ids = HAS_PROC ? await processIds() : [];
  const readRest = async () => {
    for (let id = ids.pop(); id !== undefined; id = ids.pop()) add(id, (await readProcAsync(`${id}/environ`)).split("\0"));
  };
  if (HAS_PROC) await Promise.all(Array.from({ length: READERS }, readRest));
  else for (const { id, words = [] } of await listByPs()) add(id, words);
  return found.sort((one, other) => one.id - other.id);
}

/** Returns the environment with which a process started, as `NAME=value`. It is empty after its exit, and for a process of another user. */
export function processEnvironmentSync({ id, words }: ProcessRow): readonly string[] {
  // An environment can be longer than what `readProc` returns.
  return words ?? orElse(() => readFileSync(`/proc/${id}/environ`, "utf8"), "").split("\0");
}

/** Returns the targets of a process's descriptors, such as paths and `socket:[INODE]`. */
export async function openFiles(id: number): Promise<string[]> {
  const names = await readdir(`/proc/${id}/fd`).catch(() => []);
  return Promise.all(names.map((name) => readlink(`/proc/${id}/fd/${name}`).catch(() => "")));
}

function idsIn(names: readonly string[]): number[] {
  return names.filter((name) => /^\d+$/.test(name)).map(Number);
}

function parseRow(id: number, stat: string): ProcessRow | null {
  if (stat === "") return null;
  const fields = statFields(stat);
  const [state = "", parent, group, session] = fields;
  return { id, state, parent: Number(parent), group: Number(group), session: Number(session), startTime: Number(fields[START_TIME]) };
}

/** Parses the output of `ps` with `PS_COLUMNS`, in which the time of the start has five words. Pure. */
export function parsePs(output: string): ProcessRow[] {
  return output.split("\n").flatMap((line) => {
    const [pid = "", parent, pgid, state = "", ...rest] = line.trim().split(/\s+/);
    if (!/^\d+$/.test(pid)) return [];
    const [group, startTime] = [Number(pgid), Date.parse(rest.slice(0, 5).join(" "))];
    return [{ id: Number(pid), state: state.charAt(0), parent: Number(parent), group, session: group, startTime, words: rest.slice(5) }];
  });
}

/** Returns the fields of `/proc/{id}/stat` after the name, which may contain any character: state, parent, group, session and so on. */
export function statFields(stat: string): string[] {
  return stat.slice(stat.lastIndexOf(")") + 2).split(" ");
}

/** Returns the result of a read, or the fallback if the process has exited or denies it. */
export function orElse<T>(read: () => T, fallback: T): T {
  try {
    return read();
  } catch {
    return fallback;
  }
}

/** Reads a file below `/proc` in the thread pool. Returns an empty text if it cannot be read. */
export function readProcAsync(path: string): Promise<string> {
  return readFile(`/proc/${path}`, "utf8").catch(() => "");
}

/** Returns the first MiB of a file below `/proc`; empty if it cannot be read. */
export function readProc(path: string): string {
  return orElse(() => {
    const descriptor = openSync(`/proc/${path}`, "r");
    try {
      for (let length = 0; ;) {
        const count = readSync(descriptor, BUFFER, length, BUFFER.length - length, null);
        if (count === 0) return BUFFER.toString("utf8", 0, length);
        length += count;
      }
    } finally {
      closeSync(descriptor);
    }
  }, "");
}

/** Returns the first names in a folder below `/proc`; none if it cannot be read. */
export function listProc(path: string, maxNames = Number.POSITIVE_INFINITY): string[] {
  return orElse(() => {
    const folder = opendirSync(`/proc/${path}`);
    try {
      const names: string[] = [];
      for (let entry = folder.readSync(); entry !== null && names.length < maxNames; entry = folder.readSync()) names.push(entry.name);
      return names;
    } finally {
      folder.closeSync();
    }
  }, []);
}

/** Returns the number that follows a name at the start of a line other than the first; undefined if there is no such line. */
export function numberAfter(text: string, name: string): number | undefined {
  const start = text.indexOf(`\n${name}`);
  return start === -1 ? undefined : Number.parseInt(text.slice(start + name.length + 1, start + name.length + 40), 10);
}

/** Returns the sum of fields that are given in KiB, in bytes. */
export function bytesIn(text: string, ...names: string[]): number {
  return names.reduce((sum, name) => sum + (numberAfter(text, `${name}:`) ?? 0), 0) * 1024;
}

/** Counts the TCP sockets in the network of a process that listen, or whose connection is opening or closing. NaN if that is unknown. */
export function unconnectedSockets(pid: number): number {
  const counters = ["snmp", "sockstat", "sockstat6"].map((name) => readProc(`${pid}/net/${name}`)).join("");
  const [names = [], values = []] = (counters.match(/^Tcp: .*/gm) ?? []).map((line) => line.split(" "));
  const inUse = [...counters.matchAll(/^TCP6?: inuse (\d+)/gm)].reduce((sum, [, count]) => sum + Number(count), 0);
  return inUse - Number(values[names.indexOf("CurrEstab")]);
}

/** Returns the open files of a process that no folder lists. */
export function unlinkedFiles(path: string): Stats[] {
  return listProc(`${path}/fd`, MAX_DESCRIPTORS)
    .flatMap((name) =>
      orElse(() => {
        const link = `/proc/${path}/fd/${name}`;
        const target = readlinkSync(link);
        return target.endsWith(" (deleted)") ? [statSync(link)] : [];
      }, []),
    )
    .filter(({ nlink }) => nlink === 0);
}

/** Returns the writable file systems in memory that a process sees, each with its device number and a path that leads to it. */
export function memoryMountsOf(path: string): { device: string; folder: string }[] {
  return [...readProc(`${path}/mountinfo`).matchAll(/^\d+ \d+ (\S+) \S+ (\S+) rw.* - tmpfs /gm)].map(([, device = "", target = ""]) => ({
    device,
    folder: `/proc/${path}/root${target.replace(/\\([0-7]{3})/g, (_, code: string) => String.fromCharCode(Number.parseInt(code, 8)))}`,
  }));
}
