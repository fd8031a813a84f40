import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { loadChecks } from "../../../conformance/checks/load-checks.ts";
import type { Check, Outcome } from "../../../conformance/runner/check.ts";
import { applyExpectedFailures, type ExpectedFailure, type ReportedOutcome } from "../../../conformance/runner/expected-failures.ts";
import { loadTraces } from "../../../conformance/runner/load-traces.ts";
import { runChecks } from "../../../conformance/runner/run-checks.ts";
import { selectChecks } from "../../../conformance/runner/select-checks.ts";
import type { Spec } from "../../../conformance/spec/spec.ts";
import { OWN_AGENT, OWN_CONCORDANCE } from "../../../conformance/target/own-servers.ts";
import { StartedTarget } from "../../../conformance/target/started-target.ts";
import type { ServerRequirements, Target } from "../../../conformance/target/target.ts";
import type { Step } from "../../../conformance/trace/format.ts";
import { toLasting } from "./replacement.ts";

export interface ClusterRun {
  readonly spec: Spec;
  readonly postgresUrl: string;
  /** Bucket for a front and three workers. Without it, three gateways share a folder. */
  readonly objectsUrl?: string | undefined;
  /** Patterns of `--only`; none for all checks of the gateway. */
  readonly only: readonly string[];
  /** File for the exit codes of replaced gateways. Without it, none is replaced. */
  readonly replacements?: string;
  /** Replaces the long `TAKEOVER_TIME` of the checks. */
  readonly takeoverTime?: string | undefined;
  readonly onResult?: (result: ReportedOutcome) => void;
  /** Called before a check is repeated because a replacement has disconnected it. */
  readonly onRepeat?: (outcome: Outcome) => void;
}

const LAUNCHER = fileURLToPath(new URL("gateways.ts", import.meta.url));
const EXPECTED = new URL("../../../conformance/expected-failures.json", import.meta.url);
/** Checks that need a connection for longer than a gateway lives while they are replaced, beside those that mostly wait. */
const OUTLASTING = ["acp/http/idle"];
/**
 * A drain rejects requests, closes connections, and ends idle agents and sign-ins. The repetition shows whether there was another cause.
 * `OUTCOME_UNKNOWN` does not indicate that: the spec reserves it for a gateway that fails.
 */
const SIGNS_OF_DRAIN =
  /\b(server_shutdown|SHUTTING_DOWN|GATEWAY_RESTARTED|1001|503|inactive|connection (was )?(closed|stopped)|did not answer|hang up|ECONNRESET|gateway has ended)\b/;

/** Runs checks of the conformance suite with each connection to another of three gateways, or to the front of three workers. */
export async function runOnCluster(run: ClusterRun): Promise<ReportedOutcome[]> {
  const { spec, postgresUrl, objectsUrl, only, replacements, takeoverTime, onResult, onRepeat } = run;
  const profiles = spec.profiles.filter((profile) => profile !== "concordance");
  const expected = JSON.parse(await readFile(EXPECTED, "utf8")) as ExpectedFailure[];
  const replace = replacements === undefined ? [] : ["--replace", replacements];
  const bucket = objectsUrl === undefined ? [] : ["--bucket", objectsUrl];
  const takeover = takeoverTime === undefined ? [] : ["--takeover", takeoverTime];
  const needProcess = replacements === undefined ? [] : await placesThatNeedProcess();
  const lasting = new WeakSet<ServerRequirements>();
  const target = await startTarget([process.execPath, LAUNCHER, "--postgres", postgresUrl, ...bucket, ...replace, ...takeover], lasting);
  const asLasting = (check: Check): Check => {
    const needs = { ...check.needs };
    lasting.add(needs);
    return { ...check, needs };
  };
  const results: ReportedOutcome[] = [];
  try {
    let checks = selectChecks(await loadChecks(), profiles, only);
    if (replacements !== undefined)
      checks = checks.map((check) => (check.waits || OUTLASTING.includes(check.id) ? asLasting(check) : check));
    while (checks.length > 0) {
      const disturbed: Check[] = [];
      await runChecks(spec, target, checks, (outcome) => {
        const [result] = applyExpectedFailures([outcome], expected) as [ReportedOutcome];
        if (result.isFailure && replacements !== undefined && !lasting.has(outcome.check.needs) && hasMetDrain(outcome, needProcess)) {
          disturbed.push(asLasting(outcome.check));
          onRepeat?.(outcome);
        } else {
          results.push(result);
          onResult?.(result);
        }
      });
      checks = disturbed;
    }
  } finally {
    await target.end();
  }
  return results;
}

/** Returns a target whose configuration is in PostgreSQL, except for the checks that stop Concordance. @param lasting needs of lasting clients */
async function startTarget(gateway: readonly string[], lasting: WeakSet<ServerRequirements>): Promise<Target> {
  const usual = await StartedTarget.start({ gateway, concordance: null, agent: OWN_AGENT });
  const withConcordance = await StartedTarget.start({ gateway, concordance: OWN_CONCORDANCE, agent: OWN_AGENT });
  return {
    parallel: usual.parallel,
    async servers(needs) {
      const servers = await (needs.nodes === undefined ? usual : withConcordance).servers(needs);
      return lasting.has(needs) ? Object.assign(servers, { localAddress: toLasting(servers.localAddress) }) : servers;
    },
    end: async () => void (await Promise.all([usual.end(), withConcordance.end()])),
  };
}

/** Whether a failure may be the effect of a drain, which the protocol allows at any time. Checks do not reconnect. */
function hasMetDrain({ what, received, place = "" }: Outcome, needProcess: readonly string[]): boolean {
  return needProcess.includes(place) || SIGNS_OF_DRAIN.test(JSON.stringify([what, received]));
}

/**
 * Returns the places of the steps that ask for a process of an earlier one. That ends when its session moves (docs/operate/workers.md),
 * and REST shows no sign.
 */
export async function placesThatNeedProcess(): Promise<string[]> {
  const needsProcess = (step: Step) =>
    "request" in step && ["GET", "DELETE"].includes(step.request.method) && /\/processes\b/.test(step.request.path);
  return (await loadTraces()).flatMap(({ id, steps }) =>
    steps.filter(({ step }) => needsProcess(step)).map(({ line }) => `${id}.ndjson:${line}`),
  );
}
