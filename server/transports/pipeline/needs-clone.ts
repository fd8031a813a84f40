import type { MessageType } from "../../../generated/gateway/messages.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import type { SessionForker } from "../../sessions/api/forking/session-forker.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import { type Endpoints, isAmong } from "./needs-worker.ts";

/** Maximum time for which a request that reports no progress waits for a clone, in ms. Clients and proxies would give up later. */
const CLONE_WAIT_MS = 15_000;

/** The others either need no files, or wait where their work begins, as turns, forks and reviews do. */
const NEED_CLONE = new Set<string>([
  "SessionFiles",
  "SessionChanges",
  "SessionCommits",
  "SessionDrafts",
  "SessionBranch",
  "SessionBranchNames",
  "SessionDiscards",
  "SessionPullRequests.push",
  "SessionPullRequests.propose",
  "SessionTests.run",
  "Reviews.estimate",
  "Landings.create",
  "list_files",
  "read_file",
  "file_history",
] satisfies (Endpoints | MessageType)[]);

/** Whether an endpoint or a type of message would fail, or find no files, while the repository of its session is being cloned. */
export function needsClone(operation: string): boolean {
  return isAmong(NEED_CLONE, operation);
}

/** Lets a request follow the creation or the fork of its session at once. @param isSlow whether the request reports progress */
export async function awaitClone(forker: Pick<SessionForker, "whenCloned">, call: SessionCall, isSlow = false): Promise<void> {
  if (call.session.record.source?.state !== "cloning") return;
  const cloned = forker.whenCloned(call);
  await (isSlow ? cloned : waitAtMost(cloned, CLONE_WAIT_MS));
}
