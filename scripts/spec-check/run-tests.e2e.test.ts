import { expect, test } from "vitest";
import { expectSuccess } from "../test/script.ts";

test("a fixed pattern that no longer matches a test is reported, and a derived one is not", async () => {
  const script = `const { runTests } = await import("./scripts/spec-check/run-tests.ts");
    const { failures } = await runTests({
      "scripts/size/sizes.test.ts": "no such title",
      "scripts/bench/options.test.ts": /no such title/,
      "scripts/bench/whole/compare.test.ts": "",
    });
    console.log(JSON.stringify(failures));`;
  const output = await expectSuccess(process.execPath, "--input-type=module", "-e", script);
  expect(JSON.parse(output)).toEqual([expect.stringContaining("scripts/size/sizes.test.ts: No test has run.")]);
});
