import { isRecord } from "../core/util/objects.ts";
import type { SessionRecord } from "./session-record.ts";

/** Whether an automation, a room or an integration has created a session. Its prompts can be text of strangers in a member's name. Pure. */
export function isUnattended({ metadata }: SessionRecord): boolean {
  return "automation" in metadata || "room" in metadata || Object.values(metadata).some((value) => isRecord(value) && "thread" in value);
}

/** Whether an automation without a webhook or event trigger has created a session, so that a member has written its prompts. Pure. */
export function isScheduled({ metadata: { automation } }: SessionRecord): boolean {
  return isRecord(automation) && automation["isScheduled"] === true;
}

/** Whether a review has created a session for its reviewer. Pure. */
export function isReviewer({ attemptOf, metadata, restrictions }: SessionRecord): boolean {
  return attemptOf !== null && restrictions?.git === "read" && "review" in metadata;
}

/** Whether a session has other people's code, and gets no secrets. Pure. */
export function isUntrusted({ restrictions }: Pick<SessionRecord, "restrictions">): boolean {
  return restrictions?.credentials === "none";
}
