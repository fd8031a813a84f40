import { expect, test } from "vitest";
import { expectSuccess } from "../test/script.ts";
import { writeTypeProject } from "./type-project.ts";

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

test("the types of the servers and of changed files are checked, and those of other tests are not", async () => {
  const project = writeTypeProject(["server/test/isolation.e2e.test.ts", "README.md"]);
  const { files } = JSON.parse(await expectSuccess(process.execPath, "node_modules/typescript/bin/tsc", "--showConfig", "-p", project));
  expect(files).toEqual(expect.arrayContaining(["../../server/app/modules.ts", "../../concordance/app.ts"]));
  expect(files.filter((path: string) => /\.(test\.ts|md)$/.test(path))).toEqual(["../../server/test/isolation.e2e.test.ts"]);
});
