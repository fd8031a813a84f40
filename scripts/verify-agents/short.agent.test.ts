import { test } from "vitest";
import { expectSuccess } from "../test/script.ts";

test("the real agents edit a file, run a command and are compared", async () => {
  await expectSuccess(process.execPath, "scripts/verify-agents/main.ts", "--short");
});
