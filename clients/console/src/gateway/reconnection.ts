import { ClosedError, ConnectionLostError, RequestTimeoutError } from "#sdk";
import { client, closedBy } from "./client.ts";

/** Resolves when there is a connection. That takes as long as the network is away, or the person needs to sign in. @throws Error if the client was closed permanently */
export async function connected(): Promise<void> {
  while (client.state !== "open") {
    if (closedBy.peek() !== null) throw closedBy.peek();
    // A rejected token closes the client, and the next one opens it again.
    await client.connect().catch(() => undefined);
  }
}

/** Whether a call failed because the connection was lost, or was closed as the sign-in had expired. */
export function isInterruption(error: unknown): boolean {
  if (error instanceof RequestTimeoutError) return client.state !== "open";
  return error instanceof ClosedError || error instanceof ConnectionLostError;
}

/** Makes a call that may be repeated, until it is answered. @throws GatewayError if the gateway rejects it */
export async function untilAnswered<Reply>(call: () => Promise<Reply>): Promise<Reply> {
  for (;;) {
    await connected();
    try {
      return await call();
    } catch (error) {
      if (!isInterruption(error)) throw error;
    }
  }
}
