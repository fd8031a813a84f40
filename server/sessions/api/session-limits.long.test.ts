import { randomUUID } from "node:crypto";
import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { skippingClock } from "../../../scripts/test/clock.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { REMEMBERED_TURNS } from "../runtime/turn-intake.ts";

test("a connection can join as many sessions as the limit allows, and rejoin them at the limit", async () => {
  // Avoids the rate limit, which would be reached first.
  const skip = skippingClock();
  const gateway = await useGateway();
  const client = await gateway.connect();
  const ids: string[] = [];
  for (let count = 0; count <= LIMITS.joinedSessions; count++) {
    if (count % 20 === 0) skip(LIMITS.messageWindow);
    ids.push(await client.createSession());
  }
  for (const [index, sessionId] of ids.slice(0, LIMITS.joinedSessions).entries()) {
    if (index % 20 === 0) skip(LIMITS.messageWindow);
    await client.request({ type: "join_session", sessionId }, "state_snapshot");
  }
  const last = ids[LIMITS.joinedSessions];
  expect(await client.refusal({ type: "join_session", sessionId: last })).toBe("INVALID_STATE");
  expect(await client.ask({ type: "join_session", sessionId: ids[0] })).toMatchObject({ type: "state_snapshot" });
  await client.request({ type: "leave_session", sessionId: ids[0] }, "ack");
  expect(await client.ask({ type: "join_session", sessionId: last })).toMatchObject({ type: "state_snapshot" });
});

test("a clientTurnId that has left the memory still starts no second turn", async () => {
  const gateway = await useGateway();
  let client = await gateway.connect();
  const sessionId = await client.createSession();
  const ids = Array.from({ length: REMEMBERED_TURNS + 1 }, () => randomUUID());
  const turnIds: string[] = [];
  for (const [at, clientTurnId] of ids.entries()) {
    // Stays below the rate limit of a connection.
    if (at % 50 === 0) {
      client = await gateway.connect();
      await client.join(sessionId);
    }
    const { turnId = "" } = await client.request({ type: "run_turn", sessionId, text: "go", clientTurnId }, "ack");
    turnIds.push((await client.turnEnd(turnId)).turnId);
  }
  const repeated = await client.ask({ type: "run_turn", sessionId, text: "go", clientTurnId: ids[0] });
  expect(repeated).toMatchObject({ turnId: turnIds[0], duplicate: true });
});
