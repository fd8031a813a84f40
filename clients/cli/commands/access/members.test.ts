import { expect, test } from "vitest";
import type { Command } from "../../command.ts";
import { COMMANDS } from "./members.ts";

test("holdings shows that a removal holds a landing, and stops a turn", async () => {
  const rest = { members: { listHoldings: () => ["landing", "turn"].map((kind) => ({ kind, id: "id", outcome: "stopped" })) } };
  const command = COMMANDS.find(({ name }) => name === "members holdings") as Command;
  const result = await command.run?.({ args: ["ada"], rest } as never);
  expect(result).toMatchObject({ text: expect.stringMatching(/landing +id +held\s+turn +id +stopped/) });
});
