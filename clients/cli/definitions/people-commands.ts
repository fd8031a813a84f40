import type { Options } from "../arguments.ts";
import type { Argument, Command } from "./command.ts";
import { COMMON, PERMISSION_OPTION } from "./shared-options.ts";

const USER: Argument = { name: "USER" };
const ROLE: Argument = { name: "ROLE" };

const SCOPE_OPTIONS = {
  scope: {
    type: "string",
    value: "SCOPE",
    about: "owner of the entries: user, tenant, session, project or device (default: user)",
    choices: ["user", "tenant", "session", "project", "device"],
  },
  id: { type: "string", value: "ID", about: "the session, project or device" },
} as const satisfies Options;

/** Commands for settings and people. */
export const PEOPLE_COMMANDS: readonly Command[] = [
  {
    name: "config get",
    about: "print a preference or setting, or all of them",
    example: "diminuendo config get theme",
    arguments: [{ name: "KEY", isOptional: true }],
    options: { ...SCOPE_OPTIONS, ...COMMON },
  },
  {
    name: "config set",
    about: "change a preference or setting",
    example: "diminuendo config set theme dark",
    details: "VALUE is JSON; anything else is taken as text. --text takes everything as text. --delete removes the entry.",
    arguments: [{ name: "KEY" }, { name: "VALUE", isOptional: true }],
    options: {
      text: { type: "boolean", about: "take the value as text, even if it is JSON" },
      delete: { type: "boolean", about: "remove the entry" },
      ...SCOPE_OPTIONS,
      ...COMMON,
    },
  },
  {
    name: "config watch",
    about: "print each change until Ctrl-C",
    example: "diminuendo config watch --scope tenant --json",
    options: { ...SCOPE_OPTIONS, ...COMMON },
  },
  { name: "members list", about: "list the members of the tenant", example: "diminuendo members list", options: COMMON },
  {
    name: "members add",
    about: "add a member",
    example: "diminuendo members add jonas.brandt member",
    arguments: [USER, ROLE],
    options: COMMON,
  },
  {
    name: "members set-role",
    about: "give a member another role",
    example: "diminuendo members set-role jonas.brandt admin",
    arguments: [USER, ROLE],
    options: COMMON,
  },
  {
    name: "members remove",
    about: "remove a member and their API keys",
    example: "diminuendo members remove jonas.brandt",
    arguments: [USER],
    options: COMMON,
  },
  { name: "invitations list", about: "list open invitations", example: "diminuendo invitations list", options: COMMON },
  {
    name: "invitations create",
    about: "invite somebody, and print the link to pass on",
    example: "diminuendo invitations create --email jonas@acme.example --role member",
    options: {
      role: { type: "string", value: "ROLE", about: "role of the new member (default: member)" },
      email: { type: "string", value: "ADDRESS", about: "only this address can accept (default: everybody with the link)" },
      hours: { type: "string", value: "COUNT", about: "time until the invitation expires (default: 168)" },
      ...COMMON,
    },
  },
  {
    name: "invitations delete",
    about: "delete an invitation",
    example: "diminuendo invitations delete $ID",
    arguments: [{ name: "ID" }],
    options: COMMON,
  },
  { name: "roles list", about: "list the roles that members can have", example: "diminuendo roles list", options: COMMON },
  {
    name: "roles set",
    about: "create or replace a custom role",
    example: "diminuendo roles set support --permission session:read --permission file:read",
    arguments: [ROLE],
    options: { description: { type: "string", value: "TEXT", about: "purpose of the role" }, ...PERMISSION_OPTION, ...COMMON },
  },
  {
    name: "roles delete",
    about: "delete a role that no member has",
    example: "diminuendo roles delete support",
    arguments: [ROLE],
    options: COMMON,
  },
  {
    name: "sign-in-providers list",
    about: "list the single sign-on (SSO) providers of the tenant",
    example: "diminuendo sign-in-providers list",
    options: COMMON,
  },
  {
    name: "sign-in-providers set",
    about: "set up single sign-on (SSO) with an OpenID Connect provider",
    example:
      "diminuendo sign-in-providers set acme --issuer https://login.acme.example --client-id diminuendo --secret-file secret --role member",
    arguments: [{ name: "NAME" }],
    options: {
      issuer: { type: "string", value: "URL", about: "issuer of the provider" },
      "client-id": { type: "string", value: "ID", about: "ID of the gateway at the provider" },
      "secret-file": { type: "string", value: "FILE", about: "file with the client secret (default: keep the secret)" },
      company: { type: "string", value: "TEXT", about: "name on the sign-in page (default: NAME)" },
      role: { type: "string", value: "ROLE", about: "role of people who sign in for the first time (default: they need an invitation)" },
      ...COMMON,
    },
  },
  {
    name: "sign-in-providers delete",
    about: "delete a single sign-on provider, and sign out whoever signed in there",
    example: "diminuendo sign-in-providers delete acme",
    arguments: [{ name: "NAME" }],
    options: COMMON,
  },
];
