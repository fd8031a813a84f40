import { ConcordanceError, noLeader, notLeader, overloaded } from "../errors.ts";
import type { NodeId } from "../raft/entry.ts";
import type { RejectionReason } from "../raft/output.ts";

/** Maps a rejection by the Raft core to the error returned to the caller. */
export function rejectionError(reason: RejectionReason, leader: string | null, subject: NodeId | null): ConcordanceError {
  switch (reason) {
    case "not_leader":
      return notLeader(leader);
    case "transferring":
    case "term_not_committed":
      return noLeader();
    case "overloaded":
      return overloaded();
    case "change_pending":
      return new ConcordanceError("CHANGE_PENDING", "Another membership change is in progress. Retry when it is committed.");
    case "not_caught_up":
      return new ConcordanceError("CHANGE_PENDING", `The node ${subject} has not caught up with the log yet.`);
    case "unknown_member":
      return new ConcordanceError("UNKNOWN_MEMBER", `The cluster has no member ${subject}.`);
    case "address_in_use":
      return new ConcordanceError("INVALID_REQUEST", `Another member has the address of the node ${subject}. Remove that member first.`, {
        details: [{ path: "/address", message: "must not be the address of another member" }],
      });
    case "already_voter":
      return new ConcordanceError("CHANGE_PENDING", `The node ${subject} is already a voter.`);
    case "last_voter":
      return new ConcordanceError("LAST_VOTER", `The node ${subject} is the last voter and cannot be removed.`);
  }
}
