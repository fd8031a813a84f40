import { numberAfter, readProc } from "../../process/process-table.ts";

/** Counters of the whole machine. No sandbox can grow by more than they do. NaN if the kernel lacks them. */
export interface MachineCounters {
  /** Processes and threads that were started since the boot. */
  readonly started: number;
  /** Bytes of memory that were allocated since the boot. */
  readonly allocated: number;
  /** Bytes that are now in shared memory and in files in memory. */
  readonly shared: number;
}

let pageSize: number | undefined;

export function readMachineCounters(): MachineCounters {
  pageSize ??= 2 ** Math.round(Math.log2(process.memoryUsage.rss() / Number(readProc("self/statm").split(" ")[1])));
  const memory = readProc("vmstat");
  const zones = [...memory.matchAll(/^pgalloc_\w+ (\d+)/gm)];
  return {
    started: numberAfter(readProc("stat"), "processes") || Number.NaN,
    allocated: (zones.reduce((sum, [, pages]) => sum + Number(pages), 0) || Number.NaN) * pageSize,
    shared: (numberAfter(memory, "nr_shmem ") ?? Number.NaN) * pageSize,
  };
}
