import type { ApprovalResolved } from "#sdk";
import { nameOf } from "../gateway/names.ts";
import { GATEWAY } from "./answer-of-others.ts";

/** Returns who answered a permission request, and how; null if nobody did before the turn ended. */
export function outcomeOf({ approved, userId }: ApprovalResolved): string | null {
  if (userId === GATEWAY) return null;
  return approved ? `allowed by ${nameOf(userId)}` : `rejected by ${nameOf(userId)}`;
}
