import type { Permission } from "#sdk";
import { command } from "../../command.ts";
import { PERMISSION_OPTION } from "../../options/shared-options.ts";
import { listing } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 80;

const ROLE = { name: "ROLE" };

export const COMMANDS = [
  command({
    name: "roles list",
    about: "list the roles that members can have",
    example: "diminuendo roles list",
    async run({ rest }) {
      const found = await Array.fromAsync(rest.roles.list());
      return listing(found, ["NAME", "PERMISSIONS", "DESCRIPTION"], ({ name, permissions, description }) => [
        name,
        String(permissions.length),
        oneLine(description, TEXT_LENGTH),
      ]);
    },
  }),
  command({
    name: "roles set",
    about: "create or replace a custom role",
    example: "diminuendo roles set support --permission session:read --permission file:read",
    arguments: [ROLE],
    options: { description: { value: "TEXT", about: "purpose of the role" }, ...PERMISSION_OPTION },
    async run({ args: [name], options, rest }) {
      const { description } = options;
      const { body } = await rest.roles.write({
        name,
        body: { permissions: options.permission as Permission[], ...(description === undefined ? {} : { description }) },
      });
      return { json: body, note: `Members with the role ${body.name} have these permissions: ${body.permissions.join(" ") || "none"}.` };
    },
  }),
  command({
    name: "roles delete",
    about: "delete a role that no member has",
    example: "diminuendo roles delete support",
    arguments: [ROLE],
    async run({ args: [name], rest }) {
      await rest.roles.delete({ name });
      return { json: { name, deleted: true }, note: `Deleted the role ${oneLine(name, TEXT_LENGTH)}.` };
    },
  }),
];
