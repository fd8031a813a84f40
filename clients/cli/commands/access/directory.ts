import type { DirectoryRules, GroupRole, ProviderDirectory } from "#sdk";
import { command } from "../../command.ts";
import { UsageError } from "../../errors.ts";
import type { Result } from "../../output.ts";
import { oneLine } from "../../style.ts";

const TEXT_LENGTH = 2000;
/** Fields of the rules by the options that set them. */
const FIELDS: Readonly<Record<string, keyof DirectoryRules>> = {
  "require-sso": "required",
  "emergency-owner": "emergencyOwner",
  "max-age": "maxAgeMinutes",
  group: "groupRoles",
  "groups-claim": "groupsClaim",
  "groups-scope": "groupsScope",
  successor: "successor",
};

export const COMMANDS = [
  command({
    name: "directory show",
    about: "show the rules and the URLs of a single sign-on provider's directory",
    example: "diminuendo directory show acme",
    arguments: [{ name: "PROVIDER" }],
    async run({ args: [name], rest }) {
      return shown((await rest.directories.read({ name })).body);
    },
  }),
  command({
    name: "directory set",
    about: "require single sign-on, limit the age of sign-ins, map groups to roles",
    details: "Rules that no option names stay as they are.",
    example: "diminuendo directory set acme --require-sso --emergency-owner ada@acme.example --max-age 480 --group Platform=admin",
    arguments: [{ name: "PROVIDER" }],
    options: {
      "require-sso": { about: "accept no other sign-in, except of the emergency owner" },
      "emergency-owner": { value: "MEMBER", about: "owner who can still use a password or passkey" },
      "max-age": { value: "MINUTES", isCount: true, about: "time after which a sign-in ends" },
      group: { multiple: true, value: "GROUP=ROLE", about: "role of a group; the first match applies. Replaces all" },
      "groups-claim": { value: "CLAIM", about: "claim with a person's groups (default: groups)" },
      "groups-scope": { value: "SCOPE", about: "scope to request for that claim" },
      successor: { value: "MEMBER", about: "who gets the automations of deactivated people (default: an owner)" },
      unset: { multiple: true, value: "OPTION", about: "return a rule to its default, for example require-sso" },
    },
    async run({ args: [name], options, rest }) {
      const unset = (options.unset ?? []).map(ruleField);
      const given = {
        ...Object.fromEntries(
          Object.entries(FIELDS).map(([option, field]) => [field, options[option as keyof typeof options] || undefined]),
        ),
        groupRoles: options.group?.length ? options.group.map(ruleOf) : undefined,
      } as Record<string, unknown>;
      const { body: before, etag } = await rest.directories.read({ name });
      const rules = Object.values(FIELDS).map((field) => [field, given[field] ?? (unset.includes(field) ? undefined : before[field])]);
      return shown((await rest.directories.write({ name, ...(etag ? { ifMatch: etag } : {}), body: Object.fromEntries(rules) })).body);
    },
  }),
  command({
    name: "directory create-token",
    about: "create the token by which a directory manages members with SCIM",
    example: "diminuendo directory create-token acme",
    arguments: [{ name: "PROVIDER" }],
    async run({ args: [name], rest }) {
      const { body } = await rest.directories.createToken({ name });
      const note = `The token is shown only once, and replaces an earlier one. The SCIM URL is ${oneLine(body.scimUrl, TEXT_LENGTH)}`;
      return { json: body, text: oneLine(body.token, TEXT_LENGTH), note };
    },
  }),
  command({
    name: "directory delete-token",
    about: "delete the SCIM token of a directory",
    example: "diminuendo directory delete-token acme",
    arguments: [{ name: "PROVIDER" }],
    async run({ args: [name], rest }) {
      await rest.directories.deleteToken({ name });
      return { json: { name, deleted: true }, note: "Deleted the SCIM token. The members stay." };
    },
  }),
];

function ruleField(option: string): keyof DirectoryRules {
  const field = Object.hasOwn(FIELDS, option) ? FIELDS[option] : undefined;
  if (field === undefined) throw new UsageError(`--unset takes one of: ${Object.keys(FIELDS).join(", ")}.`);
  return field;
}

/** Names of groups may contain `=`, as those of LDAP do. */
function ruleOf(text: string): GroupRole {
  const end = text.lastIndexOf("=");
  if (end < 1) throw new UsageError("--group takes GROUP=ROLE, for example Platform=admin.");
  return { group: text.slice(0, end), role: text.slice(end + 1) };
}

function shown(directory: ProviderDirectory): Result {
  const { required, emergencyOwner, maxAgeMinutes, groupRoles = [], groupsClaim, groupsScope, successor } = directory;
  const lines = [
    `Single sign-on: ${required ? "required" : "optional"}`,
    `Emergency owner: ${emergencyOwner ?? "none"}`,
    `Maximum age of a sign-in: ${maxAgeMinutes === undefined ? "default" : `${maxAgeMinutes} minutes`}`,
    ...groupRoles.map(({ group, role }) => `Group ${group}: ${role}`),
    `Groups claim: ${groupsClaim ?? "groups"}${groupsScope === undefined ? "" : `, with the scope ${groupsScope}`}`,
    `Successor: ${successor ?? "the owner who joined first"}`,
    `Back-channel logout URL: ${directory.logoutUrl}`,
    `SCIM URL: ${directory.scimUrl}${directory.hasScimToken ? "" : " (no token)"}`,
  ];
  return { json: directory, text: lines.map((line) => oneLine(line, TEXT_LENGTH)).join("\n") };
}
