import type { Check } from "../runner/check.ts";
import { loadTraces } from "../runner/load-traces.ts";
import { traceCheck } from "../runner/run-trace.ts";
import { PROPERTY_CHECKS } from "./all-checks.ts";

/** Loads all checks, both traces and programs, sorted by id. @throws TraceError */
export async function loadChecks(): Promise<Check[]> {
  return [...(await loadTraces()).map(traceCheck), ...PROPERTY_CHECKS].toSorted((a, b) => (a.id < b.id ? -1 : 1));
}
