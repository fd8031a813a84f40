import type { DiminuendoClient, Member, RestClient } from "#sdk";
import type { Clients } from "../clients.ts";
import { command } from "../command.ts";
import { listing, type Result } from "../output.ts";
import { COMMON } from "../shared-options.ts";
import { oneLine } from "../style.ts";

const TEXT_LENGTH = 80;

/** A change of the members, or none for a list. */
type Change = Parameters<DiminuendoClient["manageMembers"]>[0];

const USER = { name: "USER" };

const ROLE = { name: "ROLE" };

export const COMMANDS = [
  command({
    name: "members list",
    about: "list the members of the tenant",
    example: "diminuendo members list",
    options: COMMON,
    run({ withSocket }) {
      return manage(withSocket, { action: "list" });
    },
  }),
  command({
    name: "members add",
    about: "add a member",
    example: "diminuendo members add jonas.brandt member",
    arguments: [USER, ROLE],
    options: COMMON,
    async run({ args: [userId, role], rest, withSocket }) {
      return manage(withSocket, { action: "add", userId, ...(await roleOf(rest, role)) });
    },
  }),
  command({
    name: "members set-role",
    about: "give a member another role",
    example: "diminuendo members set-role jonas.brandt admin",
    arguments: [USER, ROLE],
    options: COMMON,
    async run({ args: [userId, role], rest, withSocket }) {
      return manage(withSocket, { action: "set_role", userId, ...(await roleOf(rest, role)) });
    },
  }),
  command({
    name: "members remove",
    about: "remove a member and their API keys",
    example: "diminuendo members remove jonas.brandt",
    arguments: [USER],
    options: COMMON,
    run({ args: [userId], withSocket }) {
      return manage(withSocket, { action: "remove", userId });
    },
  }),
];

/** Makes a change, and reports the members after it. */
async function manage(withSocket: Clients["withSocket"], change: Change): Promise<Result> {
  const { members } = await withSocket((client) => client.manageMembers(change));
  return listing(members, ["USER", "ROLE", "EMAIL", "SINCE"], rowOf);
}

/** Returns the fields that assign a role. */
async function roleOf(rest: RestClient, name: string): Promise<Pick<Change, "role" | "customRole">> {
  const { body } = await rest.roles.read({ name });
  return body.predefined ? { role: body.name as NonNullable<Change["role"]> } : { customRole: body.name };
}

function rowOf({ userId, role, customRole = role, email = "", createdAt }: Member): string[] {
  return [oneLine(userId, TEXT_LENGTH), customRole, oneLine(email, TEXT_LENGTH), createdAt.slice(0, 10)];
}
