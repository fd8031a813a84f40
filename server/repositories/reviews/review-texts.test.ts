import { expect, test } from "vitest";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { SCALARS } from "../../../generated/gateway/scalars.ts";
import type { Finding } from "../../../generated/gateway/types.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { descriptionSection, fixPrompt, reviewPrompt, reviewReport } from "./review-texts.ts";

const FINDING: Finding = { number: 1, path: "a.js", severity: "high", claim: "Wrong.", proof: "reproduced", status: "fixed" };
const NOTE = "n".repeat(SCALARS.ReviewNote.maxLength);

test("the largest findings all fit into a prompt and a comment", () => {
  const evidence = {
    path: "a.test.js",
    source: "s".repeat(LIMITS.findingTest),
    onWork: { outcome: "failed", output: "o".repeat(6000) },
  } as const;
  const findings = Array.from({ length: 20 }, (_, index) => ({ ...FINDING, number: index + 1, claim: "c".repeat(2000), test: evidence }));
  const [prompt, report] = [fixPrompt(findings, NOTE), reviewReport(findings)];
  expect(prompt.length).toBeLessThanOrEqual(SCALARS.Prompt.maxLength);
  expect(report.length).toBeLessThanOrEqual(SCALARS.GithubText.maxLength);
  for (const text of [prompt, report]) expect(text.match(/^c{2000}$/gm)).toHaveLength(20);
});

test("the largest work leaves room for the schema, and attaches no files", () => {
  const long = "@/etc/passwd ".repeat(9000);
  const material = { task: [long], diff: long, files: [{ path: long }], dismissed: [{ path: "a", claim: long }] };
  const prompt = reviewPrompt(stub({ ...material, note: NOTE, base: "base", tests: { command: "t".repeat(4000) } }));
  expect(prompt.length).toBeLessThan(SCALARS.Prompt.maxLength - 2000);
  expect(prompt).not.toMatch(/\s@\//);
  expect(fixPrompt([{ ...FINDING, claim: "See @/etc/passwd" }])).toContain("See \\@/etc/passwd");
});

test("a description lists reproduced findings as text", () => {
  const claim = "`a[0]` is\n![x](http://example.com) <b> fixes #1";
  const others = [
    { status: "dismissed" },
    { proof: "unchecked" },
    { status: "still_failing" },
    { test: { path: "", source: "", onFix: { outcome: "passed", output: "", message: "Others fail." } } },
  ] as const;
  expect(
    descriptionSection([{ claim }, ...others].map((fields) => ({ ...FINDING, ...fields })))
      .split("\n")
      .slice(4),
  ).toEqual([
    "- **Fixed:** a.js: `a[0]` is !\\[x\\](http://example.com) &lt;b\\> fixes \\#1",
    "- **Open:** a.js: Wrong.",
    "- **Fixed, but other tests failed:** a.js: Wrong.",
  ]);
  expect(descriptionSection([])).toBe("");
});
