import { parseArgs } from "node:util";
import { classify } from "./classify.ts";
import { asJson, asText } from "./report.ts";
import { CannotCompare, commitOf, committedSpec, git, lastRelease, readChangelog, workingSpec } from "./spec-version.ts";
import { missingSteps } from "./upgrade-steps.ts";

const USAGE = `Usage: npm run spec:diff -- [--json] GIT-REF
       npm run spec:diff -- [--json] --last-release

Compares the generated documents with those of GIT-REF, and reports for each change whether it breaks clients written for
that version.

  --last-release   compare with the last tag v*, or without tags with the commit that added the last release to CHANGELOG.md;
                   succeeds if there is no release
  --json           machine-readable output: {ref, commit, ok, missingSteps, protocols: [{protocol, versionBefore, versionAfter,
                   changes: [{kind, path, before, after, breaking, reason}]}]}

A break needs an upgrade step: the section "Unreleased" of CHANGELOG.md has its name in backticks.

Exit code: 0 if every break has one; 1 otherwise; 2 if the comparison fails.
`;

interface Arguments {
  ref: string | undefined;
  isJson: boolean;
}

/** Parses the command line. `ref` is undefined if there is no release to compare with. */
async function readArguments(root: string): Promise<Arguments> {
  const { values, positionals } = parsed();
  if (values["last-release"] && positionals.length === 0) {
    const { ref, note } = await lastRelease(root);
    console.error(note);
    return { ref, isJson: values.json };
  }
  const [ref, ...others] = positionals;
  if (ref === undefined || others.length > 0 || values["last-release"]) throw new CannotCompare(USAGE.trim());
  return { ref, isJson: values.json };
}

function parsed() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { json: { type: "boolean", default: false }, "last-release": { type: "boolean", default: false } },
    });
  } catch (error) {
    throw new CannotCompare(`${(error as Error).message}\n\n${USAGE.trim()}`);
  }
}

try {
  const root = (await git(process.cwd(), "rev-parse", "--show-toplevel"))?.trim();
  if (root === undefined) throw new CannotCompare("Not a git repository.");
  const { ref, isJson } = await readArguments(root);
  if (ref !== undefined) {
    const commit = await commitOf(root, ref);
    const protocols = classify(await committedSpec(root, commit, ref), await workingSpec(root));
    const missing = missingSteps(protocols, readChangelog(root));
    console.log(isJson ? asJson(ref, commit, protocols, missing) : asText(ref, protocols, missing));
    process.exitCode = missing.length > 0 ? 1 : 0;
  } else if (isJson) console.log(JSON.stringify({ ref: null, commit: null, ok: true, missingSteps: [], protocols: [] }));
} catch (error) {
  if (!(error instanceof CannotCompare)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
