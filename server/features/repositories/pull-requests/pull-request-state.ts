import type { SessionPullRequest } from "../../../../generated/gateway/types.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { OBJECT_ID } from "../../../sessions/git/checkpoint.ts";
import type { CodeHost, HostedPullRequest } from "./hosts/code-host.ts";

/**
 * Returns a pull request with the checks of a commit, in a stable order. If they cannot be read, the known ones stay: a token need not
 * have access to checks.
 */
export async function withChecks(
  host: CodeHost,
  { number, url, title, state, draft, head, base }: HostedPullRequest,
  commit: string,
  known: SessionPullRequest | null,
): Promise<SessionPullRequest> {
  const checks = await host.checks({ number, commit }).catch((error: unknown) => {
    if (!(error instanceof GatewayError)) throw error;
    return known?.commit === commit ? known.checks : [];
  });
  const keyOf = (check: (typeof checks)[number]) => `${check.name}\0${check.url ?? ""}`;
  return { number, url, title, state, draft, head, base, commit, checks: checks.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1)) };
}

/**
 * Reads the current state of a pull request.
 *
 * @param outdated a commit that has just been replaced. Hosts report it for some seconds after a push
 * @throws GatewayError NOT_FOUND if the repository has moved, and the number is that of another pull request there
 */
export async function readCurrentState(host: CodeHost, known: SessionPullRequest, outdated?: string): Promise<SessionPullRequest> {
  const found = await host.read(known.number);
  if (found.url !== known.url && found.head !== known.head) {
    throw new GatewayError("NOT_FOUND", "The pull request is at a former location of the repository. Open a new one.");
  }
  const isCurrent = found.commit !== null && OBJECT_ID.test(found.commit) && (found.commit !== outdated || found.state !== "open");
  return withChecks(host, found, isCurrent ? found.commit : known.commit, known);
}
