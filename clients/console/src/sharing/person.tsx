import type { JSX } from "preact";
import { displayName } from "../gateway/names.ts";
import { useMembers } from "../ui/use-lists.ts";

/** Returns the email addresses of the members by user ID; none if the person may not list members. */
export function useAddresses(): ReadonlyMap<string, string> {
  return new Map(useMembers().value?.flatMap(({ userId, email }) => (email ? [[userId, email] as const] : [])));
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
