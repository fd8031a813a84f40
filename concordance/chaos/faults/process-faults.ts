import type { ChaosNode } from "../cluster/chaos-node.ts";
import type { FaultContext } from "./context.ts";

/** Exit code after a graceful shutdown. */
const GRACEFUL_EXIT_CODE = 0;

/** Kills processes and restarts them after a while. @returns false if nothing was done */
export async function kill(context: FaultContext, nodes: readonly ChaosNode[]): Promise<boolean> {
  return await context.useExclusively(nodes, async () => {
    await Promise.all(nodes.map((node) => node.end("SIGKILL")));
    await context.waitDuration();
    await Promise.all(nodes.map((node) => context.restart(node)));
  });
}

/** Suspends processes for a while. Their connections stay open. */
export async function stop(context: FaultContext, nodes: readonly ChaosNode[]): Promise<boolean> {
  return await context.useExclusively(nodes, async () => {
    for (const node of nodes) node.suspend();
    await context.waitDuration();
    for (const node of nodes) node.resume();
  });
}

/** Shuts down a node gracefully and restarts it. */
export async function terminate(context: FaultContext, node: ChaosNode): Promise<boolean> {
  return await context.useExclusively([node], async () => {
    const code = await node.end("SIGTERM");
    if (code !== GRACEFUL_EXIT_CODE) context.problems.push(`${node.name} exited with ${code} after SIGTERM.`);
    await context.waitDuration();
    await context.restart(node);
  });
}
