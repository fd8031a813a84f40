import type { JSX } from "preact";
import { setupText as text } from "../texts/setup.ts";
import { memberLabel, useMembers } from "../ui/use-lists.ts";

const MAX_NAMES = 3;

/** Names the people who can add agents, as far as the person may see the members. */
export function WhomToAsk(): JSX.Element {
  const managers = (useMembers().value ?? []).filter(
    ({ role, customRole }) => customRole === undefined && ["owner", "admin"].includes(role),
  );
  return <>{text.ask(managers.slice(0, MAX_NAMES).map(memberLabel))}</>;
}
