import { expect, test } from "vitest";
import { COMMANDS } from "./sessions.ts";

test("show warns of files that the session has lost lately", async () => {
  const session = { id: "s", name: "Cart", status: "ready", agentType: "echo", createdBy: "ada", lastSeq: 3, usage: { cost: null } };
  const sessions = {
    read: async () => ({ body: session }),
    messages: async () => ({ body: { items: [], filesLost: { storedAt: new Date(2030, 0, 31, 9, 58).getTime() } } }),
  };
  const rest = { sessions, activity: { list: () => [] }, members: { list: () => [] } };
  const result = await COMMANDS.find(({ name }) => name === "sessions show")?.run?.({ args: ["s"], rest } as never);
  expect(result?.warning).toContain("Changes to files after 2030-01-31 09:58 may be missing.");
});
