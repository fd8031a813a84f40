import { test } from "vitest";
import { expectSuccess } from "../test/script.ts";

test("six sessions of Claude Code and Codex show their true status, and finish without a person", async () => {
  await expectSuccess(process.execPath, "scripts/verify-agents/main.ts", "--only", "six sessions");
});
