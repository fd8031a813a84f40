import { expect, test } from "vitest";
import { startTestGateway } from "../fixtures/test-gateway.ts";
import { Page } from "./page.ts";

test("the conformance commands check a running server, and one that they start", async () => {
  const { url } = await startTestGateway();
  const page = await Page.read("docs/internals/verification.md");
  const { stdout, stderr, code } = await page.runShell("conformance/diminuendo-conformance.js", url);
  expect([stderr, code]).toEqual(["", 0]);
  expect(stdout).toMatch(/^The gateway offers:.*\n✓ gateway\/connection\/ping .*1 passed, 0 failed.* 0 failed\n$/s);
});
