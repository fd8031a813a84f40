import { setTimeout } from "node:timers/promises";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { DecodedMessage } from "../pipeline/decode.ts";
import { type Idempotency, StillRunningError } from "./idempotency.ts";

/** Interval at which a repeated message asks for the reply to the first one, which may be on another gateway, in ms. */
const POLL_MS = 250;
/** Number of times that it asks. */
const MAX_POLLS = 120;

/**
 * Handles a message once for its `idempotencyKey`. Returns the JSON of the earlier reply; null if it has called `handle`.
 *
 * @param handle sends the reply, and returns its JSON without `ref`
 * @throws GatewayError CONFLICT if the key was used for another message; OUTCOME_UNKNOWN if the first one has no reply
 */
export async function handleOnce(
  idempotency: Pick<Idempotency, "request" | "once">,
  membership: Membership,
  { ref: _, ...message }: DecodedMessage["message"],
  handle: () => Promise<string>,
): Promise<string | null> {
  const content = JSON.stringify(Object.entries(message).sort(([one], [other]) => (one < other ? -1 : 1)));
  let hasBegun = false;
  const run = async () => {
    hasBegun = true;
    return { status: 200, headers: {}, body: await handle() };
  };
  for (let polls = 0; polls < MAX_POLLS; polls++) {
    // A reply is not stored with its change, so a message that a kill has interrupted may have taken effect.
    const request = { ...idempotency.request(membership, String(message["idempotencyKey"])), isAtMostOnce: true };
    try {
      const { answer, replayed } = await idempotency.once(request, content, run);
      return replayed ? answer.body : null;
    } catch (error) {
      const isUnstored = !hasBegun && !(error instanceof GatewayError && error.code !== "INTERNAL");
      // An agent that has filled the disk can still be stopped.
      if (isUnstored && message.type === "stop_turn") return handle().then(() => null);
      if (!(error instanceof StillRunningError)) throw error;
    }
    await setTimeout(POLL_MS, undefined, { ref: false });
  }
  throw new GatewayError("OUTCOME_UNKNOWN", "The first message with this idempotencyKey is still being handled.");
}
