import type { JSX } from "preact";
import { memberLabel, useMembers } from "../ui/use-lists.ts";

const MAX_MANAGER_NAMES = 3;

/** Names the people who can add agents, as far as the person may see the members. */
export function WhomToAsk(): JSX.Element {
  const managers = (useMembers().value ?? []).filter(
    ({ role, customRole }) => customRole === undefined && ["owner", "admin"].includes(role),
  );
  const names = managers.slice(0, MAX_MANAGER_NAMES).map(memberLabel);
  return <>To add an agent, ask {names.length === 0 ? "an owner or admin of this tenant" : names.join(" or ")}.</>;
}
