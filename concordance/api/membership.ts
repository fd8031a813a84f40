import type {
  ClusterJoinReceived,
  ClusterMethods,
  ClusterRemoveReceived,
  ClusterStatusReceived,
  ClusterTransferReceived,
} from "../../generated/concordance/method-handlers.ts";
import type { ClusterStatus } from "../../generated/concordance/types.ts";
import { addressInUse, ConcordanceError, wrongAddress } from "../errors.ts";
import type { ConcordanceNode } from "../node/node.ts";
import type { MemberStatus } from "../raft/status.ts";
import type { TlsFiles } from "../tls/tls-files.ts";
import { isMemberAddress } from "../wire/address.ts";
import type { LeaderForwarder } from "./leader-forwarder.ts";
import type { LeaderLink } from "./leader-link.ts";
import { invalidRequest } from "./validation-errors.ts";

/** A member counts as running for this time after its last message, in ms. */
const RUNNING_MS = 3_000;

/** Cluster status and membership changes, for both REST and `/stream`. */
export class Membership implements ClusterMethods<unknown> {
  readonly #node: ConcordanceNode;
  readonly #forwarder: LeaderForwarder;
  readonly #link: Pick<LeaderLink, "call">;
  readonly #tls: TlsFiles | null;

  /** @param link calls other nodes */
  constructor(node: ConcordanceNode, forwarder: LeaderForwarder, link: Pick<LeaderLink, "call">, tls: TlsFiles | null) {
    this.#node = node;
    this.#forwarder = forwarder;
    this.#link = link;
    this.#tls = tls;
  }

  readonly status = async (params: ClusterStatusReceived): Promise<ClusterStatus> => {
    if (params.consistency === "local") return this.#status();
    const here = async () => {
      await this.#node.confirmRead();
      return this.#status();
    };
    return this.#forwarder.call("cluster/status", params, here, asStatus);
  };

  readonly join = async (params: ClusterJoinReceived): Promise<ClusterStatus> => {
    const { nodeId: id, address, learner } = params;
    if (!isMemberAddress(address)) {
      throw invalidRequest([{ path: "/address", message: "must be host:port, with a valid host and a port from 1 to 65535" }]);
    }
    const here = async () => {
      const { members } = this.#node.status;
      const known = members.find((member) => member.id === id);
      const occupant = members.find((member) => member.address === address);
      if (known === undefined && occupant !== undefined) throw addressInUse(address, occupant.id);
      if (known?.address === address) return this.#status();
      if (known !== undefined) await this.#verifyAddress(known, address);
      await this.#node.changeMembership({ kind: "add", id, address, as: learner ? "learner" : "voter" });
      return this.#status();
    };
    return this.#forwarder.call("cluster/join", params, here, asStatus);
  };

  readonly remove = (params: ClusterRemoveReceived): Promise<ClusterStatus> => {
    const here = async () => {
      await this.#node.changeMembership({ kind: "remove", id: params.nodeId });
      return this.#status();
    };
    return this.#forwarder.call("cluster/remove", params, here, asStatus);
  };

  readonly transfer = (params: ClusterTransferReceived): Promise<ClusterStatus> => {
    const here = async () => {
      const { nodeId } = params;
      if (nodeId !== undefined && !this.#node.status.members.some(({ id }) => id === nodeId)) {
        throw new ConcordanceError("UNKNOWN_MEMBER", `The cluster has no member ${nodeId}.`);
      }
      if (nodeId !== this.#node.id) await this.#node.transferLeadership(nodeId ?? null);
      return this.#status();
    };
    return this.#forwarder.call("cluster/transfer", params, here, asStatus);
  };

  /**
   * Verifies the new address of a member by calling it there. A wrong one would cut off a running member. One that does not run may be
   * given its address in advance.
   *
   * @throws ConcordanceError INVALID_REQUEST
   */
  async #verifyAddress(member: MemberStatus, address: string): Promise<void> {
    const found = await this.#statusAt(address);
    if (found === null ? !(await this.#isRunning(member)) : this.#isOf(member, found)) return;
    throw wrongAddress(member.id, address, found?.nodeId ?? null);
  }

  async #isRunning(member: MemberStatus): Promise<boolean> {
    const { address, lastContactMs, matchIndex } = member;
    if (lastContactMs === null || lastContactMs >= RUNNING_MS) return false;
    // After an election or a join, the leader does not know yet whether the member responds.
    return (matchIndex ?? 0) > 0 || this.#isOf(member, await this.#statusAt(address));
  }

  #isOf({ id }: MemberStatus, status: ClusterStatus | null): boolean {
    return status?.nodeId === id && status.clusterId === this.#node.cluster;
  }

  /** Returns null if no node responds at the address. */
  #statusAt(address: string): Promise<ClusterStatus | null> {
    return this.#link.call(address, "cluster/status", {}).then(asStatus, () => null);
  }

  #status(): ClusterStatus {
    const { members, ...status } = this.#node.status;
    const { problem } = this.#node;
    return {
      ...status,
      // A node that has stopped does not follow elections any more.
      ...(problem === null ? {} : { role: "follower" as const, leader: null, problem: problem.message }),
      clusterId: this.#node.cluster,
      revision: this.#node.machine.revision,
      clockDifferenceMs: this.#node.clockDifference,
      ...(this.#tls?.problem ? { tlsProblem: this.#tls.problem } : {}),
      members: members.map(({ id, address, role, matchIndex, lastContactMs }) => ({
        nodeId: id,
        address,
        voter: role === "voter",
        role,
        matchIndex,
        lastContactMs: lastContactMs === null ? null : Math.round(lastContactMs),
      })),
    };
  }
}

function asStatus(result: unknown): ClusterStatus {
  return result as ClusterStatus;
}
