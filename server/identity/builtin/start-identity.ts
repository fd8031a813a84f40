import { GatewayError } from "../../core/request/gateway-error.ts";
import type { OpenAccess } from "../people/access/open-access.ts";
import type { Invitations } from "../people/invitations/invitations.ts";
import type { SsoProviders } from "../people/providers/sso-providers.ts";
import type { ClaimAnswers } from "../provider/claim-protocol.ts";
import type { DirectoryAnswers } from "../provider/directory-protocol.ts";
import type { SignedInPerson } from "../provider/protocol.ts";
import type { BuiltinIdentity, IdentityStart } from "./builtin-identity.ts";
import { Memberships, type MembershipsOptions } from "./memberships.ts";
import type { Operators } from "./operators.ts";
import { SignInJournal, type SignInJournalOptions } from "./sign-in-journal.ts";

export interface StartIdentityOptions extends MembershipsOptions {
  readonly identity: BuiltinIdentity;
  readonly sessions: MembershipsOptions["sessions"] & SignInJournalOptions["sessions"];
  readonly invitations: Pick<Invitations, "isOpen" | "accept">;
  readonly operators: Pick<Operators, "isOpen" | "accept">;
  readonly storage: SignInJournalOptions["storage"];
  readonly companies: Pick<SsoProviders, "all" | "enter">;
  /** Lets a person in without an invitation, if people may join so. */
  readonly admit: (person: SignedInPerson) => Promise<void>;
  /** Gives a member the address of their account. */
  readonly storeAddress: (tenantId: string, person: SignedInPerson) => Promise<void>;
  readonly directoryAnswers: DirectoryAnswers;
  readonly claimAnswers: ClaimAnswers;
  readonly access: Pick<OpenAccess, "endSession">;
}

/** Starts the identity process. */
export function startIdentity(options: StartIdentityOptions): void {
  const { identity, invitations, operators, storage, companies, admit, storeAddress, access } = options;
  const memberships = new Memberships(options);
  const journal = new SignInJournal({ storage, memberships, sessions: options.sessions });
  const answers: IdentityStart["answers"] = {
    ...options.directoryAnswers,
    ...options.claimAnswers,
    "may-join": async ({ email, invitation }) => (await operators.isOpen(invitation)) || invitations.isOpen(invitation, email),
    accept: async ({ userId, email, isVerified, invitation }) => {
      const tenantId = await operators.accept(invitation, { userId, email });
      if (tenantId !== null) {
        const role = await memberships.roleIn(tenantId, userId);
        return role === null ? null : { tenantId, role };
      }
      try {
        return await invitations.accept({ token: invitation, userId, email, isVerified });
      } catch (error) {
        if (error instanceof GatewayError && error.code === "NOT_FOUND") return null;
        throw error;
      }
    },
    companies: () => companies.all(),
    membership: async ({ tenantId, storesAddress, ...person }) => {
      if (person.provider === null) await admit(person);
      const mayEnter = person.provider === null || (await companies.enter(person)) === tenantId;
      const role = mayEnter ? await memberships.roleIn(tenantId, person.userId) : null;
      if (role !== null && storesAddress) await storeAddress(tenantId, person);
      return role;
    },
    record: async ({ event }) => {
      await journal.record(event);
      return true;
    },
    tenants: async (person) => {
      if (person.provider === null) {
        await admit(person);
        return memberships.of(person.userId);
      }
      const tenantId = await companies.enter(person);
      const role = tenantId === null ? null : await memberships.roleIn(tenantId, person.userId);
      return tenantId === null || role === null ? [] : [{ tenantId, role }];
    },
  };
  identity.start({ answers, onEnded: (sessionId) => access.endSession(sessionId) });
}
