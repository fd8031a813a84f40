import { ClosedError, ConnectionLostError, RequestTimeoutError } from "../shared/errors.ts";
import type { DiminuendoClient } from "./client.ts";

/**
 * Makes a call that may be repeated, until it is answered. Waits for as long as the network is down, and also continues if the client is
 * opened again as soon as it closes, for example with a new token.
 *
 * @throws GatewayError if the gateway rejects the call; ClosedError if the client stays closed
 */
export async function untilAnswered<Reply>(client: DiminuendoClient, call: () => Promise<Reply>): Promise<Reply> {
  for (let isRepeated = false; ; isRepeated = true) {
    try {
      if (isRepeated) await client.connect();
      return await call();
    } catch (error) {
      if (!isInterruption(client, error)) throw error;
    }
  }
}

function isInterruption({ state }: DiminuendoClient, error: unknown): boolean {
  if (state === "closed") return false;
  if (error instanceof RequestTimeoutError) return state !== "open";
  return error instanceof ClosedError || error instanceof ConnectionLostError;
}
