import { PendingCalls } from "../../../packages/async/pending-calls.ts";
import { startTimeout } from "../../../packages/async/timeout.ts";
import type { AccountCommand, FromIdentity, IdentityQuestions, ToIdentity } from "./protocol.ts";

/**
 * Time that the gateway has for an answer while somebody waits for it, in ms. An answer may create a tenant or need the database of a
 * cluster, and a busy machine must only delay a sign-in. It is below the 30 s for which the gateway waits for this process.
 */
const ANSWER_MS = 20_000;

/** The gateway gave no answer in time. */
export class NoAnswerError extends Error {
  override readonly name = "NoAnswerError";
}

/** Handlers of the gateway's requests. */
interface GatewayRequests {
  /** Called when sign-in providers have changed. */
  readonly onSsoProvidersChanged: () => void;
  /** Called when a tenant is purged. */
  readonly onErase: (tenantId: string | null, userIds: readonly string[]) => void;
  /** Returns the name of an account, or null. Must not reject. */
  readonly findName: (userId: string) => Promise<string | null>;
  /** Runs a command for a directory. Returns null if it fails, and must not reject. */
  readonly runCommand: (command: AccountCommand) => Promise<boolean | null>;
}

/** The channel to the gateway. */
export class GatewayLink {
  readonly #waiting = new PendingCalls();

  constructor() {
    process.on("message", (message: ToIdentity) => {
      if (message.type === "answer") this.#waiting.take(message.id)?.resolve(message.answer);
      else if (message.type === "no-answer") this.#waiting.take(message.id)?.reject(new NoAnswerError("The gateway could not answer."));
    });
  }

  /** Handles the gateway's requests from now on. The gateway waits for no answer before this process is ready. */
  serve({ onSsoProvidersChanged, onErase, findName, runCommand }: GatewayRequests): void {
    process.on("message", (message: ToIdentity) => {
      if (message.type === "companies-changed") onSsoProvidersChanged();
      else if (message.type === "erase") onErase(message.tenantId, message.userIds);
      else if (message.type === "find-name")
        void findName(message.userId).then((name) => this.send({ type: "name", id: message.id, name }));
      else if (message.type === "command")
        void runCommand(message.command).then((result) => this.send({ type: "commanded", id: message.id, result }));
    });
  }

  send(message: FromIdentity): void {
    // The process ends when the channel closes, so nothing is lost.
    if (process.connected) process.send?.(message);
  }

  /** @throws NoAnswerError */
  async ask<Kind extends keyof IdentityQuestions>(
    type: Kind,
    question: IdentityQuestions[Kind]["question"],
    answerMs = ANSWER_MS,
  ): Promise<IdentityQuestions[Kind]["answer"]> {
    let cancel: (() => void) | undefined;
    try {
      return await this.#waiting.call(null, (id) => {
        const giveUp = () => this.#waiting.take(id)?.reject(new NoAnswerError(`The gateway did not answer within ${answerMs / 1000} s.`));
        cancel = startTimeout(answerMs, giveUp);
        this.send({ type, id, ...question } as FromIdentity);
      });
    } finally {
      cancel?.();
    }
  }
}
