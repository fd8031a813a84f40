import { expect, test } from "vitest";
import { startPair } from "../../cluster/relay/testing/test-gateways.ts";
import { AT_ONCE, answer, COUNT, callJobs, PERMISSION, run } from "./testing/run-turn.ts";

test("any gateway runs a call in a session of another, waits for a call that another has begun, and takes it over", async () => {
  const { agents, owner, other, sessionId } = await startPair();
  const relayed = run(other, { sessionId, text: "Count", outputSchema: COUNT, maxCorrections: 0 });
  answer(await agents.next(), "Three.");
  expect(await relayed).toMatchObject({ code: "OUTPUT_INVALID", turn: { sessionId, text: "Three." } });

  const body = { agentType: "scripted", text: "Count", outputSchema: COUNT };
  const key = { "idempotency-key": "once" };
  const begun = await run(owner, body, { ...key, ...AT_ONCE });
  const waiting = run(other, body, key);
  answer(await agents.next(), "Three.");
  answer(await agents.next(), '{"count":3}');
  expect(await waiting).toMatchObject({ sessionId: begun.sessionId, turnId: begun.turnId, output: { count: 3 }, corrections: 1 });

  await run(owner, { sessionId, text: "Wait" }, AT_ONCE);
  await agents.next();
  await run(owner, { sessionId, text: "Count", whenBusy: "queue", outputSchema: COUNT, permissions: "allow" }, AT_ONCE);
  await owner.close();
  const turn = await agents.next();
  expect(await turn.output.requestPermission(PERMISSION)).toMatchObject({ optionId: "yes" });
  answer(turn, "Three.");
  answer(await agents.next(), '{"count":3}');
  await expect.poll(() => callJobs(other)).toEqual([]);
});
