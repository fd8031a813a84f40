import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { expectedFailures } from "./expected-failures.ts";
import { PAGE, type Results, withTable } from "./table.ts";

const asExpected: Results = (target, check) => {
  const known = expectedFailures(true).find((entry) => entry.check === check && entry.agents.some((agent) => agent === target));
  return known === undefined ? { status: "ok", detail: null } : { status: "expected", detail: known.cause };
};

test("the manual's table has today's versions, checks and known faults; if not, run npm run verify:agents", async () => {
  const page = await readFile(PAGE, "utf8");
  expect(page).toBe(withTable(page, asExpected));
});

test("each cell shows the result of its agent and check", async () => {
  const page = withTable(await readFile(PAGE, "utf8"), (target, check) => ({
    status: target === "codex" && check === "edits a file" ? "FAILED" : "ok",
    detail: null,
  }));
  expect(page).toContain("| edits a file | yes | no | yes | yes | yes | yes | yes |\n");
  expect(page).toContain("| creates a file | yes | yes | yes | yes | yes | yes | yes |\n");
});
