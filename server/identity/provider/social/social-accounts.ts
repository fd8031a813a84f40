import { SOCIAL_SERVICES, type SocialService } from "../../../core/config/social-sign-in.ts";
import { linkStatement, newAccountStatements, SOCIAL_LINK, UNLINKED } from "../account-links.ts";
import { type Accounts, statement } from "../store/account-store.ts";
import type { ReportedAddress, SocialProfile } from "./profiles.ts";

/** The account that a sign-in opens, or why it opens none. */
export type Opened = { readonly userId: string; readonly isNew?: true } | { readonly error: string };

/** Decides whether a person without an account may have one. */
export interface Admission {
  /** Whether everybody with a verified address may. */
  readonly isOpen: boolean;
  /** Whether the person has opened an invitation that holds for an address. */
  readonly isInvited: (email: string) => Promise<boolean>;
  /** Takes an invited address from an account that only claims it. */
  readonly free: (email: string) => Promise<void>;
}

/** The account that has an address. */
interface Holder {
  readonly id: string;
  readonly confirmed: 0 | 1;
  /** Whether a company decides who signs in, or has set the address. */
  readonly managed: 0 | 1;
}

const HOLDER = `SELECT id, "emailVerified" AS confirmed, (
    EXISTS (SELECT 1 FROM unaccepted_address WHERE user_id = "user".id)
    OR NOT EXISTS (SELECT 1 FROM account WHERE "userId" = "user".id AND (password IS NOT NULL OR ${SOCIAL_LINK} OR "providerId" = '${UNLINKED}'))
  ) AS managed FROM "user" WHERE email = ?`;

/** Finds, links and creates the accounts of people who sign in with GitHub, Google or Microsoft. */
export class SocialAccounts {
  readonly #accounts: Accounts;

  constructor(accounts: Accounts) {
    this.#accounts = accounts;
  }

  /** Decides which account a sign-in opens. A person is their ID at the service; addresses matter only the first time. */
  async open(service: SocialService, profile: SocialProfile, admission: Admission): Promise<Opened> {
    const attempt = () => this.#attempt(service, profile, admission);
    const opened = await attempt();
    // A concurrent sign-in of the same person may have been first.
    return opened !== null && "userId" in opened ? opened : ((await attempt()) ?? { error: "ADDRESS_TAKEN" });
  }

  /** Links the account of a person who is signed in, whatever their addresses at the service are. */
  async link(provider: SocialService, sub: string, userId: string): Promise<Opened> {
    const isFree = 'NOT EXISTS (SELECT 1 FROM account WHERE "userId" = ? AND "providerId" = ?)';
    await this.#accounts.transact([linkStatement({ provider, sub }, userId, isFree, userId, provider)], userId);
    const owner = await this.#ownerOf(provider, sub);
    return owner?.userId === userId ? owner : { error: owner === undefined ? "ADDRESS_TAKEN" : "LINKED_ELSEWHERE" };
  }

  /** Removes a link, and ends the account's other sessions. Returns false if there is none, or no password or service would be left. */
  unlink(provider: SocialService, { id, userId }: { readonly id: string; readonly userId: string }): Promise<boolean> {
    const sql = `DELETE FROM account WHERE "userId" = ? AND "providerId" = ?
      AND (SELECT count(*) FROM account WHERE "userId" = ? AND (password IS NOT NULL OR ${SOCIAL_LINK})) > 1`;
    const ending = statement('DELETE FROM session WHERE "userId" = ? AND id <> ?', userId, id);
    return this.#accounts.transact([{ sql, params: [userId, provider, userId], isCondition: true }, ending], userId);
  }

  /** Returns the services that open an account, and whether a password does. */
  async waysOf(userId: string): Promise<{ services: SocialService[]; hasPassword: boolean }> {
    const rows = await this.#accounts.query<{ id: string }>('SELECT "providerId" AS id FROM account WHERE "userId" = ?', userId);
    const ids = rows.map(({ id }) => id);
    return { services: SOCIAL_SERVICES.filter((service) => ids.includes(service)), hasPassword: ids.includes("credential") };
  }

  /** Returns null if the account could not be added. */
  async #attempt(provider: SocialService, { sub, name, addresses }: SocialProfile, admission: Admission): Promise<Opened | null> {
    const known = await this.#ownerOf(provider, sub);
    if (known !== undefined) return known;
    const invited = await first(addresses, ({ email }) => admission.isInvited(email));
    const isHeld = async ({ email, isVerified }: ReportedAddress) => isVerified && (await this.#holderOf(email)) !== undefined;
    const address = invited ?? (await first(addresses, isHeld)) ?? addresses[0];
    if (address === undefined) return { error: "NO_ADDRESS" };
    const { email, isVerified, isCurrent } = address;
    // Before the look-up, so that nobody learns who has an account by claiming addresses.
    if (!isVerified && invited === undefined) return { error: "UNVERIFIED" };
    if (invited !== undefined) await this.#free(provider, sub, email, admission);
    const holder = await this.#holderOf(email);
    if (holder === undefined) {
      if (invited === undefined && !admission.isOpen) return { error: "UNINVITED" };
      const { userId, statements } = newAccountStatements({ provider, sub }, { name, email, isConfirmed: isCurrent });
      return (await this.#accounts.transact(statements, email)) ? { userId, isNew: true } : null;
    }
    if (!isVerified) return { error: "UNVERIFIED" };
    if (holder.managed === 1) return { error: "COMPANY_ACCOUNT" };
    return isCurrent && holder.confirmed === 1 ? this.link(provider, sub, holder.id) : { error: "LINK_REQUIRED" };
  }

  /** Frees an invited address, unless a concurrent sign-in of the same person has just created its account. */
  async #free(provider: SocialService, sub: string, email: string, admission: Admission): Promise<void> {
    if ((await this.#holderOf(email)) !== undefined && (await this.#ownerOf(provider, sub)) === undefined) await admission.free(email);
  }

  async #ownerOf(provider: SocialService, sub: string): Promise<{ userId: string } | undefined> {
    const sql = 'SELECT "userId" FROM account WHERE "providerId" = ? AND "accountId" = ?';
    return (await this.#accounts.query<{ userId: string }>(sql, provider, sub))[0];
  }

  async #holderOf(email: string): Promise<Holder | undefined> {
    return (await this.#accounts.query<Holder>(HOLDER, email))[0];
  }
}

async function first<Item>(items: readonly Item[], fits: (item: Item) => Promise<boolean>): Promise<Item | undefined> {
  for (const item of items) if (await fits(item)) return item;
  return undefined;
}
