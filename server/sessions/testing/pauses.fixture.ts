import { type Fixture, onceIfKept } from "../../test/endpoints/fixture.ts";
import { startTurn } from "./sessions.fixture.ts";

const paused = onceIfKept(async (tenant) => {
  const { client, sessionId, turnId, turn } = await startTurn(tenant);
  turn.end({ kind: "failed", code: "AGENT_FAILED", message: "The limit is reached.", pause: { reason: "usageLimit" } });
  await client.turnEnd(turnId);
  return { path: { sessionId } };
});

export default { requests: { SessionPauses: paused } } satisfies Fixture;
