import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { ROOT } from "../build/bundles.ts";
import { changesSince, git } from "../ci/changes.ts";
import { printSection } from "../ci/steps.ts";
import { commitOf, committedSpec, workingSpec } from "../spec-diff/spec-version.ts";
import { untestedDenials } from "../test/denials.ts";
import { CHANGED_NAMES } from "../test/only-changed.ts";
import { changedTypes, concernedParts } from "./concerned.ts";
import { runTests } from "./run-tests.ts";
import { writeTypeProject } from "./type-project.ts";

/** Runs a command. Returns its output if it fails. */
function run(command: string, args: readonly string[] = []): string[] {
  console.log(`... ${command}`);
  const [program = "", ...words] = command.split(" ");
  const { status, stdout, stderr, error } = spawnSync(program, [...words, ...args], { encoding: "utf8", maxBuffer: 2 ** 28 });
  return status === 0 ? [] : [`${command}\n${error?.message ?? (stdout + stderr).trim()}`];
}

/** Generates, and checks the changes since a commit. Returns what is missing, up to the first stage that the next one depends on. */
async function check(ref: string): Promise<string[]> {
  const base = await commitOf(ROOT, ref);
  const errors = run("npm run -s generate");
  if (errors.length > 0) return errors;
  // These modules load generated files.
  const { completeExampleFiles } = await import("../../spec/test/complete-examples.ts");
  const { checkConformance, SPEC_TESTS, serverTests, traceRules } = await import("./checks.ts");
  const completed = completeExampleFiles();
  for (const path of completed) console.log(`Completed ${path}. Review its values.`);
  const changes = changesSince(base).filter(existsSync);
  const [{ document: before }, { document: after }] = [await committedSpec(ROOT, base, ref), await workingSpec(ROOT)];
  const parts = concernedParts(before, after);
  process.env[CHANGED_NAMES] = [
    ...parts.map(({ name }) => name.split(" ").at(-1)),
    ...after.protocols.flatMap((protocol) => changedTypes(before, protocol)),
    ...changes.flatMap((path) => /^spec\/examples\/(?:concordance\/)?(\w+)/.exec(path)?.[1] ?? []),
  ].join(" ");
  const missing = [
    ...(completed.length > 0 ? run("npm run -s generate") : []),
    ...run("tsc --singleThreaded --project", [writeTypeProject(changes)]),
    ...run("node scripts/check-doc-comments.ts"),
    ...run("node scripts/check-terms.ts"),
    ...run("biome check --no-errors-on-unmatched", changes),
    ...run("npm run -s spec:diff -- --last-release"),
    ...run("npm run -s conformance:coverage"),
    ...(await traceRules()),
  ];
  const titles = [...new Set(parts.map(({ title }) => title))].join(", ");
  console.log(`... tests. Changed since ${ref}: ${titles || "no behaviour of the spec"}`);
  const { failures, denials } = await runTests({ ...SPEC_TESTS, ...(missing.length === 0 && serverTests(parts, changes)) });
  missing.push(...failures.filter((failure) => failure.split(":", 1).join() in SPEC_TESTS));
  if (missing.length > 0) return [...missing, "Then run this command again, which continues with the tests of the server."];
  const untested = untestedDenials(denials).filter((site) => isNew(site, base, changes));
  return [
    ...failures,
    ...(await checkConformance(parts, changes)),
    ...untested.map((site) => `Add a test to npm test that makes this access check reject: ${site}`),
  ];
}

/** Returns true if a line, given as `path:line  code`, was added since a commit. */
function isNew(site: string, base: string, changes: readonly string[]): boolean {
  const [, path = "", code = ""] = /^(.*?):\d+ {2}(.*)$/.exec(site) ?? [];
  if (!changes.includes(path)) return false;
  // A file that git does not track yet has no diff.
  const diff = git(["diff", base, "--", path]);
  return diff === "" || diff.split("\n").some((line) => line.startsWith("+") && line.includes(code));
}

// The compiler is written in Go, and needs most of its memory until it exits.
process.env["GOGC"] ??= "400";
const missing = await check(process.argv[2] ?? "HEAD").catch((error: Error) => [error.message]);
const items = missing.map((text) => `* ${text.replaceAll("\n", "\n    ")}`);
printSection("still missing", items);
if (missing.length === 0) console.log("Nothing is missing. Review and commit the files that git status lists.");
process.exitCode = missing.length === 0 ? 0 : 1;
