import { readdirSync, readFileSync } from "node:fs";

/** Numbers of the starts that make tests expensive. */
export interface Starts {
  /** Gateways, in the test's process or in their own, and nodes of Concordance that start from `serve.js`. */
  gateways: number;
  /** Agent hosts of the gateways in the test's process. */
  hosts: number;
  /** Other Node.js processes, such as the CLI and agents. */
  processes: number;
}

/** The cost of a test file. */
export interface Usage extends Starts {
  /** CPU time in seconds, with that of child processes. */
  cpu: number;
}

export const KINDS_OF_START = ["gateways", "hosts", "processes"] as const;

/** The unit of times in `/proc`, which is fixed. */
const TICKS_PER_SECOND = 100;

/** The starts in this process so far. */
export const starts: Starts = { gateways: 0, hosts: 0, processes: 0 };

/** Returns the kind of start that a command line is, or null for a program that is not Node.js. */
export function kindOfStart(args: readonly string[]): keyof Starts | null {
  const line = args.join(" ");
  if (/host-entry\.js/.test(line)) return "hosts";
  if (/serve(-with-parent)?\.js|server\/main\.ts/.test(line)) return "gateways";
  return /(^|[ /])node( |$)/.test(line) ? "processes" : null;
}

/** Returns the CPU time in seconds of this process and its descendants, running or ended. Without `/proc`, of this process alone. */
export function cpuSeconds(): number {
  const { user, system } = process.cpuUsage();
  return ticksOf(String(process.pid)) / TICKS_PER_SECOND || (user + system) / 1e6;
}

function ticksOf(pid: string): number {
  try {
    // The times of the process and of its ended children are the fields 14 to 17. The name before them may contain spaces.
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return [...fields.slice(11, 15).map(Number), ...childrenOf(pid).map(ticksOf)].reduce((sum, ticks) => sum + ticks);
  } catch {
    // The process has ended, and counts for its parent.
    return 0;
  }
}

function childrenOf(pid: string): string[] {
  return readdirSync(`/proc/${pid}/task`).flatMap((thread) => {
    try {
      return readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").split(" ").filter(Boolean);
    } catch {
      return [];
    }
  });
}
