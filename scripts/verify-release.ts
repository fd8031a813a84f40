import { spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { tmpdir } from "node:os";

/*
 * Runs in full, with new seeds and with files on a disk, the checks of which `.ci/run` runs a sample: `npm run verify:release [-- SEED]`. Takes about
 * two hours.
 */

const seed = Number(process.argv[2] ?? randomInt(10_000, 1_000_000_000));
const SCRIPTS = [
  ["test"],
  ["test:e2e"],
  ["test:long"],
  ["test:conformance"],
  ["test:browser"],
  ["test:cluster"],
  ["test", "--prefix", "conformance/documents"],
  ["conformance:all"],
  ["verify:agents"],
  ["simulate", "--", "--from", String(seed), "--seeds", "4000"],
  ["simulate:cluster", "--", "--seed", String(seed), "--seeds", "10000"],
  ["conformance:cluster"],
  ["concordance:chaos", "--", "--seconds", "300", "--seed", String(seed)],
];

const failed = SCRIPTS.filter((script) => {
  console.log(`\n=== npm run ${script.join(" ")}`);
  return (
    spawnSync("npm", ["run", "--silent", ...script], {
      stdio: "inherit",
      env: { ...process.env, FULL: "1", TMPDIR: tmpdir(), SEED: String(seed) },
    }).status !== 0
  );
});
console.log(`\n${SCRIPTS.length - failed.length} of ${SCRIPTS.length} passed with the seed ${seed}`);
for (const script of failed) console.log(`failed: npm run ${script.join(" ")}`);
process.exitCode = failed.length === 0 ? 0 : 1;
