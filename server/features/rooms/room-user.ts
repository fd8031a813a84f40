import type { Permission } from "../../../generated/gateway/types.ts";
import type { RoomUser } from "../../../packages/rooms/src/core/participant.ts";
import type { RoomAction } from "../../../packages/rooms/src/core/rooms.ts";
import type { Membership } from "../../core/request/membership.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import type { AccessEnd, Authenticated, OpenAccess } from "../../identity/people/access/open-access.ts";
import { restrictionOf } from "./visitor-view.ts";

/** Begins the IDs of people who name themselves in dev mode. */
export const GUEST = "guest-";

/** A user of the gateway's rooms. */
export interface MemberUser extends RoomUser {
  readonly auth: Membership;
  /** Caller for the journal, if requests do not pass the pipeline of REST. */
  readonly actor?: Actor;
  /** Ends the connection so that its client reconnects. Called when the gateway gives up the rooms of the tenant. */
  roomsMoved?(): void;
}

export function userOf(membership: Membership): MemberUser {
  return { id: membership.userId, auth: membership, restriction: restrictionOf(membership) };
}

/** Whether a user has the permission for an action. */
export function permits(user: RoomUser, action: RoomAction): boolean {
  return (user as MemberUser).auth.may(`room:${action}`);
}

/** Whether a new credential lacks a permission by which a connection may have entered a room. */
export function isWeaker(next: Membership, earlier: Membership): boolean {
  return (["room:read", "room:manage"] as const).some((needed) => earlier.may(needed) && !next.may(needed));
}

/**
 * Ties a client of rooms to the access of its caller. It ends with the token, key or membership, and when the caller loses a permission by
 * which it may have entered a room.
 *
 * @returns a function that releases it
 */
export function holdRoomAccess(access: OpenAccess, caller: Authenticated, accessEnded: (end: AccessEnd) => void): () => void {
  const needs: Permission[] = caller.membership.may("room:manage") ? ["room:read", "room:manage"] : ["room:read"];
  const holders = needs.map((permission) => {
    const holder = { accessEnded };
    access.hold(holder, caller, permission);
    return holder;
  });
  return () => {
    for (const holder of holders) access.release(holder);
  };
}
