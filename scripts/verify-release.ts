import { spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { tmpdir } from "node:os";

/*
 * Runs in full, with new seeds and with files on a disk, the checks of which `.ci/run` runs a sample: `npm run verify:release [-- SEED]`.
 */

const [seed = String(randomInt(10_000, 1_000_000_000)), ...others] = process.argv.slice(2);
if (!/^\d+$/.test(seed) || others.length > 0) {
  console.error("Usage: npm run verify:release [-- SEED]. The seed is a whole number.");
  process.exit(2);
}

const VARIABLES = { FULL: "1", TMPDIR: tmpdir(), SEED: seed };
/** Arguments of npm. */
const STEPS = [
  "ci --prefix conformance/documents",
  "test",
  "run test:e2e",
  "run test:long",
  "run test:conformance",
  "run test:browser",
  "run test:cluster",
  "test --prefix conformance/documents",
  "run conformance:all",
  "run verify:agents",
  `run simulate -- --from ${seed} --seeds 4000`,
  `run simulate:cluster -- --seed ${seed} --seeds 10000`,
  "run conformance:cluster",
  `run concordance:chaos -- --seconds 300 --seed ${seed}`,
];

const failed = STEPS.filter((step) => {
  console.log(`\n=== npm ${step}`);
  return spawnSync("npm", step.split(" "), { stdio: "inherit", env: { ...process.env, ...VARIABLES } }).status !== 0;
});
const assignments = Object.entries(VARIABLES).map(([name, value]) => `${name}=${value}`);
console.log(`\n${STEPS.length - failed.length} of ${STEPS.length} passed with the seed ${seed}`);
for (const step of failed) console.log(`failed: ${assignments.join(" ")} npm ${step}`);
process.exitCode = failed.length === 0 ? 0 : 1;
