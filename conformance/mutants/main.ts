import { loadChecks } from "../checks/load-checks.ts";
import { readSpec } from "../spec/spec.ts";
import { withOwnServers } from "../target/own-servers.ts";
import { MUTANTS } from "./all-mutants.ts";
import { mutantTable, runMutants } from "./run-mutants.ts";

/*
 * Runs the suite against servers that each violate one requirement: `npm run conformance:mutants [-- NAME…]`. A mutant that
 * passes reveals a missing check.
 */

const names = process.argv.slice(2);
const unknown = names.filter((name) => !MUTANTS.some((mutant) => mutant.name === name));
if (unknown.length > 0) {
  process.stderr.write(`Unknown mutant: ${unknown.join(", ")}.\n`);
  process.exit(2);
}
const mutants = MUTANTS.filter(({ name }) => names.length === 0 || names.includes(name));
const spec = await readSpec();
const checks = await loadChecks();
const verdicts = await withOwnServers((target) =>
  runMutants(spec, target, checks, mutants, ({ mutant, isCaught }) => {
    process.stderr.write(`${isCaught ? "✓" : "✗"} ${mutant.name}\n`);
  }),
);
process.stdout.write(mutantTable(verdicts));
const escaped = verdicts.filter(({ isCaught }) => !isCaught);
process.stdout.write(
  `\n${verdicts.length - escaped.length} of ${verdicts.length} mutants were detected by the requirement that they violate\n`,
);
process.exitCode = escaped.length === 0 ? 0 : 1;
