import { expect, test } from "vitest";
import { EXIT } from "../../exit-codes.ts";
import { COMMANDS } from "./agents.ts";

/** Runs `agents sign-in` against a gateway whose sign-in ends with these fields. */
async function signIn(ended: object) {
  const rest = { agentSignIns: { start: async () => ({ body: { id: "i", ...ended } }) } };
  return COMMANDS.find(({ name }) => name === "agents sign-in")?.run?.({ args: ["codex"], options: {}, rest } as never);
}

test("a sign-in that fails or is cancelled does not succeed", async () => {
  await expect(signIn({ status: "failed", message: "The code has expired." })).rejects.toThrow("The code has expired.");
  expect(await signIn({ status: "cancelled" })).toMatchObject({ note: "The sign-in was cancelled.", exitCode: EXIT.interrupted });
});
