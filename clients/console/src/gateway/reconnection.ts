import { untilAnswered as repeatUntilAnswered } from "#sdk/gateway/until-answered";
import { client, closedBy } from "./client.ts";

/** Resolves once connected, however long an outage or a sign-in takes. @throws Error if the client was closed permanently */
export async function connected(): Promise<void> {
  while (client.state !== "open") {
    if (closedBy.peek() !== null) throw closedBy.peek();
    // A rejected token closes the client, and the next one opens it again.
    await client.connect().catch(() => undefined);
  }
}

/** Makes a call that may be repeated, until it is answered. @throws GatewayError if the gateway rejects it */
export function untilAnswered<Reply>(call: () => Promise<Reply>): Promise<Reply> {
  return repeatUntilAnswered(client, () => connected().then(call));
}
