import type { ClusterAccess } from "../../core/config/cluster.ts";
import { createLogger } from "../../core/observability/logger.ts";
import { type Peer, Unreachable } from "../../core/util/gateways.ts";
import type { Query } from "../database/database.ts";
import { PeerCalls } from "../peers/peer-calls.ts";
import { KEY_HEADER } from "../peers/peer-server.ts";
import { RUNNING_TURNS } from "./cluster-register.ts";

/** Time limits for a gateway to show that it responds, and for the call, in ms. */
const PROBE_MS = 5000;
const CALL_MS = 60_000;

const LIKELY_RUNNING = "SELECT id, address FROM beats JOIN gateways ON id = gateway ORDER BY draining, at DESC LIMIT 3";

/**
 * Calls a function of one running gateway, from a process that is not a gateway. The call is sent at most once.
 *
 * @throws Unreachable with a message for the operator; GatewayError
 */
export async function callAnyGateway<Result>(query: Query, { peerKey }: ClusterAccess, name: string, request: unknown): Promise<Result> {
  const server = { headers: { [KEY_HEADER]: peerKey }, relay: () => undefined };
  const calls = new PeerCalls({ id: "", server, sync: () => Promise.resolve(), logger: createLogger("silent") });
  const problems: string[] = [];
  try {
    for (const peer of await query<Peer>(LIKELY_RUNNING)) {
      const failure = await calls.callWithin(peer, RUNNING_TURNS, null, PROBE_MS).then(
        () => null,
        (error: Error) => (error.cause instanceof Error ? error.cause : error),
      );
      if (failure === null) return await calls.callWithin<Result>(peer, name, request, CALL_MS).catch(unknownOutcome);
      problems.push(`\n  ${peer.address}: ${failure.message}`);
    }
  } finally {
    calls.close();
  }
  if (problems.length === 0) throw new Unreachable("No gateway of this cluster is running. Start one: it runs the command.");
  throw new Unreachable(
    `No gateway answers. Run the command where their peer ports can be reached, with their PEER_KEY.${problems.join("")}`,
  );
}

function unknownOutcome(error: unknown): never {
  if (!(error instanceof Unreachable)) throw error;
  throw new Unreachable("The gateway did not answer. Check whether the command has taken effect before you repeat it.");
}
