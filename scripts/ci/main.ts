import { constants } from "node:os";
import { readRunNumber, SHARDS, shardOfRun } from "../test/shards.ts";
import { automaticTestFiles } from "../test/suites.ts";
import { baseOfSubmission, changesSince } from "./changes.ts";
import { testsOfChanges } from "./plan.ts";
import { installPrograms } from "./programs.ts";
import { verifyRelease } from "./release.ts";
import { printSection } from "./steps.ts";
import { checkSubmission } from "./submission.ts";
import { finish, TestRun } from "./test-run.ts";

const USAGE = `Usage:
  .ci/run [SHARD]                    run what a submission has to pass; the shards are 1 to ${SHARDS}
  npm run test:changed               run the changed test files, and all tests beside changed code
  npm run verify:release [-- SEED]   run everything in full, or resume doing so

Changes count from the commit in the variable BASE, or else from the last raise of .ci/number.`;

function readChanges(): string[] {
  const base = process.env["BASE"] || baseOfSubmission();
  console.log(`Changes count from ${base}.`);
  return changesSince(base);
}

async function testChanges(): Promise<void> {
  const [run, files] = [new TestRun(), testsOfChanges(readChanges(), automaticTestFiles())];
  if (files.length > 0) run.note(await installPrograms(files, run.folder));
  printSection("selected", files);
  await run.run(`test files: ${files.length}`, files);
  finish(run.passed, run.failures);
}

async function main(command: string | undefined, args: readonly string[]): Promise<void> {
  const number = args.length === 1 && /^\d+$/.test(args[0] ?? "") ? Number(args[0]) : undefined;
  if (args.length > 0 && number === undefined) throw new Error(`Unexpected arguments: ${args.join(" ")}\n${USAGE}`);
  if (command === "release") return verifyRelease(number);
  if (command === "changed" && number === undefined) return testChanges();
  const shard = number ?? shardOfRun(readRunNumber());
  if (command !== "submission" || shard < 1 || shard > SHARDS) throw new Error(USAGE);
  return checkSubmission(shard, readChanges());
}

// An exit removes the temporary folders, which the default action of a signal would leave.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.once(signal, () => process.exit(128 + constants.signals[signal]));
if (!process.stdout.isTTY) process.env["NO_COLOR"] = "1";

await main(process.argv[2], process.argv.slice(3)).catch((error: Error) => {
  if (process.argv[2] === "submission") return finish(0, [error.message]);
  console.error(error.message);
  process.exitCode = 1;
});
