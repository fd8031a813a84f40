import { domainToASCII } from "node:url";
import type { Actor } from "../storage/journal-entry.ts";
import type { Statement } from "../storage/requests.ts";
import type { PlatformDatabase } from "./platform-database.ts";
import { platformEntry } from "./platform-entry.ts";

/** An email domain that an operator has confirmed to belong to the company of a tenant. */
export interface ConfirmedDomain {
  readonly tenantId: string;
  /** In lower case, with non-ASCII labels in Punycode. */
  readonly domain: string;
  /** Unix milliseconds. */
  readonly confirmedAt: number;
}

const MAX_DOMAIN_LENGTH = 253;
const DOMAIN = /^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)+(?!\d+$)[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/;

/** Characters that the conversion to ASCII takes for parts of a URL, and removes. */
const OF_URLS = /[\s/?#@:\\%]/;

/** Returns an email domain in the form in which it is stored; null if the text is none. */
export function normalizeDomain(text: string): string | null {
  const domain = OF_URLS.test(text) ? "" : domainToASCII(text);
  return domain.length <= MAX_DOMAIN_LENGTH && DOMAIN.test(domain) ? domain : null;
}

/** Email domains of tenants. Subdomains are separate domains. */
export class EmailDomains {
  readonly #database: PlatformDatabase;
  readonly #now: () => number;

  /** @param now returns Unix milliseconds */
  constructor(database: PlatformDatabase, now: () => number) {
    this.#database = database;
    this.#now = now;
  }

  /** Returns the confirmed domains of a tenant in alphabetical order. */
  async confirmedDomains(tenantId: string): Promise<string[]> {
    const sql = "SELECT domain FROM mail_domains WHERE tenant_id = ? ORDER BY domain";
    return (await this.#database.query<{ domain: string }>(sql, [tenantId])).map(({ domain }) => domain);
  }

  /** Whether the domain of an email address is confirmed for a tenant. */
  async covers(tenantId: string, email: string): Promise<boolean> {
    const domain = normalizeDomain(email.slice(email.lastIndexOf("@") + 1));
    return email.includes("@") && domain !== null && (await this.confirmedDomains(tenantId)).includes(domain);
  }

  /** Lists the domains of all tenants. */
  list(): Promise<ConfirmedDomain[]> {
    const sql = 'SELECT tenant_id AS "tenantId", domain, confirmed_at AS "confirmedAt" FROM mail_domains ORDER BY tenant_id, domain';
    return this.#database.query<ConfirmedDomain>(sql, []);
  }

  /** Confirms a normalized domain. Returns false if it was confirmed before. */
  async confirm(tenantId: string, domain: string, actor: Actor): Promise<boolean> {
    const time = this.#now();
    const statement = {
      sql: "INSERT OR IGNORE INTO mail_domains (tenant_id, domain, confirmed_at) VALUES (?, ?, ?)",
      params: [tenantId, domain, time],
    };
    const change = { data: { tenantId }, before: null, after: { tenantId } };
    const entry = platformEntry(actor, { type: "mail_domain.confirmed", subject: domainSubject(domain), ...change }, time);
    const [changes] = await this.#database.transact([statement, entry]);
    return changes === 1;
  }

  /** Removes a normalized domain. People who have joined by it stay members. Returns false if it was not confirmed. */
  async remove(tenantId: string, domain: string, actor: Actor): Promise<boolean> {
    const statement = { sql: "DELETE FROM mail_domains WHERE tenant_id = ? AND domain = ?", params: [tenantId, domain] };
    const change = { data: { tenantId }, before: { tenantId }, after: null };
    const entry = platformEntry(actor, { type: "mail_domain.removed", subject: domainSubject(domain), ...change }, this.#now());
    const [changes] = await this.#database.transact([statement, entry]);
    return changes === 1;
  }
}

function domainSubject(domain: string): string {
  return `mail-domains/${domain}`;
}

/** Returns the statement that removes the domains of a purged tenant. */
export function deleteEmailDomains(tenantId: string): Statement {
  return { sql: "DELETE FROM mail_domains WHERE tenant_id = ?", params: [tenantId] };
}
