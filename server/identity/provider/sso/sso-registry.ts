import type { SSOOptions } from "@better-auth/sso";
import { CoalescedTask } from "../../../core/util/queues.ts";
import type { GatewayLink } from "../gateway-link.ts";
import type { SsoProvider } from "../protocol.ts";
import { type Accounts, statement } from "../store/account-store.ts";

/** A row of the table `company`. */
interface KnownProvider {
  readonly provider: string;
  readonly issuer: string;
}

type LibraryProvider = NonNullable<SSOOptions["defaultSSO"]>[number];

/** Whether a request begins or completes a single sign-on. */
export function isSsoSignIn({ url }: Request): boolean {
  return /\/(sign-in\/sso|sso\/callback\/[^/]+)$/.test(new URL(url).pathname);
}

/** Single sign-on providers. The gateway has them; the library reads them from `forLibrary` with each request. */
export class SsoRegistry {
  /** Changed in place. */
  readonly forLibrary: LibraryProvider[] = [];
  readonly #accounts: Accounts;
  readonly #gateway: Pick<GatewayLink, "ask">;
  /** Private networks in which providers may be. */
  readonly #networks: readonly string[];
  readonly #providers = new Map<string, SsoProvider>();
  /** Reads must not overlap: an older response could replace a newer one. */
  readonly #reading = new CoalescedTask(() => this.#read());
  /** Whether the last read has succeeded. */
  #isRead = false;
  #offered: readonly string[] = [];

  constructor(accounts: Accounts, gateway: Pick<GatewayLink, "ask">, networks: readonly string[]) {
    this.#accounts = accounts;
    this.#gateway = gateway;
    this.#networks = networks;
  }

  /**
   * Reads the providers from the gateway. Ends the sessions of those that are gone, and moves the links of accounts to them to
   * `former_link`: another issuer may give the same ID to another person, and the account still belongs to its subject.
   *
   * @throws NoResponseError
   */
  refresh(): Promise<void> {
    return this.#reading.run();
  }

  /** Returns a provider after the changes that the gateway has announced. Asks it only if the last read has failed. @throws NoResponseError */
  async current(id: string): Promise<SsoProvider | undefined> {
    await this.#reading.settled();
    if (!this.#isRead) await this.refresh();
    return this.find(id);
  }

  async #read(): Promise<void> {
    this.#isRead = false;
    // Read first: the process of another gateway may add a provider that is newer than the response.
    const known = await this.#accounts.query<KnownProvider>("SELECT provider, issuer FROM company");
    const { providers, unreadable, offered } = await this.#gateway.ask("companies", {});
    this.#offered = offered;
    this.#providers.clear();
    for (const provider of providers) this.#providers.set(provider.id, provider);
    this.forLibrary.splice(0, this.forLibrary.length, ...providers.flatMap(toLibrary));
    await this.#forgetOthers(known, providers, unreadable);
    this.#isRead = true;
  }

  /** Providers that the sign-in page offers to everybody. */
  get offered(): SsoProvider[] {
    return this.#offered.flatMap((id) => this.find(id) ?? []);
  }

  get all(): SsoProvider[] {
    return [...this.#providers.values()];
  }

  find(id: string): SsoProvider | undefined {
    return this.#providers.get(id);
  }

  /** Whether people with an address may sign in through a provider: only those of the domains that were confirmed for its tenant. */
  admits(id: string, email: string): boolean {
    const domain = email.slice(email.lastIndexOf("@") + 1).toLowerCase();
    return this.find(id)?.domains.includes(domain) ?? false;
  }

  /** Returns the providers that a person has signed in with. */
  async ofPerson(userId: string): Promise<SsoProvider[]> {
    const sql = 'SELECT "providerId" AS id FROM account WHERE "userId" = ? ORDER BY "createdAt"';
    return (await this.#accounts.query<{ id: string }>(sql, userId)).flatMap(({ id }) => this.find(id) ?? []);
  }

  /** Notes a session that is about to approve a device, whose session has the same limits. */
  async noteApproval(userCode: string, userId: string, sessionId: string, provider: string | null): Promise<void> {
    const normalized = userCode.replace(/[^a-zA-Z0-9]/g, "").toUpperCase();
    const sql = `INSERT INTO device_provider
      SELECT "deviceCode", ? FROM "deviceCode" WHERE "userCode" IN (?, ?) AND "userId" = ? AND status = 'pending'
      ON CONFLICT (device_code) DO UPDATE SET provider = excluded.provider`;
    await this.#accounts.run('DELETE FROM device_provider WHERE device_code NOT IN (SELECT "deviceCode" FROM "deviceCode")');
    await this.#accounts.run(sql, provider, userCode, normalized, userId);
    const approver = `INSERT INTO device_approver
      SELECT "deviceCode", ? FROM "deviceCode" WHERE "userCode" IN (?, ?) AND "userId" = ? AND status = 'pending'
      ON CONFLICT (device_code) DO UPDATE SET session_id = excluded.session_id`;
    await this.#accounts.run('DELETE FROM device_approver WHERE device_code NOT IN (SELECT "deviceCode" FROM "deviceCode")');
    await this.#accounts.run(approver, sessionId, userCode, normalized, userId);
  }

  /** Returns the provider of the session that approved a device; null if the person had signed in at the gateway. */
  async providerOfDevice(deviceCode: string): Promise<string | null> {
    const sql = "SELECT provider FROM device_provider WHERE device_code = ?";
    return (await this.#accounts.query<{ provider: string | null }>(sql, deviceCode))[0]?.provider ?? null;
  }

  /** Returns the origins of providers if they may be in private networks, where the library contacts only trusted origins. */
  trustedOrigins(): string[] {
    if (this.#networks.length === 0) return [];
    const urls = [...this.#providers.values()].flatMap(({ endpoints }) =>
      [endpoints.token, endpoints.keys, endpoints.userInfo ?? []].flat(),
    );
    return [...new Set(urls.map((url) => new URL(url).origin))];
  }

  async #forgetOthers(known: readonly KnownProvider[], providers: readonly SsoProvider[], unreadable: readonly string[]): Promise<void> {
    const issuers = new Map(providers.map(({ id, issuer }) => [id, issuer]));
    for (const { provider, issuer } of known) {
      const tenantId = provider.slice(0, provider.lastIndexOf("."));
      if (issuers.get(provider) === issuer || unreadable.includes(tenantId)) {
        issuers.delete(provider);
        continue;
      }
      await this.#accounts.transact([
        { sql: "DELETE FROM company WHERE provider = ? AND issuer = ?", params: [provider, issuer], isCondition: true },
        statement("DELETE FROM session WHERE provider = ?", provider),
        statement(
          'INSERT INTO former_link SELECT "userId", ?, "accountId", ? FROM account WHERE "providerId" = ? ON CONFLICT DO NOTHING',
          issuer,
          tenantId,
          provider,
        ),
        statement('DELETE FROM account WHERE "providerId" = ?', provider),
      ]);
    }
    for (const company of issuers) await this.#accounts.run("INSERT INTO company VALUES (?, ?) ON CONFLICT DO NOTHING", ...company);
  }
}

/** A provider without its secret keeps its sessions and links, but nobody can sign in there. */
function toLibrary({ id, issuer, clientId, clientSecret, endpoints, domains, scopes }: SsoProvider): LibraryProvider[] {
  if (clientSecret === null) return [];
  const oidcConfig = {
    issuer,
    clientId,
    clientSecret,
    pkce: true,
    scopes: ["openid", "email", "profile", ...scopes],
    // The library would look for the address at the UserInfo endpoint alone, and fail without one. `SsoAccounts` reads it.
    mapping: { email: "sub", name: "name" },
    discoveryEndpoint: "",
    authorizationEndpoint: endpoints.authorization,
    tokenEndpoint: endpoints.token,
    jwksEndpoint: endpoints.keys,
    tokenEndpointAuthentication: endpoints.authentication,
    ...(endpoints.userInfo === null ? {} : { userInfoEndpoint: endpoints.userInfo }),
  };
  return [{ providerId: id, domain: domains.join(","), oidcConfig }];
}
