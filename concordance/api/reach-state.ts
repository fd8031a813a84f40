import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { ConcordanceError } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";

/** Pause between two attempts to confirm a read while the cluster elects a leader, in ms. */
const ELECTION_PAUSE_MS = 30;

/**
 * Waits until the state of a node is recent enough for a read, or confirmed as up to date. An election prolongs the wait.
 *
 * @param isRecentEnough by default, only a confirmed state is
 * @param since start of the time limit, by `performance.now()`
 * @throws ConcordanceError NO_LEADER if no leader confirms the state in time; STORAGE_FAILED; SHUTTING_DOWN
 */
export async function reachState(
  node: Pick<ConcordanceNode, "confirmRead">,
  isRecentEnough: () => boolean = () => false,
  since = performance.now(),
): Promise<void> {
  const deadline = since + LIMITS.proposalTimeout;
  while (!isRecentEnough()) {
    try {
      return await node.confirmRead();
    } catch (error) {
      const isElecting = error instanceof ConcordanceError && error.code === "NO_LEADER";
      if (!isElecting || performance.now() >= deadline) throw error;
      await delay(ELECTION_PAUSE_MS);
    }
  }
}

/**
 * Waits until a node may serve local reads. Only a node that has just started waits for an election. Later it fails at once without a
 * leader, so that clients have time to try another node.
 *
 * @throws ConcordanceError like `reachState`
 */
export function becomeReadable(node: Pick<ConcordanceNode, "confirmRead" | "isReadable" | "startedAt">): Promise<void> {
  return reachState(node, () => node.isReadable, node.startedAt);
}
