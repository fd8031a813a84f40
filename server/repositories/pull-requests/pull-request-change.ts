import { setTimeout as sleep } from "node:timers/promises";
import type { JournalData, SessionPullRequest } from "../../../generated/gateway/types.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { orElse } from "../failures.ts";
import type { CodeHost } from "../hosts/code-host.ts";

/** Pauses between the reads that confirm a change, in ms. Hosts lag, and some merge in the background. */
const CONFIRM_DELAYS_MS = [250, 500, 1000, 2000, 4000, 8000];

/** Access to the pull request of a session, for one request that changes it at its host. */
export interface Change {
  readonly host: CodeHost;
  /** State before the change. Its `merge` and `feedback` may be outdated. */
  readonly current: SessionPullRequest;
  /** Names of the checks that may still appear for its commit. */
  readonly expectedChecks: readonly string[];
  /** Whether the session has created the branch of the pull request. */
  ownsBranch(): Promise<boolean>;
  store(pullRequest: SessionPullRequest): Promise<void>;
  /** Reads the pull request with its details from the host, and stores it. */
  reread(): Promise<SessionPullRequest>;
  /** Records who has made the change. At the host, all members have the account of the token. */
  audit<Type extends keyof JournalData & `pull_request.${string}`>(type: Type, data: JournalData[Type]): Promise<void>;
}

/**
 * Waits until a host shows the result of a request.
 *
 * @param result clause for the message of the error, such as "the branch is deleted"
 * @param isShown reads from the host
 * @throws GatewayError INVALID_STATE if the host rejects the request or does not show its result; other errors of a `CodeHost`
 */
export async function confirm(request: Promise<void>, result: string, isShown: () => Promise<boolean>): Promise<void> {
  const check = () => isShown().catch(orElse(false));
  try {
    await request;
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error;
    // The change may have outlasted the request.
    if (error.code === "INTEGRATION_UNAVAILABLE" && (await check())) return;
    throw error.code === "INVALID_MESSAGE" ? new GatewayError("INVALID_STATE", error.message) : error;
  }
  if (await check()) return;
  for (const delay of CONFIRM_DELAYS_MS) {
    await sleep(delay);
    if (await check()) return;
  }
  const advice = "Check the pull request before you try again.";
  throw new GatewayError("INVALID_STATE", `The server accepted the request, but has not confirmed that ${result}. ${advice}`);
}
