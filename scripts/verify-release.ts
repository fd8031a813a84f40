import { spawnSync } from "node:child_process";
import { randomInt } from "node:crypto";

/*
 * Runs in full, and with new seeds, the checks of which `.ci/run` runs a sample: `npm run verify:release [-- SEED]`. Takes about
 * an hour.
 */

const seed = Number(process.argv[2] ?? randomInt(10_000, 1_000_000_000));
const SCRIPTS = [
  ["conformance:all"],
  ["conformance:mutants"],
  ["verify:agents"],
  ["simulate", "--", "--from", String(seed), "--seeds", "4000"],
  ["simulate:cluster", "--", "--seed", String(seed), "--seeds", "10000"],
  ["conformance:cluster"],
  ["test:cluster", "--", "cluster/faults"],
  ["concordance:chaos", "--", "--seconds", "300", "--seed", String(seed)],
  ["test:long", "--", "server/core/jobs/kills", "server/test/mixed-load", "server/test/crash", "concordance/differential"],
];

const failed = SCRIPTS.filter((script) => {
  console.log(`\n=== npm run ${script.join(" ")}`);
  return (
    spawnSync("npm", ["run", "--silent", ...script], {
      stdio: "inherit",
      env: { ...process.env, KILLS: "50", ROUNDS: "10", SEQUENCES: "200", SEED: String(seed) },
    }).status !== 0
  );
});
console.log(`\n${SCRIPTS.length - failed.length} of ${SCRIPTS.length} passed with the seed ${seed}`);
for (const script of failed) console.log(`failed: npm run ${script.join(" ")}`);
process.exitCode = failed.length === 0 ? 0 : 1;
