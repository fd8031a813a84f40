import { expect, test } from "vitest";
import { memberWithout, stub } from "../../../core/request/testing/access-checks.ts";
import { AgentTurns } from "./agent-turns.ts";

test.each([
  [true, ["bob"], "last"],
  [true, null, "new: private"],
  [false, ["bob"], "new: tenant"],
  [false, null, "last"],
])("a turn with isPrivate = %s, whose last session has the readers %j, runs in the session %s", async (isPrivate, readers, expected) => {
  const turns = new AgentTurns(
    stub({
      owners: { serve: () => undefined },
      gateways: { subscribe: () => undefined },
      background: { summary: async () => ({ readers }) },
      sessions: { createSession: async ({ visibility }: { visibility: string }) => ({ session: { id: `new: ${visibility}` } }) },
    }),
  );
  expect(await turns.open(stub({ owner: memberWithout(), sessionId: "last", newSession: { agentType: "echo" }, isPrivate }))).toBe(
    expected,
  );
});
