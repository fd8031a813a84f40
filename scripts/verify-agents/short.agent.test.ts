import { test } from "vitest";
import { expectSuccess } from "../test/script.ts";

test.each(["claude", "codex", "gemini", "opencode"])("the real agent %s edits a file, runs a command and is compared", async (agent) => {
  await expectSuccess(process.execPath, "scripts/verify-agents/main.ts", "--short", agent);
});
