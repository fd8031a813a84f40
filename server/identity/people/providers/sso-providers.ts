import type { ModuleContext } from "../../../core/modules/module.ts";
import type { EmailDomains } from "../../../core/platform/email-domains.ts";
import type { SessionDirectory } from "../../../sessions/directory/session-directory.ts";
import type { SsoProviders as Found, SignedInPerson, SsoProvider } from "../../provider/protocol.ts";
import type { AutoJoin } from "../invitations/auto-join.ts";
import { maxAgeOf, type ProviderStore, type StoredProvider } from "./provider-store.ts";

export interface SsoProvidersOptions extends Pick<ModuleContext, "logger"> {
  readonly store: ProviderStore;
  readonly sessions: Pick<SessionDirectory, "openTenant" | "isUsable" | "storedTenants" | "isActive">;
  readonly domains: Pick<EmailDomains, "confirmedDomains">;
  readonly autoJoin: Pick<AutoJoin, "join">;
}

/** Returns the ID of a provider among those of all tenants. Tenants may contain dots, names do not. */
export function providerId(tenantId: string, name: string): string {
  return `${tenantId}.${name}`;
}

/** Sign-in providers of all tenants, and the people who come from them. */
export class SsoProviders {
  readonly #options: SsoProvidersOptions;
  /** Providers by tenant, as far as they were read. */
  readonly #known = new Map<string, Promise<readonly StoredProvider[]>>();

  constructor(options: SsoProvidersOptions) {
    this.#options = options;
  }

  /** Reads the providers of a tenant again, with the next use. */
  changed(tenantId: string): void {
    this.#known.delete(tenantId);
  }

  /** Returns the providers of all tenants, with their secrets. */
  async all(): Promise<Found> {
    const { sessions, store } = this.#options;
    const tenants = await sessions.storedTenants();
    // The links of accounts to the providers of a suspended tenant are kept.
    const unreadable = tenants.filter((tenantId) => !sessions.isActive(tenantId));
    const providers = await Promise.all(
      (await store.tenants())
        .filter((tenantId) => sessions.isActive(tenantId))
        .map((tenantId) =>
          this.#ofTenant(tenantId).catch((error: unknown) => {
            this.#options.logger.warn({ tenantId, error }, "failed to read the sign-in providers");
            unreadable.push(tenantId);
            return [];
          }),
        ),
    );
    // On a gateway of several companies, the sign-in page must not name its customers.
    const offered = tenants.length === 1 ? providers.flat().map(({ id }) => id) : [];
    return { providers: providers.flat(), unreadable, offered };
  }

  /**
   * Lets a person in who has signed in at a provider. Whoever signs in for the first time becomes a member, if they are invited or the provider has
   * a role for them. Returns the provider's tenant; null if the provider is gone.
   */
  async enter(person: SignedInPerson): Promise<string | null> {
    const { provider } = person;
    const end = (provider ?? "").lastIndexOf(".");
    const tenantId = provider?.slice(0, end) ?? "";
    if (!(await this.#options.sessions.isUsable(tenantId))) return null;
    const found = (await this.of(tenantId)).find(({ name }) => providerId(tenantId, name) === provider);
    if (found === undefined) return null;
    await this.#options.autoJoin.join(tenantId, found.role, person);
    return tenantId;
  }

  async #ofTenant(tenantId: string): Promise<SsoProvider[]> {
    const providers = await this.of(tenantId);
    if (providers.length === 0) return [];
    const domains = await this.#options.domains.confirmedDomains(tenantId);
    return Promise.all(providers.map((provider) => this.#withSecret(tenantId, provider, domains)));
  }

  async #withSecret(tenantId: string, provider: StoredProvider, domains: readonly string[]): Promise<SsoProvider> {
    const { store, logger } = this.#options;
    const { name, company, issuer, clientId, endpoints } = provider;
    const clientSecret = await store.secretOf(tenantId, provider).catch((error: unknown) => {
      logger.warn({ tenantId, error }, "failed to decrypt the secret of a sign-in provider");
      return null;
    });
    const { groupsClaim = "groups", groupsScope = [] } = provider.rules;
    const rules = { maxAgeMs: maxAgeOf(provider), groupsClaim, scopes: [groupsScope].flat() };
    return { id: providerId(tenantId, name), tenantId, company, issuer, clientId, clientSecret, endpoints, domains, ...rules };
  }

  /** Returns the providers of an active tenant. */
  of(tenantId: string): Promise<readonly StoredProvider[]> {
    const known = this.#known.get(tenantId);
    if (known !== undefined) return known;
    const { sessions, store } = this.#options;
    const reading = sessions.openTenant(tenantId).then(() => store.list(tenantId));
    this.#known.set(tenantId, reading);
    reading.catch(() => this.changed(tenantId));
    return reading;
  }
}
