import { expect, test } from "vitest";
import type { WaitOptions } from "#sdk";
import { EXIT } from "../../exit-codes.ts";
import { COMMANDS } from "./agents.ts";

/** Runs `agents sign-in` against a gateway whose sign-in ends with these fields. */
async function signIn(ended: object) {
  const rest = { agentSignIns: { start: async () => ({ body: { id: "i" } }), wait: async () => ({ body: ended }) } };
  return COMMANDS.find(({ name }) => name === "agents sign-in")?.run?.({ args: ["codex"], options: {}, rest } as never);
}

test("a sign-in that fails or is cancelled does not succeed", async () => {
  await expect(signIn({ status: "failed", message: "The code has expired." })).rejects.toThrow("The code has expired.");
  expect(await signIn({ status: "cancelled" })).toMatchObject({ note: "The sign-in was cancelled.", exitCode: EXIT.interrupted });
});

test("a pasted code is sent once, when the sign-in needs it", async () => {
  const sent: unknown[] = [];
  const agentSignIns = {
    start: async () => ({ body: { id: "i" } }),
    sendCode: async ({ body }: { body: unknown }) => ({ body: sent.push(body) && { needsCode: true } }),
    async wait(_: unknown, { onUpdate }: WaitOptions<object>) {
      process.stdin.emit("data", "1234\n");
      for (const needsCode of [false, true, true]) await onUpdate?.({ needsCode });
      return { body: { status: "cancelled" } };
    },
  };
  await COMMANDS.find(({ name }) => name === "agents sign-in")?.run?.({ args: ["codex"], options: {}, rest: { agentSignIns } } as never);
  expect(sent).toEqual([{ code: "1234" }]);
});

test("an update fails if a restart has lost its installation", async () => {
  const agentPrograms = {
    list: () => [{ id: "codex", version: "1.0.0" }],
    install: async () => ({ body: { version: "1.0.0" } }),
    waitForInstallation: () => Promise.reject({ code: "NOT_FOUND" }),
  };
  const context = { args: ["codex"], options: { to: "tested" }, rest: { agentPrograms } };
  await expect(COMMANDS.find(({ name }) => name === "agents update")?.run?.(context as never)).rejects.toThrow("was interrupted");
});
