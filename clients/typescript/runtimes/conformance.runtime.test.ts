import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runSuite } from "../../../conformance/clients/testing/run-suite.ts";

const BIN = fileURLToPath(new URL("./node_modules/.bin/", import.meta.url));
/** The source. A relative URL would lead to its bundle, which is for Node.js. */
const DRIVER = join(import.meta.dirname, "../conformance/driver.ts");

test.each([
  ["Bun", `${BIN}bun ${DRIVER}`],
  ["Deno", `${BIN}deno run --quiet --no-config --allow-net ${DRIVER}`],
])("the SDK passes every scenario on %s", async (_, client) => {
  const { report } = await runSuite(client, "--timeout-ms", "120000");
  expect(report.scenarios.filter(({ ok }) => !ok)).toEqual([]);
  expect(report.passed).toBeGreaterThanOrEqual(25);
});
