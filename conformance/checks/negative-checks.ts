import type { CaseResult, Surface } from "../negatives/case.ts";
import { runConcordance, runGateway, type SurfaceResults } from "../negatives/run.ts";
import type { Check } from "../runner/check.ts";
import type { CheckContext } from "../runner/check-context.ts";
import { RuleBroken } from "../runner/connection.ts";

/** Maximum number of failures reported for a surface. */
const MAX_REPORTED = 5;

/** Checks of all field constraints, with cases generated from the spec. */
export const NEGATIVE_CHECKS: readonly Check[] = [
  negative("gateway", "ws", "WS-FIELD-1", onGateway),
  negative("rest", "gateway-rest", "REST-FIELD-1", onGateway),
  negative("acp", "acp", "ACP-FIELD-1", onGateway),
  negative("concordance", "stream", "CC-FIELD-1", onConcordance),
  negative("concordance", "concordance-rest", "CC-FIELD-1", onConcordance),
];

function negative(
  profile: string,
  surface: Surface,
  rule: string,
  run: (context: CheckContext, surface: Surface) => Promise<SurfaceResults[]>,
): Check {
  return {
    id: `${profile}/negatives/${surface}`,
    covers: [rule],
    about: "Every field of every request is rejected if it violates a constraint, and accepted at its limit.",
    // Accepted cases change the store, so it must not be shared.
    needs: profile === "concordance" ? { nodes: 1 } : { ownTenant: true },
    async run(context) {
      const verdicts = (await run(context, surface)).flatMap((one) => one.verdicts);
      const failed = verdicts.filter(({ verdict }) => verdict === "failed");
      const [first] = failed;
      if (first === undefined) return;
      throw new RuleBroken({
        rule,
        what: `${failed.length} of ${verdicts.length} cases fail: ${failed.slice(0, MAX_REPORTED).map(caseName).join(", ")}.`,
        expected: first.expected,
        received: first.received,
      });
    },
  };
}

async function onGateway(context: CheckContext, surface: Surface): Promise<SurfaceResults[]> {
  const server = { url: await context.servers.url("gateway"), token: await context.servers.token("owner", "gateway") };
  return runGateway(context.spec.gateway, server, [surface]);
}

async function onConcordance(context: CheckContext, surface: Surface): Promise<SurfaceResults[]> {
  const server = { url: await context.servers.url("concordance"), token: await context.servers.token("full", "concordance") };
  return runConcordance(context.spec.concordance, server, [surface]);
}

function caseName({ caseId }: CaseResult): string {
  return caseId;
}
