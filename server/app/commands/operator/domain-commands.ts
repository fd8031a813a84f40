import { columns } from "../../../../packages/text-files/columns.ts";
import { EmailDomains, normalizeDomain } from "../../../core/platform/email-domains.ts";
import { BY_HOST } from "../../../core/platform/platform-entry.ts";
import { CommandFailure } from "./command-failure.ts";
import type { OperatorCommand } from "./operator-command.ts";

/** Lists the confirmed email domains, by default those of all tenants. */
export const listDomains: OperatorCommand = async ({ platform, tenant }, { tenantId }) => {
  const isWanted = tenantId === null ? () => true : (of: string) => of === tenant(tenantId);
  const domains = (await new EmailDomains(platform, Date.now).list()).filter((domain) => isWanted(domain.tenantId));
  const json = domains.map(({ confirmedAt, ...domain }) => ({ ...domain, confirmedAt: new Date(confirmedAt).toISOString() }));
  if (domains.length === 0) return { text: "", notice: "No email domains. Confirm one with: diminuendo operator domains confirm", json };
  return { text: columns([["TENANT", "DOMAIN"], ...domains.map((one) => [one.tenantId, one.domain])]), notice: "", json };
};

export const confirmDomain: OperatorCommand = async ({ platform, tenant }, { argument, tenantId: named }) => {
  const tenantId = tenant(named);
  const domain = parseDomain(argument);
  const isNew = await new EmailDomains(platform, Date.now).confirm(tenantId, domain, BY_HOST);
  const notice = isNew ? `Confirmed ${domain} for the tenant ${tenantId}.` : `${domain} is confirmed for the tenant ${tenantId} already.`;
  return { text: "", notice, json: { tenantId, domain, confirmed: true } };
};

export const removeDomain: OperatorCommand = async ({ platform, tenant }, { argument, tenantId: named }) => {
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
