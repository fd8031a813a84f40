import type { PrivateSession } from "#sdk";
import { number } from "../page/format.ts";

/** Texts about private sessions, which are loaded when their dialog or page is opened. */
export const sharingText = {
  title: "Who can see this session",
  choices: [
    { value: "tenant", name: "Everybody" },
    { value: "private", name: "Private" },
  ],
  tenant: "All members of the tenant can see this session.",
  private: "Only these people can see it. Administrators see that it exists and what it costs. One who opens it appears here.",
  attempt:
    "An attempt follows the session in which it was compared. You can restrict it here; to show it to more people, share that session.",
  creator: "Creator",
  excludedCreator: "Creator, without access",
  remove: "Remove",
  leave: "Leave",
  person: "Email address of a member",
  invite: "Invite",
  newSessions: "New sessions",
  defaultLabel: "Who can see a new session",
  defaultWhy: "Its creator can change this. Automations and shared threads always start sessions that everybody sees.",
  list: "Private sessions",
  listWhy: "Their names and contents are hidden from everybody who is not invited.",
  empty: "There are no private sessions.",
  find: "Find by creator or session ID",
  notListed: "The session is not among the private sessions. It was deleted, or it belongs to another tenant.",
  sharedWith: (people: readonly string[]) => `Shared with ${people.join(", ")}`,
  usage: ({ usage: { inputTokens, outputTokens, cost } }: PrivateSession) =>
    `${number(inputTokens + outputTokens)} tokens${cost === null ? "" : ` · ${cost.amount} ${cost.currency}`}`,
  open: "Open",
  openTitle: "Open a private session",
  openWhy: (creator: string) => `This is recorded in the audit log, and ${creator} will see you among the people of the session.`,
  cancel: "Cancel",
} as const;
