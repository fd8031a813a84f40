import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { loadChecks } from "../../../conformance/checks/load-checks.ts";
import type { Outcome } from "../../../conformance/runner/check.ts";
import { applyExpectedFailures, type ExpectedFailure, type ReportedOutcome } from "../../../conformance/runner/expected-failures.ts";
import { runChecks } from "../../../conformance/runner/run-checks.ts";
import { selectChecks } from "../../../conformance/runner/select-checks.ts";
import type { Spec } from "../../../conformance/spec/spec.ts";
import { OWN_CONCORDANCE } from "../../../conformance/target/own-servers.ts";
import { StartedTarget } from "../../../conformance/target/started-target.ts";
import type { Target } from "../../../conformance/target/target.ts";

export interface ClusterRun {
  readonly spec: Spec;
  readonly postgresUrl: string;
  /** Patterns of `--only`; none for all checks of the gateway. */
  readonly only: readonly string[];
  /** File for the exit codes of replaced gateways. Without it, none is replaced. */
  readonly replacements?: string;
  readonly onResult?: (result: ReportedOutcome) => void;
  /** Called before a check is repeated because a replacement has disconnected it. */
  readonly onRepeat?: (outcome: Outcome) => void;
}

const LAUNCHER = fileURLToPath(new URL("three-gateways.ts", import.meta.url));
/** Number of attempts of a check that replacements disconnect. */
const ATTEMPTS = 3;
/** Checks that need one connection for longer than a gateway lives while they are replaced. */
const OUTLASTING = ["gateway-v1/joined-sessions/limit", "acp-v1/http/idle"];

/** Runs checks of the conformance suite with each connection to another of three gateways. */
export async function runOnCluster({ spec, postgresUrl, only, replacements, onResult, onRepeat }: ClusterRun): Promise<ReportedOutcome[]> {
  const profiles = spec.profiles.filter((profile) => !profile.startsWith("concordance"));
  const lists = await Promise.all(["../../../conformance/expected-failures.json", "expected-failures.json"].map(readExpected));
  const replace = replacements === undefined ? [] : ["--replace", replacements];
  const target = await startTarget([process.execPath, LAUNCHER, "--postgres", postgresUrl, ...replace]);
  const results: ReportedOutcome[] = [];
  try {
    let checks = selectChecks(await loadChecks(), profiles, only);
    if (replacements !== undefined) checks = checks.filter(({ id }) => !OUTLASTING.includes(id));
    for (let attempt = 1; checks.length > 0; attempt++) {
      const disconnected: typeof checks = [];
      await runChecks(spec, target, checks, (outcome) => {
        const [result] = applyExpectedFailures([outcome], lists.flat()) as [ReportedOutcome];
        if (result.isFailure && replacements !== undefined && attempt < ATTEMPTS && wasDisconnected(outcome)) {
          disconnected.push(outcome.check);
          onRepeat?.(outcome);
        } else {
          results.push(result);
          onResult?.(result);
        }
      });
      checks = disconnected;
    }
  } finally {
    await target.end();
  }
  return results;
}

/** Returns a target whose configuration is in PostgreSQL, except for the checks that stop Concordance. */
async function startTarget(gateway: readonly string[]): Promise<Target> {
  const usual = await StartedTarget.start({ gateway, concordance: null });
  const withConcordance = await StartedTarget.start({ gateway, concordance: OWN_CONCORDANCE });
  return {
    parallel: usual.parallel,
    servers: (needs) => (needs.nodes === undefined ? usual : withConcordance).servers(needs),
    end: async () => void (await Promise.all([usual.end(), withConcordance.end()])),
  };
}

async function readExpected(path: string): Promise<ExpectedFailure[]> {
  return JSON.parse(await readFile(new URL(path, import.meta.url), "utf8")) as ExpectedFailure[];
}

/** Whether a check has failed because it was told to reconnect, which the protocol allows at any time and checks do not do. */
function wasDisconnected({ what, received }: Outcome): boolean {
  return /\bserver_shutdown\b|\b1001\b/.test(JSON.stringify([what, received]));
}
