import type { DiminuendoClient, Holding, Member, RestClient } from "#sdk";
import { command } from "../../command.ts";
import type { Clients } from "../../gateway/clients.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 80;
const MESSAGE_LENGTH = 300;
const PAGE = 100;
const HEADINGS = ["USER", "ROLE", "EMAIL", "SINCE"];

/** A change of the members, or none for a list. */
type Change = Parameters<DiminuendoClient["manageMembers"]>[0];

const USER = { name: "USER" };

const ROLE = { name: "ROLE" };

export const COMMANDS = [
  command({
    name: "members list",
    about: "list the members of the tenant",
    example: "diminuendo members list",
    run({ withSocket }) {
      return manage(withSocket, { action: "list" });
    },
  }),
  command({
    name: "members add",
    about: "add a member",
    example: "diminuendo members add jonas.brandt member",
    arguments: [USER, ROLE],
    async run({ args: [userId, role], rest, withSocket }) {
      return manage(withSocket, { action: "add", userId, ...(await roleOf(rest, role)) });
    },
  }),
  command({
    name: "members set-role",
    about: "give a member another role",
    details: "USER is an email address or a user ID, here and in all other commands.",
    example: "diminuendo members set-role jonas@acme.example admin",
    arguments: [USER, ROLE],
    async run({ args: [userId, role], rest, withSocket }) {
      return manage(withSocket, { action: "set_role", userId, ...(await roleOf(rest, role)) });
    },
  }),
  command({
    name: "members holdings",
    about: "list a member's keys, automations and other work, and what a removal does to them",
    example: "diminuendo members holdings jonas@acme.example",
    arguments: [USER],
    async run({ args: [userId], rest }) {
      return holdingsOf(rest, userId);
    },
  }),
  command({
    name: "members remove",
    about: "remove a member, and stop or transfer their keys, automations and other work",
    example: "diminuendo members remove jonas@acme.example --successor maria@acme.example",
    arguments: [USER],
    options: {
      successor: { value: "USER", about: "member who gets the automations and webhooks (default: you)" },
    },
    async run({ args: [userId], options: { successor }, rest }) {
      const { body: caller } = await rest.me.read();
      const leaver = caller.permissions.includes("member:read") ? (await rest.members.read({ userId })).body : null;
      const before = leaver === null ? [] : await Array.fromAsync(rest.members.list({ limit: PAGE }));
      // A removal may be urgent, so it does not depend on the list.
      const held = await holdingsOf(rest, userId).then(
        ({ json, text }) => ((json as Holding[]).length === 0 ? "" : `${text}\n`),
        (error: Error) => `What acted in their name could not be listed. ${oneLine(error.message, MESSAGE_LENGTH)}\n`,
      );
      await rest.members.delete({ userId, ...(successor !== undefined && { successor }) });
      const remaining = before.filter((member) => member.userId !== leaver?.userId);
      return { ...listing(remaining, HEADINGS, memberRow), note: `${held}Removed the member.` };
    },
  }),
  command({
    name: "members erase",
    about: "erase the account and personal data of a former member",
    example: "diminuendo members erase jonas@acme.example",
    arguments: [USER],
    async run({ args: [userId], rest }) {
      await rest.members.erase({ userId });
      return { json: { userId, erased: true }, note: "Erased the address. The job member.erase deletes the rest." };
    },
  }),
];

async function holdingsOf(rest: RestClient, userId: string): Promise<Result> {
  const holdings = await Array.fromAsync(rest.members.listHoldings({ userId, limit: PAGE }));
  return listing(
    holdings,
    ["KIND", "ID", "ON REMOVAL", "ABOUT"],
    ({ kind, id, outcome, sessionId, name = sessionId && `session ${sessionId}` }) =>
      [kind, id, kind === "landing" ? "held" : outcome, name ?? ""].map((text) => oneLine(text, TEXT_LENGTH)),
    "The member has no keys, automations or other work.",
  );
}

/** Makes a change, and reports the members after it. */
async function manage(withSocket: Clients["withSocket"], change: Change): Promise<Result> {
  const { members } = await withSocket((client) => client.manageMembers(change));
  return listing(members, HEADINGS, memberRow);
}

/** Returns the fields that assign a role. */
async function roleOf(rest: RestClient, name: string): Promise<Pick<Change, "role" | "customRole">> {
  const { body } = await rest.roles.read({ name });
  return body.predefined ? { role: body.name as NonNullable<Change["role"]> } : { customRole: body.name };
}

function memberRow({ userId, role, customRole = role, email = "", emailUnverified, createdAt }: Member): string[] {
  const address = `${oneLine(email, TEXT_LENGTH)}${emailUnverified ? " (unconfirmed)" : ""}`;
  return [oneLine(userId, TEXT_LENGTH), customRole, address, createdAt.slice(0, 10)];
}
