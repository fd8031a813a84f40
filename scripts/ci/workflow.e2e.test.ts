import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { ROOT } from "../build/bundles.ts";
import { testWith } from "../test/needs.ts";
import { range } from "../test/sample.ts";
import { expectSuccess } from "../test/script.ts";
import { SHARDS } from "../test/shards.ts";

const WORKFLOW = ".github/workflows/ci.yml";

test("the workflow runs every shard", () => {
  const { jobs } = parse(readFileSync(join(ROOT, WORKFLOW), "utf8"));
  expect(jobs.test.strategy.matrix.shard).toEqual(range(1, SHARDS + 1));
});

testWith("ACTIONLINT")("the workflow passes actionlint", async () => {
  expect(await expectSuccess(process.env["ACTIONLINT"] ?? "", WORKFLOW)).toBe("");
});
