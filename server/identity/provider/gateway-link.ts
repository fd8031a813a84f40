import { PendingCalls } from "../../../packages/async/pending-calls.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import type { FromIdentity, IdentityCalls, IdentityQuestions, ToIdentity } from "./protocol.ts";

/**
 * Timeout of a call to the gateway while somebody waits for it, in ms. A call may create a tenant or need the database of a
 * cluster, and a busy machine must only delay a sign-in. It is below the 30 s for which the gateway waits for this process.
 */
const RESPONSE_MS = 20_000;

/** The gateway did not respond in time. */
export class NoResponseError extends Error {
  override readonly name = "NoResponseError";
}

/** The channel to the gateway. */
export class GatewayLink {
  readonly #waiting = new PendingCalls();

  constructor() {
    process.on("message", (message: ToIdentity) => {
      if (message.type === "answer") this.#waiting.take(message.id)?.resolve(message.answer);
      else if (message.type === "no-answer") this.#waiting.take(message.id)?.reject(new NoResponseError("The gateway could not answer."));
    });
  }

  /** Handles the gateway's calls from now on. It makes none before this process is ready. */
  serve(calls: IdentityCalls, onError: (error: unknown) => void): void {
    process.on("message", async (message: ToIdentity) => {
      if (message.type !== "call") return;
      const { id, name, parameters } = message;
      try {
        this.send({ type: "result", id, result: await Reflect.apply(calls[name], calls, parameters) });
      } catch (error) {
        onError(error);
        this.send({ type: "no-result", id, reason: (error as Error).message });
      }
    });
  }

  send(message: FromIdentity): void {
    // The process ends when the channel closes, so nothing is lost.
    if (process.connected) process.send?.(message);
  }

  /** @throws NoResponseError */
  async ask<Kind extends keyof IdentityQuestions>(
    type: Kind,
    question: IdentityQuestions[Kind]["question"],
    answerMs = RESPONSE_MS,
  ): Promise<IdentityQuestions[Kind]["answer"]> {
    let cancel: (() => void) | undefined;
    try {
      return await this.#waiting.call(null, (id) => {
        const giveUp = () => this.#waiting.take(id)?.reject(new NoResponseError(`The gateway did not answer within ${answerMs / 1000} s.`));
        cancel = startTimeout(answerMs, giveUp);
        this.send({ type, id, ...question } as FromIdentity);
      });
    } finally {
      cancel?.();
    }
  }
}
