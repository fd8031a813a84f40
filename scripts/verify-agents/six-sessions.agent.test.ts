import { test } from "vitest";
import { expectSuccess } from "../test/script.ts";

/*
 * Three sessions of Claude Code and three of Codex work through kills of the gateway and usage limits. The status that a client shows is
 * compared with what each agent really does. The two may differ for five seconds around a change, but a session may never read as done
 * while work remains. Every prompt has to reach the model once, and every command has to run once.
 */

test("six sessions of Claude Code and Codex show their true status, and finish without a person", async () => {
  await expectSuccess(process.execPath, "scripts/verify-agents/main.ts", "--only", "six sessions");
});
