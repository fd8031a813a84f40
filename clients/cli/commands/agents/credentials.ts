import type { Credential, RestClient } from "#sdk";
import { command } from "../../command.ts";
import { EXIT } from "../../exit-codes.ts";
import { memberNames, type NameOf } from "../../format/member-names.ts";
import { readSecret } from "../../options/secrets.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const NAME_LENGTH = 100;
const TEXT_LENGTH = 1000;

const OPTIONS = {
  personal: { about: "your own, for the sessions that you create (default: the tenant's)" },
} as const;

export const COMMANDS = [
  command({
    name: "credentials list",
    about: "list the credentials for agents, without their values",
    example: "diminuendo credentials list",
    options: OPTIONS,
    async run({ options, rest }) {
      const found = await Array.fromAsync(resourceOf(rest, options).list());
      const nameOf = await memberNames(
        rest,
        found.map(({ updatedBy }) => updatedBy),
      );
      return listing(
        found,
        ["NAME", "USED BY", "LAST USED", "CHANGED", "BY"],
        (credential) => credentialRow(credential, nameOf),
        `No credentials. Store one with: diminuendo credentials set${options.personal ? " --personal" : ""}`,
      );
    },
  }),
  command({
    name: "credentials set",
    about: "store a credential, whose value is asked for or read from standard input",
    example: "diminuendo credentials set GITLAB_TOKEN",
    arguments: [{ name: "NAME" }],
    options: OPTIONS,
    async run({ args: [name], options, rest }) {
      const value = await readSecret(`Value of ${oneLine(name, NAME_LENGTH)} (not shown): `);
      const { body } = await resourceOf(rest, options).write({ name, body: { value } });
      if (options.personal && body.usedBy.length === 0)
        return { json: body, note: `Stored ${oneLine(name, NAME_LENGTH)}, but no agent uses this name.` };
      return { json: body, note: `Stored ${oneLine(name, NAME_LENGTH)}. Agents receive it before their next turn.` };
    },
  }),
  command({
    name: "credentials remove",
    about: "delete a credential",
    example: "diminuendo credentials remove GITLAB_TOKEN",
    arguments: [{ name: "NAME" }],
    options: OPTIONS,
    async run({ args: [name], options, rest }) {
      await resourceOf(rest, options).delete({ name });
      return {
        json: { name, deleted: true },
        note: `Deleted ${oneLine(name, NAME_LENGTH)}. Running agents keep its value until their turn ends.`,
      };
    },
  }),
  command({
    name: "credentials rotate",
    about: "encrypt all stored secrets with the gateway's current key",
    example: "diminuendo credentials rotate --all-tenants",
    options: { "all-tenants": { about: "those of all tenants, as an operator (default: those of yours)" } },
    /** Fails if secrets keep another key than the current one. */
    async run({ options, rest }) {
      const { body } = await rest.credentials.rotate({ body: { allTenants: options["all-tenants"] } });
      const { keyId, reencrypted, unreadable, examples } = body;
      const notes = [
        `Encrypted ${reencrypted} secrets with the key ${oneLine(keyId, NAME_LENGTH)}.`,
        ...examples.map(({ tenantId, message }) => `${oneLine(tenantId, NAME_LENGTH)}: ${oneLine(message, TEXT_LENGTH)}`),
      ];
      if (unreadable > examples.length) notes.push(`${unreadable - examples.length} further secrets cannot be read.`);
      if (unreadable === 0) notes.push("No secret needs an earlier key any more.");
      return { json: body, note: notes.join("\n"), exitCode: unreadable === 0 ? EXIT.done : EXIT.failed };
    },
  }),
];

function resourceOf(rest: RestClient, { personal }: { personal?: boolean | undefined }) {
  return personal ? rest.personalCredentials : rest.credentials;
}

function credentialRow({ name, usedBy, lastUsedAt = "never", updatedAt, updatedBy }: Credential, nameOf: NameOf): string[] {
  const day = (time: string) => time.slice(0, 10);
  return [name, usedBy.join(", ") || "nothing", day(lastUsedAt), day(updatedAt), nameOf(updatedBy)].map((text) =>
    oneLine(text, NAME_LENGTH),
  );
}
