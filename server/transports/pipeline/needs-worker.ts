import type { MessageType } from "../../../generated/gateway/messages.ts";
import type { Operations } from "../../../generated/gateway/operations.ts";

type Group = Capitalize<keyof Operations<never>>;

const NEED_WORKER = new Set<string>([
  ...(["SessionFiles", "SessionFolders", "SessionRewinds", "SessionPreviews", "SessionHostGrants"] as const),
  ...(["SessionChanges", "SessionCommits", "SessionDrafts", "SessionBranch", "SessionDiscards", "SessionDeliveryWays"] as const),
  ...(["SessionBranchNames", "SessionPullRequests.push", "SessionPullRequests.propose", "SessionProcesses.create"] as const),
  ...(["Sessions.rewind", "Sessions.restoreFile", "Sessions.fork", "Comparisons.create", "Reviews.create", "Reviews.estimate"] as const),
  ...(["Checkouts", "SessionConversations.summarize", "Reviews.retest"] as const),
  ...(["list_files", "read_file", "file_history", "file_at_iteration", "restore_file", "rewind_session"] as const),
] satisfies (Group | `${Group}.${string}` | MessageType)[]);

/** Whether an endpoint or a type of message uses the files or processes of its session, which only a worker has. */
export function needsWorker(operation: string): boolean {
  return NEED_WORKER.has(operation) || NEED_WORKER.has(operation.split(".", 1)[0] ?? "");
}
