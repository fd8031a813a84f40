import { HAS_PROC } from "../../../packages/network/system-programs.ts";
import { readSocketTable, type SocketTable } from "../../../packages/network/tcp-sockets.ts";
import { sharedRead } from "./shared-read.ts";

/** Time in ms for which the output of `lsof` is reused. A page of a preview can make hundreds of requests. */
const LSOF_MS = 500;

const machineSockets = sharedRead(readSocketTable);
let latest = { table: "", time: Number.NEGATIVE_INFINITY };

/** Returns the sockets of this machine. Concurrent callers share a read. */
export async function recentSockets(): Promise<SocketTable> {
  if (HAS_PROC) return machineSockets();
  if (performance.now() - latest.time > LSOF_MS) latest = { table: await machineSockets(), time: performance.now() };
  return latest.table;
}
