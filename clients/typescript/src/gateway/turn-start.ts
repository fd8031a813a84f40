import type { GatewayMethods } from "../generated/gateway-methods.ts";

/** The part of a client that reads messages. */
type HistorySource = Pick<GatewayMethods, "getHistory">;

/**
 * Returns `seq` of a turn's first event; null if the turn has not started. Reads the messages, as the event log may be much longer.
 *
 * @throws GatewayError, ConnectionLostError, RequestTimeoutError
 */
export async function findTurnStart(log: HistorySource, sessionId: string, turnId: string): Promise<number | null> {
  for (let beforeSeq: number | null | undefined; beforeSeq !== null; ) {
    const { messages, nextBeforeSeq } = await log.getHistory({ sessionId, ...(beforeSeq === undefined ? {} : { beforeSeq }) });
    const start = messages.find((message) => message.turnId === turnId && message.role === "user");
    if (start !== undefined) return start.seq;
    beforeSeq = nextBeforeSeq;
  }
  return null;
}
