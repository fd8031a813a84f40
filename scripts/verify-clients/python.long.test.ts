import { expect, test } from "vitest";
import { expectSuccess } from "../test/script.ts";

test("a Python client that another project's generator writes runs a turn", async () => {
  expect(await expectSuccess(process.execPath, "scripts/verify-clients/main.ts", "python")).toMatch(/^ok +python/m);
});
