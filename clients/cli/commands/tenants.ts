import { setTimeout as delay } from "node:timers/promises";
import type { OwnerInvitation, Tenant, TenantPatch, TenantState } from "../../typescript/src/index.ts";
import { UsageError } from "../arguments.ts";
import type { CommandLine } from "../command-line.ts";
import { askToConfirm } from "../confirmation.ts";
import { EXIT, type ExitCode } from "../exit-codes.ts";
import { columns, print, printJson } from "../output.ts";
import { oneLine } from "../style.ts";
import { restClient } from "./rest-client.ts";

const TEXT_LENGTH = 2000;
/** Interval at which the progress of a purge is read, in ms. */
const PROGRESS_MS = 300;

export async function list(line: CommandLine): Promise<ExitCode> {
  const state = line.text("state") as TenantState | undefined;
  const found: Tenant[] = [];
  for await (const tenant of restClient(line).tenants.list(state === undefined ? {} : { state })) found.push(tenant);
  if (line.has("json")) printJson(found);
  else if (found.length === 0) process.stderr.write("No tenants.\n");
  else print(columns([["ID", "STATE", "MEMBERS", "SESSIONS", "NAME"], ...found.map(rowOf)], process.stdout.columns));
  return EXIT.done;
}

export async function show(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).tenants.read({ tenantId: line.argument(0) });
  if (line.has("json")) printJson(body);
  else print(columns(factsOf(body), process.stdout.columns));
  return EXIT.done;
}

export async function create(line: CommandLine): Promise<ExitCode> {
  const { tenants } = restClient(line);
  const { body: tenant } = await tenants.create({ body: { id: line.argument(0), ...descriptionOf(line) } });
  if (!line.has("json")) process.stderr.write(`Created the tenant ${tenant.id}.\n`);
  const { body: invitation } = await tenants.invite({ tenantId: tenant.id });
  if (line.has("json")) printJson({ ...tenant, invitation });
  else printLink(invitation);
  return EXIT.done;
}

export async function invite(line: CommandLine): Promise<ExitCode> {
  const { body } = await restClient(line).tenants.invite({ tenantId: line.argument(0) });
  if (line.has("json")) printJson(body);
  else printLink(body);
  return EXIT.done;
}

export async function update(line: CommandLine): Promise<ExitCode> {
  const change = descriptionOf(line);
  if (Object.keys(change).length === 0) throw new UsageError("Nothing to change. Give --name or --note.");
  const { body } = await restClient(line).tenants.update({ tenantId: line.argument(0), body: change });
  return report(line, body, `Changed the tenant ${body.id}.`);
}

export const suspend = (line: CommandLine) => move(line, "suspend", "Suspended");
export const resume = (line: CommandLine) => move(line, "resume", "Resumed");
export const archive = (line: CommandLine) => move(line, "archive", "Archived");

export async function purge(line: CommandLine): Promise<ExitCode> {
  const { tenants } = restClient(line);
  const tenantId = line.argument(0);
  const name = line.text("name") ?? (await askForName((await tenants.read({ tenantId })).body));
  let { body: tenant } = await tenants.purge({ tenantId, body: { name } });
  let reported = "";
  while (tenant.purge !== undefined) {
    const { step, error } = tenant.purge;
    const failure = error === undefined ? reported : `The step ${step} failed, and is repeated. ${oneLine(error, TEXT_LENGTH)}\n`;
    if (failure !== reported) process.stderr.write(failure);
    reported = failure;
    await delay(PROGRESS_MS);
    ({ body: tenant } = await tenants.read({ tenantId }));
  }
  return report(line, tenant, `Purged the tenant ${tenant.id}: ${totalsOf(tenant)}.`);
}

async function move(line: CommandLine, action: "suspend" | "resume" | "archive", done: string): Promise<ExitCode> {
  const { body } = await restClient(line).tenants[action]({ tenantId: line.argument(0) });
  return report(line, body, `${done} the tenant ${body.id}.`);
}

function askForName(tenant: Tenant): Promise<string> {
  const warning = `This permanently removes the tenant ${tenant.id}: ${totalsOf(tenant)}.`;
  return askToConfirm(`${warning}\nType its name, ${oneLine(tenant.name, TEXT_LENGTH)}, to confirm:`, "--name");
}

function descriptionOf(line: CommandLine): TenantPatch {
  const [name, note] = [line.text("name"), line.text("note")];
  return { ...(name === undefined ? {} : { name }), ...(note === undefined ? {} : { note }) };
}

function report(line: CommandLine, tenant: Tenant, message: string): ExitCode {
  if (line.has("json")) printJson(tenant);
  else process.stderr.write(`${message}\n`);
  return EXIT.done;
}

/** Prints a link to standard output, so that scripts can pass it on. */
function printLink({ link, expiresAt }: OwnerInvitation): void {
  process.stderr.write(`Pass this link on to the first owner. It works once, until ${timeOf(expiresAt)}.\n`);
  print(link);
}

function rowOf({ id, state, totals, name }: Tenant): string[] {
  const kept = state === "purged" ? undefined : totals;
  return [id, state, String(kept?.members ?? "-"), String(kept?.sessions ?? "-"), oneLine(name, TEXT_LENGTH)];
}

function factsOf(tenant: Tenant): string[][] {
  const { id, name, note, state, flags, purge: progress, createdAt, stateChangedAt } = tenant;
  const facts = {
    ID: id,
    Name: name,
    State: `${state} since ${timeOf(stateChangedAt)}`,
    Step: [progress?.step, progress?.error].filter((part) => part !== undefined).join(": "),
    Created: timeOf(createdAt),
    [state === "purged" ? "Removed" : "Data"]: totalsOf(tenant),
    Flags: flags.join(" "),
    Note: note,
  };
  return Object.entries(facts).flatMap(([label, value]) => (value === "" ? [] : [[label, oneLine(value, TEXT_LENGTH)]]));
}

function totalsOf({ totals }: Tenant): string {
  if (totals === undefined) return "its data cannot be counted";
  const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;
  const { members, sessions, files, fileBytes } = totals;
  return `${counted(members, "member")}, ${counted(sessions, "session")}, ${counted(files, "file")} (${counted(fileBytes, "byte")})`;
}

function timeOf(instant: string): string {
  return `${instant.slice(0, 16).replace("T", " ")} UTC`;
}
