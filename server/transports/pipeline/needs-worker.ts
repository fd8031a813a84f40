import type { MessageType } from "../../../generated/gateway/messages.ts";
import type { Operations } from "../../../generated/gateway/operations.ts";

type Groups = Operations<never>;
/** A group of the spec, or one of its endpoints. */
export type Endpoints = { [Name in keyof Groups]: Capitalize<Name> | `${Capitalize<Name>}.${keyof Groups[Name] & string}` }[keyof Groups];

const NEED_WORKER = new Set<string>([
  "SessionFiles",
  "SessionFolders",
  "SessionRewinds",
  "SessionPreviews",
  "SessionHostGrants",
  "SessionChanges",
  "SessionCommits",
  "SessionDrafts",
  "SessionBranch",
  "SessionDiscards",
  "SessionDeliveryWays",
  "SessionBranchNames",
  "SessionPullRequests.push",
  "SessionPullRequests.propose",
  "SessionProcesses.create",
  "Sessions.rewind",
  "Sessions.restoreFile",
  "Sessions.fork",
  "Comparisons.create",
  "Reviews.create",
  "Reviews.estimate",
  "SessionConversations.summarize",
  "Reviews.retest",
  "SessionTests",
  "Landings.create",
  "Landings.approve",
  "Landings.review",
  "Landings.reject",
  "Landings.retry",
  "list_files",
  "read_file",
  "file_history",
  "file_at_iteration",
  "restore_file",
  "rewind_session",
] satisfies (Endpoints | MessageType)[]);

/** Whether an endpoint or a type of message uses the files or processes of its session, which only a worker has. */
export function needsWorker(operation: string): boolean {
  return isAmong(NEED_WORKER, operation);
}

/** Whether a set has an operation or its group. */
export function isAmong(endpoints: ReadonlySet<string>, operation: string): boolean {
  return endpoints.has(operation) || endpoints.has(operation.split(".", 1)[0] ?? "");
}
