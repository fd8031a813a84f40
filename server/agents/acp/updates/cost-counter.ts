import type { Cost } from "../../../../generated/gateway/types.ts";
import { fromScaled, toScaled } from "../../../core/util/money.ts";

/** Number of decimal places of a cost. */
export const COST_PLACES = 12;

/** The last total that a process of an agent has reported for its session. */
export interface FormerCost extends Cost {
  /** Total from which the process had continued. */
  readonly initial: string;
  /** Whether the total is the cost of a single turn. */
  readonly isOneTurn: boolean;
}

/**
 * Calculates the cost of each turn from the running total of an agent's session.
 *
 * A new process that reopens the session may continue from the last total, from an earlier one if the former process was killed before it
 * saved its total, or from zero. Agents do not announce which, so its first report counts from the highest of these that it has reached.
 */
export class CostCounter {
  /** Null until the first report, unless a former process is known. */
  #currency: string | null = null;
  #total = 0n;
  #initial = 0n;
  /** Null once this process has reported a total. */
  #former: FormerCost | null = null;
  /** Increase of the total in the turn; null until the turn has a report. */
  #turn: bigint | null = null;
  /** Whether the turn has only repeated the total of a former process that had run a single turn. */
  #isRepeated = false;

  /** Cost of the turn so far; undefined if it is not known yet. */
  get turn(): Cost | undefined {
    return this.#turn === null || this.#currency === null ? undefined : { amount: amountText(this.#turn), currency: this.#currency };
  }

  /** State for the next process. Undefined without a total, and for a total of zero, which Claude also reports when it crashes. */
  get state(): FormerCost | undefined {
    if (this.#currency === null || this.#total === 0n) return undefined;
    return {
      amount: amountText(this.#total),
      currency: this.#currency,
      initial: amountText(this.#initial),
      isOneTurn: this.#turn === this.#total,
    };
  }

  /** Continues a session of a former process. No-op if this process has already replayed its total. */
  continueFrom(former: FormerCost): void {
    if (this.#currency !== null) return;
    this.#currency = former.currency;
    this.#former = former;
  }

  /** Handles a total from before the first turn of this process. */
  replay({ amount, currency }: Cost): void {
    this.#currency = currency;
    this.#former = null;
    this.#total = scaledAmount(amount);
    this.#initial = this.#total;
  }

  beginTurn(): void {
    this.#turn = null;
    this.#isRepeated = false;
  }

  /** Handles a total that the agent reports in a turn. */
  report({ amount, currency }: Cost): void {
    const total = scaledAmount(amount);
    if (currency !== this.#currency) {
      this.replay({ amount: "0", currency });
      this.#turn = null;
    } else if (this.#former !== null) {
      const [last, initial] = [scaledAmount(this.#former.amount), scaledAmount(this.#former.initial)];
      this.#isRepeated = this.#former.isOneTurn && total === last;
      this.replay({ amount: amountText(total >= last ? last : total > initial ? initial : 0n), currency });
    } else if (total < this.#total) {
      this.replay({ amount: "0", currency });
    }
    if (total !== this.#total) this.#isRepeated = false;
    this.#turn = (this.#turn ?? 0n) + total - this.#total;
    this.#total = total;
  }

  /**
   * Handles the response to a prompt. A cost that the agent has not reported by now is part of its next total.
   *
   * @param hasWorked whether the agent has completed the prompt and used tokens for it
   */
  answered(hasWorked: boolean): void {
    this.#turn ??= 0n;
    if (!this.#isRepeated || !hasWorked) return;
    // The agent counts from zero, and its turns have a fixed price.
    this.#turn = this.#total;
    this.#initial = 0n;
  }
}

function scaledAmount(amount: string): bigint {
  return toScaled(amount, COST_PLACES);
}

function amountText(amount: bigint): string {
  return fromScaled(amount, COST_PLACES);
}
