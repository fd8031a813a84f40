import { HELP_OPTION } from "../../arguments.ts";
import { plainCommand } from "../../command.ts";
import { HOST_OPTIONS, JSON_OPTION } from "../../options/shared-options.ts";

const TENANT_OPTION = { value: "TENANT", about: "the tenant (default: main)" } as const;

const ON_HOST =
  "Run it on the gateway's host, as the gateway's user; the gateway may be running or not. With DATABASE_URL, a running gateway does the work.";

/** Defaults of the commands that run on the host of the gateway. */
const HOST_COMMAND = { details: ON_HOST, options: HOST_OPTIONS, program: () => "server/app/commands/operator/main" };

export const COMMANDS = [
  plainCommand({
    ...HOST_COMMAND,
    name: "operator invite",
    about: "print a link that makes somebody an operator and owner",
    example: "diminuendo operator invite --data-dir /var/lib/diminuendo",
    details: `${ON_HOST} The link works once, for 24 hours, and ends the one before. It is the way back in when there is no owner any more.`,
    options: { tenant: { ...TENANT_OPTION, about: "tenant of the new owner (default: main)" }, ...HOST_OPTIONS },
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator list",
    about: "list the operators",
    example: "diminuendo operator list",
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator remove",
    about: "remove an operator, who stays a member of their tenants",
    example: "diminuendo operator remove ada@acme.example",
    arguments: [{ name: "ADDRESS" }],
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator journal",
    about: "print what operators did",
    example: "diminuendo operator journal --json",
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator grant",
    about: "grant credits to a tenant",
    example: "diminuendo operator grant 250 --tenant main",
    arguments: [{ name: "CREDITS" }],
    options: { tenant: TENANT_OPTION, ...HOST_OPTIONS },
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator recover",
    about: "print a link that lets somebody back into their account",
    example: "diminuendo operator recover ada@acme.example --data-dir /var/lib/diminuendo",
    details: `${ON_HOST} The link sets a new password, removes passkeys and two-factor authentication, and signs all devices out. It works once, for 24 hours.`,
    arguments: [{ name: "ADDRESS" }],
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator unlink",
    about: "unlink an account from its single sign-on user, so that another can be linked",
    example: "diminuendo operator unlink mia@acme.example",
    details: `${ON_HOST} Use it if the same person has a new user at their single sign-on provider, or the provider was replaced. The next sign-in with this address gets the account, if the provider has verified the address.`,
    arguments: [{ name: "ADDRESS" }],
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator release",
    about: "release the email address of an account, so that somebody else can use it",
    example: "diminuendo operator release j.smith@acme.example",
    details: `${ON_HOST} Use it if the address now belongs to another person, who needs a new account. The former account gets a placeholder for its address, and is signed out.`,
    arguments: [{ name: "ADDRESS" }],
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator domains list",
    about: "list the email domains that belong to tenants",
    example: "diminuendo operator domains list",
    options: { tenant: { ...TENANT_OPTION, about: "only those of this tenant" }, ...HOST_OPTIONS },
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator domains confirm",
    about: "confirm that an email domain belongs to a tenant",
    example: "diminuendo operator domains confirm acme.example --tenant main",
    details: `${ON_HOST} The tenant's single sign-on provider can create accounts only for addresses of its domains.`,
    arguments: [{ name: "DOMAIN" }],
    options: { tenant: TENANT_OPTION, ...HOST_OPTIONS },
  }),
  plainCommand({
    ...HOST_COMMAND,
    name: "operator domains remove",
    about: "withdraw an email domain from a tenant, whose members stay",
    example: "diminuendo operator domains remove acme.example --tenant main",
    arguments: [{ name: "DOMAIN" }],
    options: { tenant: TENANT_OPTION, ...HOST_OPTIONS },
  }),
  plainCommand({
    name: "operator restored",
    about: "prepare the database of a cluster after it was restored from a backup",
    example: "diminuendo operator restored",
    details:
      "Run it with the variables of the gateways, while none is running. All sessions and rooms get a new epoch, so that no client resumes at a position that the backup does not have.",
    options: { ...JSON_OPTION, ...HELP_OPTION },
    program: () => "server/app/commands/operator/main",
  }),
];
