import type { ApprovalResolved } from "#sdk";
import { nameInSentence } from "../gateway/names.ts";
import { GATEWAY_USER_ID } from "./answer-of-others.ts";

/** Returns who answered a permission request, and how; null if nobody did before the turn ended. */
export function approvalText({ approved, userId, byPolicy }: ApprovalResolved): string | null {
  if (userId === GATEWAY_USER_ID && !byPolicy) return null;
  return `${approved ? "allowed" : "rejected"} by ${byPolicy ? "policy" : nameInSentence(userId)}`;
}
