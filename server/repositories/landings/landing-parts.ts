import { requirePermission } from "../../core/request/authorize.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { Requester } from "../../sessions/api/background/member-call.ts";
import type { SessionKey, SessionOperation } from "../../sessions/directory/owner-calls.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { AutomationCosts } from "../jobs/automation-costs.ts";
import type { JobParts } from "../jobs/job-parts.ts";
import type { repositoriesModule } from "../repositories-module.ts";
import type { Reviews } from "../reviews/reviews.ts";
import type { TestRuns } from "../test-runs/test-runs-module.ts";
import type { EndedRun } from "../test-runs/test-worker.ts";
import type { LoggedState } from "./fork-point.ts";
import type { LandingEvent } from "./landing-events.ts";
import type { LandingKey, LandingStore } from "./landing-store.ts";
import type { Candidate, Entry, StoredLanding } from "./stored-landing.ts";

type DeliveryServices = ReturnType<typeof repositoriesModule>["delivery"];

export interface StepRequest extends SessionKey, Required<LandingKey> {
  /** Set if a leader asks a member of its batch to prepare its merge. */
  readonly enlisting?: { readonly leader: Entry["leader"]; readonly candidate: Candidate; readonly note: string };
}

/** Services that the endpoints and jobs of landings share. */
export interface LandingParts extends JobParts, TestRuns, DeliveryServices {
  readonly store: LandingStore;
  readonly reviews: Reviews;
  readonly automationCosts: AutomationCosts;
  /** Does the present phase of a landing on the owner of its session. Returns null if it has left the step, or has ended. */
  readonly runStep: (request: StepRequest, signal: AbortSignal) => Promise<LandingEvent | null>;
  /** Runs the fix command of a landing on a tree of its session's store, on a worker. */
  readonly runFix: (request: SessionKey & Required<LandingKey> & { readonly tree: string }, signal: AbortSignal) => Promise<EndedRun>;
  readonly readStates: SessionOperation<object, LoggedState[]>;
}

/** Whether a landing needs `credential:manage`. Pure. */
export function writesServer(way: StoredLanding["way"], { stopBeforeMerge }: { readonly stopBeforeMerge?: boolean }): boolean {
  return way !== "folder" && !stopBeforeMerge;
}

/** A landing needs the permissions of the merge that a person would do instead. @throws GatewayError FORBIDDEN */
export async function requireMerger(
  { apiKeys }: LandingParts,
  { membership }: SessionCall,
  { keyId }: Requester,
  { way, options }: Pick<StoredLanding, "way"> & { readonly options: { readonly stopBeforeMerge: boolean } },
): Promise<void> {
  if (!writesServer(way, options)) return;
  const { tenantId, userId } = membership;
  requirePermission(membership, "credential:manage", "The landing writes the base at the server. ");
  if (keyId !== undefined && !(await apiKeys.permissionsOf({ tenantId, userId, keyId })).includes("credential:manage")) {
    throw new GatewayError("FORBIDDEN", "The API key of the approval can no longer merge.");
  }
}
