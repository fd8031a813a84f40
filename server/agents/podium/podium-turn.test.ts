import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { TurnOutput } from "../runtime/agent-runtime.ts";
import { PodiumTurn } from "./podium-turn.ts";

test("a message with too many values fails the turn", async () => {
  const output: Pick<TurnOutput, "text"> = { text: () => undefined };
  const turn = new PodiumTurn(output as TurnOutput, "", () => undefined);
  turn.receive(JSON.stringify({ type: "complete", content: { rows: Array(LIMITS.bulkJsonValues).fill(0) } }));
  await expect(turn.outcome).rejects.toThrow(`maximum of ${LIMITS.bulkJsonValues} values`);
});
