import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { programFile } from "../../scripts/test/program.ts";
import { useSample } from "../../scripts/test/sample.ts";
import { FAULTS } from "./faults.ts";
import { runSuite } from "./testing/run-suite.ts";

const BROKEN = fileURLToPath(new URL("./broken-driver.ts", import.meta.url));
const DRIVER = programFile("clients/typescript/conformance/driver.ts");

const SAMPLE = useSample().oneIn(8, Object.entries(FAULTS));

test.each(SAMPLE)("an SDK that %s does not pass", async (name, { scenario }) => {
  const client = `${process.execPath} ${BROKEN} --fault ${name} -- ${process.execPath} ${DRIVER}`;
  const { report, exitCode } = await runSuite(client, "--only", scenario, "--timeout-ms", "4000");
  expect(report.scenarios).toMatchObject([{ name: scenario, ok: false }]);
  expect(exitCode).toBe(1);
});

test("whoever stands in between and breaks nothing passes", async () => {
  // A scenario without this state never triggers the switch.
  const client = `${process.execPath} ${BROKEN} --fault comes-back-uninvited -- ${process.execPath} ${DRIVER}`;
  const scenarios = ["turn-through-drops", "offline-queue", "offline-queue-full"];
  const { report } = await runSuite(client, ...scenarios.flatMap((name) => ["--only", name]));
  expect(report.scenarios.filter(({ ok }) => !ok)).toEqual([]);
  expect(report.passed).toBe(scenarios.length);
});

test("a driver that does not start, and one that writes something else than JSON, is a failure that says so", async () => {
  const missing = await runSuite("/nowhere/driver", "--only", "gap");
  expect(missing.report.scenarios[0]?.failure).toContain("ENOENT");
  const talking = await runSuite("echo hello", "--only", "gap");
  expect(talking.report.scenarios[0]?.failure).toContain("expected a line of JSON: hello");
  expect([missing.exitCode, talking.exitCode]).toEqual([1, 1]);
});
