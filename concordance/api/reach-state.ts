import { setTimeout as delay } from "node:timers/promises";
import { LIMITS } from "../../generated/concordance/limits.ts";
import { ConcordanceError } from "../errors/concordance-error.ts";
import type { ConcordanceNode } from "../node/node.ts";

/** Pause between two attempts to confirm a read while the cluster elects a leader, in ms. */
const ELECTION_PAUSE_MS = 30;

/**
 * Waits until the state of a node is recent enough for a read, or confirmed as up to date. An election prolongs the wait.
 *
 * @param isRecentEnough by default, only a confirmed state is
 * @throws ConcordanceError NO_LEADER if no leader confirms the state in time; STORAGE_FAILED; SHUTTING_DOWN
 */
export async function reachState(node: Pick<ConcordanceNode, "confirmRead">, isRecentEnough: () => boolean = () => false): Promise<void> {
  const deadline = performance.now() + LIMITS.proposalTimeout;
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
