import { expect, test } from "vitest";
import { addFields } from "./call-additions.ts";

test.each([
  [{}, "generated"],
  [{ clientTurnId: null }, "generated"],
  [{ clientTurnId: "own" }, "own"],
])("a prompt with the _meta %j has the turn ID %s, so that it can be sent again", (_meta, clientTurnId) => {
  const additions = { agentType: null, token: () => null, newTurnId: () => "generated" };
  expect(addFields("session/prompt", { _meta }, additions)).toEqual({ _meta: { clientTurnId } });
});
