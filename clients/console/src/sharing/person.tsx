import type { JSX } from "preact";
import type { Member } from "#sdk";
import { displayName } from "../gateway/names.ts";
import { memberLabel } from "../ui/use-lists.ts";

/** Returns the email addresses of members by user ID, for display. */
export function addressesOf(members: readonly Member[]): ReadonlyMap<string, string> {
  return new Map(members.flatMap((member) => (member.email ? [[member.userId, memberLabel(member)] as const] : [])));
}

/** The name of a person with their address, because names are not unique. */
export function Person({ userId, addresses }: { userId: string; addresses: ReadonlyMap<string, string> }): JSX.Element {
  const name = displayName(userId);
  const address = addresses.get(userId);
  return (
    <span class="breakable">
      <bdi>{name}</bdi> {address !== name && <span class="soft">{address}</span>}
    </span>
  );
}
