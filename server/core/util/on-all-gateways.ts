import { setTimeout as delay } from "node:timers/promises";
import { type Gateways, type Peer, Unreachable } from "./gateways.ts";

/** Delay before a gateway that did not answer is called again, in ms. */
const CALL_RETRY_MS = 250;
/** Number of calls to a gateway that neither answers nor is gone. Together they take longer than a takeover. */
const MAX_CALL_ATTEMPTS = 80;

/**
 * Defines a task that every gateway has to do. The returned function resolves when each one has done it or is gone. The task must be
 * idempotent, and each gateway must define it under the same name.
 *
 * @returns a function that rejects with the first error, once all gateways have answered; with `Unreachable` if one does not
 */
export function onAllGateways<Request>(
  gateways: Pick<Gateways, "others" | "serve" | "call" | "isGone">,
  name: string,
  task: (request: Request) => Promise<void>,
): (request: Request) => Promise<void> {
  gateways.serve(name, task);
  const callUnlessGone = async (peer: Peer, request: Request) => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await gateways.call<void>(peer, name, request);
      } catch (error) {
        if (await gateways.isGone(peer.id)) return;
        if (!(error instanceof Unreachable) || attempt === MAX_CALL_ATTEMPTS) throw error;
      }
      await delay(CALL_RETRY_MS, undefined, { ref: false });
    }
  };
  return async (request) => {
    const results = await Promise.allSettled([task(request), ...gateways.others.map((peer) => callUnlessGone(peer, request))]);
    for (const result of results) if (result.status === "rejected") throw result.reason;
  };
}
