import { parseArgs } from "node:util";
import { FLAWS, type Flaw } from "./flaws.ts";
import { simulateScale } from "./scale.ts";
import { simulate } from "./simulation.ts";

/*
 * npm run simulate:cluster -- --seeds 10000            ownership and commits under random faults
 * npm run simulate:cluster -- --seed 7 --flaw NAME     one run, with a planted flaw
 * npm run simulate:cluster -- --scale                  3 to 1,000 gateways on one database
 */

const SIZES = [3, 10, 30, 100, 300, 1000];
const EXIT_USAGE = 64;

const { values } = parseArgs({
  options: { seeds: { type: "string" }, seed: { type: "string" }, flaw: { type: "string" }, scale: { type: "boolean" } },
});
const first = Number(values.seed ?? 1);
const count = Number(values.seeds ?? (values.seed === undefined ? 1000 : 1));
if (
  !Number.isSafeInteger(first) ||
  !(Number.isSafeInteger(count) && count > 0) ||
  (values.flaw !== undefined && !Object.hasOwn(FLAWS, values.flaw))
) {
  console.error(`--seed and --seeds take a whole number, --flaw one of: ${Object.keys(FLAWS).join(", ")}.`);
  process.exitCode = EXIT_USAGE;
} else if (values.scale) printScale();
else runSeeds((values.flaw ?? null) as Flaw | null);

function runSeeds(flaw: Flaw | null): void {
  const total = { events: 0, takeovers: 0 };
  for (let seed = first; seed < first + count; seed++) {
    const { violation, events, takeovers } = simulate(seed, flaw);
    if (violation !== null) {
      console.error(`Seed ${seed}. ${violation}`);
      process.exitCode = 1;
      return;
    }
    total.events += events;
    total.takeovers += takeovers;
  }
  console.log(`${count} seeds, ${total.events} events, ${total.takeovers} takeovers: no invariant was violated.`);
}

function printScale(): void {
  const percent = (share: number) => `${Math.round(share * 100)} %`;
  console.log(
    "| gateways | PostgreSQL: commits | news | heartbeats | each gateway: following news | a commit, p50 | gateways with held agents |",
  );
  console.log(`|${" ---: |".repeat(7)}`);
  for (const size of SIZES) {
    const { database, applying, commitMs, disturbed } = simulateScale(size);
    const shares = [database.events, database.changes, database.heartbeats, applying].map(percent);
    console.log(`| ${[size.toLocaleString("en"), ...shares, `${commitMs.toFixed(1)} ms`, disturbed].join(" | ")} |`);
  }
}
