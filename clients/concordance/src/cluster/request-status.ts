import type { ClusterStatus } from "../generated/types.ts";
import type { Node } from "./node.ts";

/** Time limit for a status request, in ms. */
const STATUS_TIMEOUT_MS = 1000;

/** Requests a node's status, unless a request is pending. Failures are ignored. */
export function requestStatus(node: Node, onStatus: (status: ClusterStatus) => void): void {
  const { open } = node;
  if (open === null || node.isStatusPending) return;
  node.isStatusPending = true;
  node.statusRequestedAt = performance.now();
  const done = () => {
    node.isStatusPending = false;
  };
  open.send("cluster/status", "{}", {
    deadline: node.statusRequestedAt + STATUS_TIMEOUT_MS,
    answered: (status) => {
      done();
      if (isStatus(status)) onStatus(status);
    },
    refused: done,
    lost: done,
    expired: done,
  });
}

function isStatus(status: object): status is ClusterStatus {
  const { nodeId, clusterId, members } = status as Partial<ClusterStatus>;
  return typeof nodeId === "string" && typeof clusterId === "string" && Array.isArray(members);
}
