import { setTimeout as delay } from "node:timers/promises";
import type { MethodName } from "../../generated/concordance/methods.ts";
import type { ErrorCode } from "../../generated/concordance/types.ts";
import { ConcordanceError, noLeader, notLeader } from "../errors.ts";
import type { LeaderLink } from "./leader-link.ts";

/** Leadership as known by this node. */
export interface Leadership {
  readonly isLeader: boolean;
  /** `host:port` of the leader, or null. */
  readonly leaderAddress: string | null;
  readonly failure: ConcordanceError | null;
}

/** Errors while leadership moves, after which a call has had no effect. */
const MOVING: readonly ErrorCode[] = ["NOT_LEADER", "NO_LEADER", "SHUTTING_DOWN"];
/** Time for which such a call is repeated, so that a restart of the leader fails none, and the pause between attempts, in ms. */
const HANDOVER_MS = 500;
const PAUSE_MS = 30;

/** Executes calls that only the leader can process: on this node if it leads, otherwise on the leader. */
export class LeaderForwarder {
  readonly #leadership: Leadership;
  readonly #link: Pick<LeaderLink, "call">;

  constructor(leadership: Leadership, link: Pick<LeaderLink, "call">) {
    this.#leadership = leadership;
    this.#link = link;
  }

  /**
   * @param runHere executes the call on this node
   * @param convert converts the leader's result
   * @throws ConcordanceError the error returned by the leader; NOT_LEADER if the call must not be forwarded; NO_LEADER
   */
  async call<Result>(
    method: MethodName,
    params: { readonly forward: boolean },
    runHere: () => Promise<Result>,
    convert: (result: unknown) => Result,
  ): Promise<Result> {
    const deadline = performance.now() + HANDOVER_MS;
    for (;;) {
      const { isLeader, leaderAddress, failure } = this.#leadership;
      if (failure !== null) throw failure;
      try {
        if (isLeader) return await runHere();
        if (leaderAddress === null) throw noLeader();
        if (!params.forward) throw notLeader(leaderAddress);
        return convert(await this.#link.call(leaderAddress, method, { ...params, forward: false }));
      } catch (error) {
        if (!params.forward || !(error instanceof ConcordanceError) || !MOVING.includes(error.code)) throw error;
        if (performance.now() > deadline) throw error.code === "NOT_LEADER" ? noLeader() : error;
        await delay(PAUSE_MS);
      }
    }
  }
}
