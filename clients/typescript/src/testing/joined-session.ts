import { delta, type ScriptedConnection, ScriptedGateway, SESSION_ID, TURN_ID } from "../../../testing/scripted-gateway.ts";
import type { DiminuendoClient } from "../gateway/client.ts";
import type { JoinedSession } from "../gateway/session.ts";
import type { SessionItem } from "../gateway/session-log.ts";
import type { StateSnapshot } from "../generated/types.ts";
import type { Cursor } from "../shared/session-cursor.ts";
import { testClient } from "./test-client.ts";

export interface Joined {
  gateway: ScriptedGateway;
  client: DiminuendoClient;
  connection: ScriptedConnection;
  session: JoinedSession;
}

/** Joins a session. */
export async function join(cursor: Partial<Cursor> = {}, fields: Partial<StateSnapshot> = {}): Promise<Joined> {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  void client.connect();
  const connection = await gateway.open();
  const joined = client.join(SESSION_ID, cursor);
  await connection.admit(fields);
  return { gateway, client, connection, session: await joined };
}

/** Reads a number of items from a loop. */
export async function read(loop: AsyncIterator<SessionItem>, count: number): Promise<SessionItem[]> {
  const items: SessionItem[] = [];
  while (items.length < count) {
    const { done, value } = await loop.next();
    if (done) throw new Error(`The loop ended after ${items.length} items.`);
    items.push(value);
  }
  return items;
}

export const seqs = (items: SessionItem[]) => items.map((item) => (item.type === "reset" ? "reset" : item.seq));

export const started = (seq: number, clientTurnId: unknown, turnId = TURN_ID) => ({
  ...delta(seq, { turnId }),
  type: "turn_started",
  text: "hello",
  userId: "u",
  clientTurnId,
});
export const completed = (seq: number, turnId = TURN_ID) => ({
  ...delta(seq, { turnId }),
  type: "turn_complete",
  finalText: "done",
  stopReason: "end_turn",
  usage: { inputTokens: 1, outputTokens: 1 },
});
