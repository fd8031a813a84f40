import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { columns } from "../../../../packages/strings/columns.ts";
import { grantCredits } from "../../../billing/grant.ts";
import { EmailDomains, normalizeDomain } from "../../../core/platform/email-domains.ts";
import { readFact } from "../../../core/platform/gateway-facts.ts";
import { joinLink } from "../../../core/platform/join-link.ts";
import { indexedTenants } from "../../../core/platform/membership-index.ts";
import { OperatorInvitations } from "../../../core/platform/operator-invitations.ts";
import { listOperators, readJournal, removeOperator, storeOperatorEmail } from "../../../core/platform/operator-store.ts";
import { BY_HOST, platformEvent } from "../../../core/platform/platform-entry.ts";
import { releaseEmail } from "../../../identity/people/members/member-store.ts";
import { createRecovery, releaseAddress, unlinkAccount } from "../../../identity/provider/account-recovery.ts";
import type { Accounts } from "../../../identity/provider/store/account-store.ts";
import { CommandFailure } from "../command-failure.ts";
import type { Host } from "./host.ts";

/** Number of entries of the journal that are printed. */
const SHOWN_ENTRIES = 1000;

const NO_ACCOUNTS =
  "This gateway has no accounts of its own, so people sign in at another provider. To change that, start it without AUTH_URL and with PUBLIC_URL.";

const CREDIT_AMOUNT = new RegExp(SCALARS.CreditAmount.pattern);

export interface OperatorArguments {
  readonly argument: string;
  /** Null if no tenant was named. */
  readonly tenantId: string | null;
}

/** A command with its arguments. */
export interface OperatorRequest extends OperatorArguments {
  /** The words after `diminuendo operator`. */
  readonly name: string;
}

/** Response of a gateway that has run a command. A failure is the message for the operator. */
export type OperatorResponse = { readonly outcome: Outcome } | { readonly failure: string };

/** Result of a command. */
export interface Outcome {
  /** Printed to standard output. */
  readonly text: string;
  /** Printed to standard error. */
  readonly notice: string;
  /** Printed to standard output instead of the texts, on request. */
  readonly json: unknown;
}

/** @throws CommandFailure */
export type OperatorCommand = (host: Host, options: OperatorArguments) => Promise<Outcome>;

/** Creates a link for an operator in place of the one before. */
const invite: OperatorCommand = async ({ platform, tenant }, { tenantId: named }) => {
  const tenantId = tenant(named);
  const publicUrl = await readFact(platform, "publicUrl");
  if (publicUrl === null) throw new CommandFailure(NO_ACCOUNTS);
  const { token, expiresAt } = await new OperatorInvitations(platform, Date.now).create(tenantId, BY_HOST);
  const link = joinLink(publicUrl, token);
  const notice = `Whoever opens this link first becomes an operator, and owner of the tenant ${tenantId}. It works for 24 hours; earlier links do not work any more.`;
  return { text: link, notice, json: { link, tenantId, expiresAt: new Date(expiresAt).toISOString() } };
};

/** Creates a link by which somebody sets a new password, in place of the one before. */
const recover: OperatorCommand = async (host, { argument: email }) => {
  const publicUrl = await readFact(host.platform, "publicUrl");
  if (publicUrl === null) throw new CommandFailure(NO_ACCOUNTS);
  const create = (accounts: Accounts) => createRecovery(accounts, email, Date.now());
  const { userId, token, expiresAt } = await changeAccount(host, email, "account.recovery_created", create);
  const link = `${publicUrl}/reset-password#${token}`;
  const notice = `Pass this link on to ${JSON.stringify(email)}. It sets a new password, removes passkeys and two-factor authentication, and signs all devices out. It works once, for 24 hours.`;
  return { text: link, notice, json: { link, userId, expiresAt: new Date(expiresAt).toISOString() } };
};

/** Removes the links of an account to users of providers. */
const unlink: OperatorCommand = async (host, { argument: email }) => {
  const { userId } = await changeAccount(host, email, "account.unlinked", (accounts) => unlinkAccount(accounts, email));
  const notice = `The next person whose single sign-on provider reports ${JSON.stringify(email)} as verified gets this account, with its roles.`;
  return { text: "", notice, json: { userId, unlinked: true } };
};

/** Takes the address from an account. */
const release: OperatorCommand = async (host, { argument: email }) => {
  const { userId, placeholder } = await changeAccount(host, email, "account.address_released", (accounts) =>
    releaseAddress(accounts, email),
  );
  await storeOperatorEmail(host.platform, userId, placeholder);
  let unchanged = "";
  for (const tenantId of await indexedTenants(host.platform, userId)) {
    await host.changeRegistry(tenantId, [releaseEmail(userId, placeholder)]).catch(() => {
      unchanged += ` The tenant ${tenantId} could not be changed, so the address may still name the member there.`;
    });
  }
  const notice = `${JSON.stringify(email)} is free for a new account. The former one has the address ${placeholder}, and stays a member of its tenants until their owners remove it.${unchanged}`;
  return { text: "", notice, json: { userId, email: placeholder } };
};

/** Lists the operators. */
const listAll: OperatorCommand = async ({ platform }) => {
  const operators = await listOperators(platform);
  const json = operators.map(({ createdAt, ...operator }) => ({ ...operator, createdAt: new Date(createdAt).toISOString() }));
  if (operators.length === 0) return { text: "", notice: "No operators. Invite one with: diminuendo operator invite", json };
  return {
    text: columns([["ADDRESS", "SINCE"], ...operators.map(({ email, createdAt }) => [email, isoDate(createdAt)])]),
    notice: "",
    json,
  };
};

/** Removes an operator by address. */
const remove: OperatorCommand = async ({ platform }, { argument: email }) => {
  const operator = (await listOperators(platform)).find((one) => one.email.toLowerCase() === email.toLowerCase());
  if (operator === undefined || !(await removeOperator(platform, operator.userId, BY_HOST, Date.now()))) {
    throw new CommandFailure(`There is no operator with the address ${JSON.stringify(email)}.`);
  }
  const notice = "Removed the operator, who stays a member of their tenants. Owners can remove members.";
  return { text: "", notice, json: { userId: operator.userId, removed: true } };
};

/** Prints what operators did. */
const journal: OperatorCommand = async ({ platform }) => {
  const entries = await readJournal(platform, SHOWN_ENTRIES);
  const json = entries.map(({ time, ...entry }) => ({ ...entry, time: new Date(time).toISOString() }));
  if (entries.length === 0) return { text: "", notice: "Nothing has happened yet.", json };
  const rows = entries.map(({ time, actor, type, subject, data }) => [
    new Date(time).toISOString().slice(0, 19).replace("T", " "),
    actor,
    type,
    [subject, ...Object.values(data)].join(" "),
  ]);
  return { text: columns([["TIME (UTC)", "BY", "WHAT", "OF"], ...rows]), notice: "", json };
};

/**
 * Changes the account of an address, and records that in the operators' journal.
 *
 * @throws CommandFailure if `change` finds no account
 */
async function changeAccount<Changed extends { readonly userId: string }>(
  { platform, accounts }: Host,
  email: string,
  type: "account.recovery_created" | "account.unlinked" | "account.address_released",
  change: (accounts: Accounts) => Promise<Changed | null>,
): Promise<Changed> {
  const database = await accounts();
  const changed = await change(database).finally(() => database.close());
  if (changed === null) throw new CommandFailure(`There is no account with the address ${JSON.stringify(email)}.`);
  await platform.transact([platformEvent(BY_HOST, { type, subject: `accounts/${changed.userId}`, data: {} }, Date.now())]);
  return changed;
}

function isoDate(time: number): string {
  return new Date(time).toISOString().slice(0, 10);
}

/** Grants credits to a tenant. */
const grant: OperatorCommand = async (host, { argument: amount, tenantId: named }) => {
  const tenantId = host.tenant(named);
  if (!CREDIT_AMOUNT.test(amount)) {
    throw new CommandFailure(
      `${JSON.stringify(amount)} is not an amount of credits. An example is 250 or 0.5, with at most 6 decimal places.`,
    );
  }
  await host.changeRegistry(tenantId, grantCredits({ amount, note: "", userId: null }, BY_HOST, Date.now()));
  return { text: "", notice: `Granted ${amount} credits to the tenant ${tenantId}.`, json: { tenantId, amount } };
};

/** Lists the confirmed email domains, by default those of all tenants. */
const listDomains: OperatorCommand = async ({ platform, tenant }, { tenantId }) => {
  const isWanted = tenantId === null ? () => true : (of: string) => of === tenant(tenantId);
  const domains = (await new EmailDomains(platform, Date.now).list()).filter((domain) => isWanted(domain.tenantId));
  const json = domains.map(({ confirmedAt, ...domain }) => ({ ...domain, confirmedAt: new Date(confirmedAt).toISOString() }));
  if (domains.length === 0) return { text: "", notice: "No email domains. Confirm one with: diminuendo operator domains confirm", json };
  return { text: columns([["TENANT", "DOMAIN"], ...domains.map((one) => [one.tenantId, one.domain])]), notice: "", json };
};

const confirmDomain: OperatorCommand = async ({ platform, tenant }, { argument, tenantId: named }) => {
  const tenantId = tenant(named);
  const domain = parseDomain(argument);
  const isNew = await new EmailDomains(platform, Date.now).confirm(tenantId, domain, BY_HOST);
  const notice = isNew ? `Confirmed ${domain} for the tenant ${tenantId}.` : `${domain} is confirmed for the tenant ${tenantId} already.`;
  return { text: "", notice, json: { tenantId, domain, confirmed: true } };
};

const removeDomain: OperatorCommand = async ({ platform, tenant }, { argument, tenantId: named }) => {
  const tenantId = tenant(named);
  const domain = parseDomain(argument);
  const isRemoved = await new EmailDomains(platform, Date.now).remove(tenantId, domain, BY_HOST);
  if (!isRemoved) throw new CommandFailure(`${domain} is not confirmed for the tenant ${tenantId}.`);
  return {
    text: "",
    notice: `Removed ${domain} from the tenant ${tenantId}. Its members stay.`,
    json: { tenantId, domain, confirmed: false },
  };
};

function parseDomain(text: string): string {
  const domain = normalizeDomain(text);
  if (domain === null) throw new CommandFailure(`${JSON.stringify(text)} is not an email domain. An example is acme.example.`);
  return domain;
}

/** Commands by the words after `diminuendo operator`. */
export const COMMANDS: ReadonlyMap<string, OperatorCommand> = new Map([
  ["invite", invite],
  ["recover", recover],
  ["unlink", unlink],
  ["release", release],
  ["list", listAll],
  ["remove", remove],
  ["journal", journal],
  ["grant", grant],
  ["domains list", listDomains],
  ["domains confirm", confirmDomain],
  ["domains remove", removeDomain],
]);
