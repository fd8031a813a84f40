import type { Ack, Attachment } from "#sdk";
import { randomId } from "#sdk/shared/random-id";
import { client } from "./client.ts";
import { untilAnswered } from "./reconnection.ts";

/** Runs a turn, after the running one if there is any. Without a connection it waits for one. @throws GatewayError */
export function runTurn(sessionId: string, text: string, attachments: readonly Attachment[], writtenBy?: "gateway"): Promise<Ack> {
  const files = attachments.length > 0 ? { attachments: [...attachments] } : {};
  // With this ID the gateway runs a repeated message once.
  const clientTurnId = randomId();
  return untilAnswered(() =>
    client.runTurn({ sessionId, text, clientTurnId, whenBusy: "queue", ...files, ...(writtenBy && { writtenBy }) }),
  );
}
