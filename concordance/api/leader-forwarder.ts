import { setTimeout as delay } from "node:timers/promises";
import type { MethodName } from "../../generated/concordance/methods.ts";
import { ConcordanceError, noLeader, notLeader } from "../errors.ts";
import type { LeaderLink } from "./leader-link.ts";

/** Leadership as known by this node. */
export interface Leadership {
  readonly isLeader: boolean;
  /** `host:port` of the leader, or null. */
  readonly leaderAddress: string | null;
  readonly failure: ConcordanceError | null;
}

/** Number of attempts, and the pause between them in ms, while leadership moves. */
const ATTEMPTS = 5;
const PAUSE_MS = 30;

/** Executes calls that only the leader can process: on this node if it leads, otherwise on the leader. */
export class LeaderForwarder {
  readonly #leadership: Leadership;
  readonly #link: LeaderLink;

  constructor(leadership: Leadership, link: LeaderLink) {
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
    for (let attempt = 1; ; attempt += 1) {
      const { isLeader, leaderAddress, failure } = this.#leadership;
      if (failure !== null) throw failure;
      try {
        if (isLeader) return await runHere();
        if (leaderAddress === null) throw noLeader();
        if (!params.forward) throw notLeader(leaderAddress);
        return convert(await this.#link.call(leaderAddress, method, { ...params, forward: false }));
      } catch (error) {
        // The call had no effect: leadership moved before it arrived.
        const moved = error instanceof ConcordanceError && error.code === "NOT_LEADER";
        if (!moved || !params.forward) throw error;
        if (attempt === ATTEMPTS) throw noLeader();
        await delay(PAUSE_MS);
      }
    }
  }
}
