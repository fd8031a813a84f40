import type { Check } from "../runner/check.ts";
import { loadTraces } from "../runner/load-traces.ts";
import { traceCheck } from "../runner/run-trace.ts";
import { ACP_CHECKS } from "./acp/all-acp-checks.ts";
import { CONCORDANCE_CHECKS } from "./concordance/all-concordance-checks.ts";
import { CORE_CHECKS } from "./core/all-core-checks.ts";
import { GATEWAY_CHECKS } from "./gateway/all-gateway-checks.ts";
import { NEGATIVE_CHECKS } from "./negative-checks.ts";
import { REST_CHECKS } from "./rest/all-rest-checks.ts";

/** Checks written as programs, because a trace cannot express them. */
const PROPERTY_CHECKS: readonly Check[] = [
  ...CORE_CHECKS,
  ...GATEWAY_CHECKS,
  ...NEGATIVE_CHECKS,
  ...CONCORDANCE_CHECKS,
  ...ACP_CHECKS,
  ...REST_CHECKS,
];

/** Loads all checks, both traces and programs, sorted by id. @throws TraceError */
export async function loadChecks(): Promise<Check[]> {
  return [...(await loadTraces()).map(traceCheck), ...PROPERTY_CHECKS].toSorted((a, b) => (a.id < b.id ? -1 : 1));
}
