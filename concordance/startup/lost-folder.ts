import type { ConcordanceNode } from "../node/node.ts";
import type { Message } from "../raft/messages.ts";

/** Time for which a new store gives way to any cluster that has this node as a member, in ms. */
const NEW_MS = 30_000;

/**
 * Whether a message of another cluster shows that this node has lost its data folder, and then created a new store with `--bootstrap`.
 * That is certain if the other cluster knows what this node had acknowledged. Only some messages say so. The others count if the
 * store is new, because later the other cluster may be the one with a wrong address.
 *
 * A store with several nodes, one that was restored from a backup, and one that has had many changes are kept: they are in use.
 *
 * @param createdAt time at which this process created the store, or null
 */
export function hasLostFolder(
  { id, status, machine }: Pick<ConcordanceNode, "id" | "status" | "machine">,
  { acknowledged = [] }: Message,
  createdAt: number | null,
): boolean {
  if (status.members.length > 1 || machine.compactedTo > 0) return false;
  return acknowledged.some((one) => one.id === id) || (createdAt !== null && performance.now() - createdAt < NEW_MS);
}
