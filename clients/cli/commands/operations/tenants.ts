import type { OwnerInvitation, RestClient, Tenant, TenantPatch } from "#sdk";
import { columns } from "../../../../packages/strings/columns.ts";
import { counted } from "../../../shared/counted.ts";
import type { Options } from "../../arguments.ts";
import { command } from "../../command.ts";
import type { OptionValues } from "../../command-line.ts";
import { askToConfirm } from "../../confirmation.ts";
import { UsageError } from "../../errors.ts";
import { follow } from "../../gateway/follow.ts";
import { listing, type Result } from "../../output.ts";
import { oneLine, utcMinute } from "../../style.ts";

const TEXT_LENGTH = 2000;

const ID = [{ name: "ID" }] as const;

const DESCRIPTION = {
  name: { value: "NAME", about: "display name" },
  note: { value: "TEXT", about: "text that only operators see" },
} as const satisfies Options;

export const COMMANDS = [
  command({
    name: "tenants list",
    about: "for operators: list the tenants of the gateway",
    example: "diminuendo tenants list --state suspended",
    options: {
      state: {
        value: "STATE",
        about: "active, suspended, archived, purging or purged (default: all)",
        choices: ["active", "suspended", "archived", "purging", "purged"],
      },
    },
    async run({ options, rest }) {
      const { state } = options;
      const found = await Array.fromAsync(rest.tenants.list(state === undefined ? {} : { state }));
      return listing(found, ["ID", "STATE", "MEMBERS", "SESSIONS", "NAME"], tenantRow, "No tenants.");
    },
  }),
  command({
    name: "tenants show",
    about: "print a tenant with its totals and flags",
    example: "diminuendo tenants show acme",
    arguments: ID,
    async run({ args: [tenantId], rest }) {
      const { body } = await rest.tenants.read({ tenantId });
      return { json: body, text: columns(tenantFacts(body), process.stdout.columns) };
    },
  }),
  command({
    name: "tenants create",
    about: "create a tenant, and print the link for its first owner",
    example: 'diminuendo tenants create acme --name "Acme Ltd."',
    arguments: ID,
    options: DESCRIPTION,
    async run({ args: [id], options, rest }) {
      const { tenants } = rest;
      const { body: tenant } = await tenants.create({ body: { id, ...descriptionOf(options) } });
      if (!options.json) process.stderr.write(`Created the tenant ${tenant.id}.\n`);
      const { body: invitation } = await tenants.invite({ tenantId: tenant.id });
      return { ...linkResult(invitation), json: { ...tenant, invitation } };
    },
  }),
  command({
    name: "tenants invite",
    about: "print a new link for the first owner of a tenant without members",
    example: "diminuendo tenants invite acme",
    arguments: ID,
    async run({ args: [tenantId], rest }) {
      const { body } = await rest.tenants.invite({ tenantId });
      return linkResult(body);
    },
  }),
  command({
    name: "tenants update",
    about: "change the name or the note of a tenant",
    example: 'diminuendo tenants update acme --note "Trial until March."',
    arguments: ID,
    options: DESCRIPTION,
    async run({ args: [tenantId], options, rest }) {
      const change = descriptionOf(options);
      if (Object.keys(change).length === 0) throw new UsageError("Nothing to change. Give --name or --note.");
      const { body } = await rest.tenants.update({ tenantId, body: change });
      return { json: body, note: `Changed the tenant ${body.id}.` };
    },
  }),
  command({
    name: "tenants suspend",
    about: "stop everything in a tenant until it is resumed",
    example: "diminuendo tenants suspend acme",
    arguments: ID,
    run({ args: [tenantId], rest }) {
      return move(rest, tenantId, "suspend", "Suspended");
    },
  }),
  command({
    name: "tenants resume",
    about: "resume a suspended or archived tenant",
    example: "diminuendo tenants resume acme",
    arguments: ID,
    run({ args: [tenantId], rest }) {
      return move(rest, tenantId, "resume", "Resumed");
    },
  }),
  command({
    name: "tenants archive",
    about: "close a tenant, and keep its data",
    example: "diminuendo tenants archive acme",
    arguments: ID,
    run({ args: [tenantId], rest }) {
      return move(rest, tenantId, "archive", "Archived");
    },
  }),
  command({
    name: "tenants purge",
    about: "permanently remove all data of a tenant",
    example: 'diminuendo tenants purge acme --name "Acme Ltd."',
    details: "Asks for the name of the tenant, and waits until the data is gone. The purge continues if the command is interrupted.",
    arguments: ID,
    options: { name: { value: "NAME", about: "name of the tenant, as a confirmation (default: ask)" } },
    async run({ args: [tenantId], options, rest }) {
      const { tenants } = rest;
      const name = options.name ?? (await askForName((await tenants.read({ tenantId })).body));
      await tenants.purge({ tenantId, body: { name } });
      const tenant = await follow<Tenant>((waiting) => tenants.wait({ tenantId }, waiting), {
        progressOf: () => "Purging…",
        notesOf: ({ purge }) =>
          purge?.error === undefined ? [] : [`The step ${purge.step} failed, and is repeated. ${oneLine(purge.error, TEXT_LENGTH)}`],
      });
      return { json: tenant, note: `Purged the tenant ${tenant.id}: ${totalsText(tenant)}.` };
    },
  }),
];

async function move(rest: RestClient, tenantId: string, action: "suspend" | "resume" | "archive", done: string): Promise<Result> {
  const { body } = await rest.tenants[action]({ tenantId });
  return { json: body, note: `${done} the tenant ${body.id}.` };
}

function askForName(tenant: Tenant): Promise<string> {
  const warning = `This permanently removes the tenant ${tenant.id}: ${totalsText(tenant)}.`;
  return askToConfirm(`${warning}\nType its name, ${oneLine(tenant.name, TEXT_LENGTH)}, to confirm:`, "--name");
}

function descriptionOf({ name, note }: OptionValues<typeof DESCRIPTION>): TenantPatch {
  return { ...(name === undefined ? {} : { name }), ...(note === undefined ? {} : { note }) };
}

/** Reports a link on standard output, so that scripts can pass it on. */
function linkResult(invitation: OwnerInvitation): Result {
  const { link, expiresAt } = invitation;
  return { json: invitation, note: `Pass this link on to the first owner. It works once, until ${formatTime(expiresAt)}.`, text: link };
}

function tenantRow({ id, state, totals, name }: Tenant): string[] {
  const kept = state === "purged" ? undefined : totals;
  return [id, state, String(kept?.members ?? "-"), String(kept?.sessions ?? "-"), oneLine(name, TEXT_LENGTH)];
}

function tenantFacts(tenant: Tenant): string[][] {
  const { id, name, note, state, flags, purge: progress, createdAt, stateChangedAt } = tenant;
  const facts = {
    ID: id,
    Name: name,
    State: `${state} since ${formatTime(stateChangedAt)}`,
    Step: [progress?.step, progress?.error].filter((part) => part !== undefined).join(": "),
    Created: formatTime(createdAt),
    [state === "purged" ? "Removed" : "Data"]: totalsText(tenant),
    Flags: flags.join(" "),
    Note: note,
  };
  return Object.entries(facts).flatMap(([label, value]) => (value === "" ? [] : [[label, oneLine(value, TEXT_LENGTH)]]));
}

function totalsText({ totals }: Tenant): string {
  if (totals === undefined) return "its data cannot be counted";
  const { members, sessions, files, fileBytes } = totals;
  return `${counted(members, "member")}, ${counted(sessions, "session")}, ${counted(files, "file")} (${counted(fileBytes, "byte")})`;
}

function formatTime(instant: string): string {
  return `${utcMinute(instant)} UTC`;
}
