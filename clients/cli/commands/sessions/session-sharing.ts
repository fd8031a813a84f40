import type { PrivateSession, RestClient, Session } from "#sdk";
import { columns } from "../../../../packages/strings/columns.ts";
import { moneyText } from "../../../shared/cost-text.ts";
import { isReviewer } from "../../../shared/review-terms.ts";
import { command } from "../../command.ts";
import { memberNames, type NameOf } from "../../format/member-names.ts";
import { VISIBILITY_OPTION } from "../../options/new-session.ts";
import { SESSION } from "../../options/shared-options.ts";
import type { Result } from "../../output.ts";
import { harmless, utcMinute } from "../../style.ts";

const USER = { name: "USER" };

export const COMMANDS = [
  command({
    name: "sessions access",
    about: "show or change who can see a session",
    example: "diminuendo sessions access $ID --visibility private",
    arguments: [SESSION],
    options: { visibility: { ...VISIBILITY_OPTION, about: "the whole tenant, or only its creator and those invited" } },
    confirmsDefault: ({ options }) => options.visibility !== undefined,
    async run({ args: [sessionId], options: { visibility }, rest }) {
      const { sessions } = rest;
      const answer = visibility === undefined ? sessions.read({ sessionId }) : sessions.update({ sessionId, body: { visibility } });
      return access(rest, (await answer).body);
    },
  }),
  command({
    name: "sessions invite",
    about: "invite a member to a private session",
    example: "diminuendo sessions invite $ID jonas@acme.example",
    arguments: [SESSION, USER],
    confirmsDefault: true,
    async run({ args: [sessionId, userId], rest }) {
      return access(rest, (await rest.sessionInvitations.invite({ sessionId, userId })).body);
    },
  }),
  command({
    name: "sessions uninvite",
    about: "remove a member from a private session",
    example: "diminuendo sessions uninvite $ID jonas@acme.example",
    arguments: [SESSION, USER],
    confirmsDefault: true,
    async run({ args: [sessionId, userId], rest }) {
      await rest.sessionInvitations.uninvite({ sessionId, userId });
      return { json: { id: sessionId, userId, removed: true }, note: `Removed ${harmless(userId)} from the session.` };
    },
  }),
  command({
    name: "private-sessions list",
    about: "list the private sessions of all members, with their usage",
    example: "diminuendo private-sessions list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.privateSessions.list({ limit: 100 }));
      if (found.length === 0) return { json: found, note: "No private sessions." };
      const nameOf = await memberNames(
        rest,
        found.map(({ createdBy }) => createdBy),
      );
      const rows = found.map((session) => privateSessionRow(session, nameOf));
      return { json: found, text: columns([["ID", "CREATOR", "AGENT", "UPDATED (UTC)", "TOKENS", "COST"], ...rows]) };
    },
  }),
  command({
    name: "private-sessions open",
    about: "join the private session of another member, which is recorded",
    example: "diminuendo private-sessions open $ID",
    arguments: [{ name: "ID" }],
    async run({ args: [privateSessionId], rest }) {
      return access(rest, (await rest.privateSessions.open({ privateSessionId })).body);
    },
  }),
];

async function access(rest: RestClient, session: Session): Promise<Result> {
  const { visibility = "tenant", createdBy, members = [], attemptOf, excludesCreator } = session;
  const nameOf = await memberNames(rest, [createdBy, ...members]);
  const rows = [
    ["Visibility", visibility],
    ["Creator", `${nameOf(createdBy)}${excludesCreator ? " (no access)" : ""}`],
    ["Invited", members.length === 0 ? "nobody" : members.map(nameOf).join(", ")],
    ...(attemptOf === undefined ? [] : [[isReviewer(session) ? "Reviewer of" : "Attempt of", attemptOf]]),
  ];
  return { json: session, text: columns(rows) };
}

function privateSessionRow(
  { id, createdBy, agentType, updatedAt, usage: { inputTokens, outputTokens, cost } }: PrivateSession,
  nameOf: NameOf,
): string[] {
  const price = cost === null ? "" : harmless(moneyText(cost));
  return [id, nameOf(createdBy), agentType, utcMinute(updatedAt), String(inputTokens + outputTokens), price];
}
