import { LIMITS } from "../../generated/gateway/limits.ts";
import { GatewayError } from "../core/request/gateway-error.ts";
import type { SessionRecord } from "./session-record.ts";

/** Returns the members of a session after a user is invited. @throws GatewayError CONFLICT if there is no room */
export function withMember({ createdBy, members, excludesCreator }: SessionRecord, userId: string): readonly string[] {
  if ((userId === createdBy && !excludesCreator) || members.includes(userId)) return members;
  if (members.length >= LIMITS.sessionMembers) {
    throw new GatewayError("CONFLICT", `The session has the maximum of ${LIMITS.sessionMembers} members. Remove one first.`);
  }
  return [...members, userId];
}
