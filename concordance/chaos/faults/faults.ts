import type { ChaosNode } from "../cluster/chaos-node.ts";
import { fallBehind, rejoin, transfer, writeLargeValues } from "./cluster-faults.ts";
import type { FaultContext } from "./context.ts";
import { cutOneWay, cutPair, isolate, slowDown } from "./network-faults.ts";
import { fillDisk, kill, slowDisk, stop, terminate } from "./node-faults.ts";
import { loseFolder, mistypeAddress, moveAll, putOldFolderBack, restartRemoved } from "./operator-faults.ts";

interface Fault {
  readonly help: string;
  /** Resolves when the fault has ended. Returns false if it could not be applied. */
  readonly run: (context: FaultContext) => Promise<boolean>;
}

const any = ({ random, cluster }: FaultContext) => random.pick(cluster.nodes);

/** All faults by name. */
export const FAULTS = {
  kill: { help: "kill a node with SIGKILL and restart it", run: (context) => kill(context, [any(context)]) },
  kill_leader: { help: "kill and restart the leader", run: async (context) => kill(context, [await context.leader()]) },
  kill_all: { help: "kill and restart all nodes at once", run: (context) => kill(context, context.cluster.nodes) },
  stop: { help: "suspend a node with SIGSTOP, then SIGCONT", run: (context) => stop(context, [any(context)]) },
  stop_leader: { help: "suspend the leader", run: async (context) => stop(context, [await context.leader()]) },
  stop_all: { help: "suspend all nodes at once", run: (context) => stop(context, context.cluster.nodes) },
  terminate: { help: "shut down a node with SIGTERM and restart it", run: (context) => terminate(context, any(context)) },
  isolate: { help: "isolate a node from all others", run: (context) => isolate(context, any(context)) },
  isolate_leader: { help: "isolate the leader", run: async (context) => isolate(context, await context.leader()) },
  cut: { help: "disconnect two nodes from each other", run: cutPair },
  one_way: { help: "lose the messages from or to a node", run: cutOneWay },
  delay: { help: "delay all messages between two nodes", run: slowDown },
  full_disk: { help: "fill the disk of a node", run: (context) => fillDisk(context, any(context)) },
  clock: { help: "set the clock of the leader by an hour", run: async (context) => setClock(context, await context.leader()) },
  slow_disk: { help: "delay each write to the disk of the leader", run: async (context) => slowDisk(context, await context.leader()) },
  transfer: { help: "transfer leadership", run: transfer },
  rejoin: { help: "remove a node and let it rejoin", run: (context) => rejoin(context, any(context)) },
  fall_behind: { help: "keep a node down until it needs a snapshot", run: (context) => fallBehind(context, any(context)) },
  old_folder: { help: "put an older copy of a data folder back", run: (context) => putOldFolderBack(context, any(context)) },
  lost_folder: { help: "delete a data folder", run: (context) => loseFolder(context, any(context)) },
  wrong_address: { help: "give members wrong addresses", run: (context) => mistypeAddress(context, any(context)) },
  moved: { help: "restart all nodes at new addresses", run: moveAll },
  removed_node: { help: "restart a node that was removed", run: (context) => restartRemoved(context, any(context)) },
  large_values: { help: "write large values", run: writeLargeValues },
} as const satisfies Record<string, Fault>;

export type FaultName = keyof typeof FAULTS;

export const FAULT_NAMES = Object.keys(FAULTS) as FaultName[];
const HOUR_MS = 3_600_000;

/** Sets the clock of a node by an hour, for a while or until the next such fault. Entries must expire as if nothing had happened. */
async function setClock(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    node.setClock(context.random.pick([-HOUR_MS, HOUR_MS]));
    await context.waitDuration();
    if (context.random.chance(0.6)) node.setClock(0);
  });
}
