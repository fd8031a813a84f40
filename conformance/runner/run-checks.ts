import type { Spec } from "../spec/spec.ts";
import { MissingPrerequisite, type Target, type TargetServers } from "../target/target.ts";
import { type Check, type Outcome, profileOf } from "./check.ts";
import { CheckContext, schemasOf } from "./check-context.ts";
import { RuleBroken } from "./connection.ts";
import { redact } from "./redact.ts";

/**
 * Runs checks against a target, as many in parallel as it allows, plus those that only wait for timeouts. Returns the outcomes in
 * the order of the checks.
 */
export async function runChecks(
  spec: Spec,
  target: Target,
  checks: readonly Check[],
  onOutcome: (outcome: Outcome) => void = () => undefined,
): Promise<Outcome[]> {
  const schemas = schemasOf(spec);
  const outcomes: Outcome[] = [];
  const run = async (index: number) => {
    const check = checks[index] as Check;
    const outcome = await runCheck(check, (servers) => new CheckContext(spec, servers, profileOf(check), schemas), target);
    outcomes[index] = outcome;
    onOutcome(outcome);
  };
  const isBeside = (index: number) => target.parallel > 1 && checks[index]?.waits === true;
  const queue = [...checks.keys()].filter((index) => !isBeside(index));
  const work = async () => {
    for (let index = queue.shift(); index !== undefined; index = queue.shift()) await run(index);
  };
  const waiting = [...checks.keys()].filter(isBeside).map(run);
  await Promise.all([...waiting, ...Array.from({ length: target.parallel }, work)]);
  return outcomes;
}

async function runCheck(check: Check, contextFor: (servers: TargetServers) => CheckContext, target: Target): Promise<Outcome> {
  const began = performance.now();
  const tokens = new Set<string>();
  const ended = (rest: Omit<Outcome, "check" | "ms">): Outcome => ({
    check,
    ms: performance.now() - began,
    ...(redact(rest, tokens) as typeof rest),
  });
  try {
    const servers = recordingTokens(await target.servers(check.needs), tokens);
    const context = contextFor(servers);
    try {
      await check.run(context);
    } finally {
      await context.end();
      await servers.end();
    }
    return ended({ status: "passed", ...(context.note === undefined ? {} : { note: context.note }) });
  } catch (error) {
    if (error instanceof RuleBroken) {
      const { violation, place } = error;
      return ended({ status: "failed", ...violation, ...(place === undefined ? {} : { place }) });
    }
    // The text is the suite's own, and a short token such as "any" must not garble it.
    if (error instanceof MissingPrerequisite) return { ...ended({ status: "missing" }), what: error.message };
    return ended({ status: "broken", what: error instanceof Error ? error.message : String(error) });
  }
}

/** Records the tokens that a target hands out, so that reports can redact them. */
function recordingTokens(servers: TargetServers, tokens: Set<string>): TargetServers {
  return {
    localAddress: servers.localAddress,
    names: servers.names,
    filter: servers.filter,
    url: (service, node) => servers.url(service, node),
    token: async (identity, service) => {
      const token = await servers.token(identity, service);
      tokens.add(token);
      return token;
    },
    control: (how, service, node) => servers.control(how, service, node),
    process: (service, node) => servers.process(service, node),
    end: () => servers.end(),
  };
}
