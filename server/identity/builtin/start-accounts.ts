import type { ModuleContext } from "../../core/modules/module.ts";
import { OperatorInvitations } from "../../core/platform/operator-invitations.ts";
import { storeOperatorEmail } from "../../core/platform/operator-store.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { People } from "../people/people-module.ts";
import type { SignedInPerson } from "../provider/protocol.ts";
import type { BuiltinIdentity, IdentityStart } from "./builtin-identity.ts";
import { Memberships } from "./memberships.ts";
import { FIRST_TENANT, Operators } from "./operators.ts";
import { SignInJournal } from "./sign-in-journal.ts";

/** Starts the gateway's own accounts. Returns a text for whoever started the gateway; null if there is nothing to do. */
export async function startAccounts(
  identity: BuiltinIdentity,
  { config, storage, platform, gate, gateways, now, logger }: ModuleContext,
  people: People,
  { directory: sessions }: SessionParts,
): Promise<string | null> {
  const { access, invitations, members, companies, autoJoin, memberships: index, memberChanges: changes, roleChanges } = people;
  const operators = new Operators({
    invitations: new OperatorInvitations(platform, now),
    storage,
    sessions,
    members,
    index,
    changes,
    roleChanges,
    now,
    logger,
  });
  const { builtinIdentity, autoJoinRole: role } = config;
  /** Lets a person in without an invitation, if people may join so. */
  const admit = async (person: SignedInPerson) => {
    if (!builtinIdentity?.isOpen || !person.isVerified || !gate.isActive(FIRST_TENANT)) return;
    await sessions.openTenant(FIRST_TENANT);
    await autoJoin.join(FIRST_TENANT, role, person);
  };
  const storeAddress = async (tenantId: string, { userId, email, isVerified }: SignedInPerson) => {
    if (!(await members.storeEmail(tenantId, userId, email, isVerified))) return;
    await storeOperatorEmail(platform, userId, email).catch((error: unknown) =>
      logger.warn({ error }, "storing an operator's email failed"),
    );
  };
  const memberships = new Memberships({ members, index, sessions });
  const journal = new SignInJournal({ storage, memberships, sessions });
  const answers: IdentityStart["answers"] = {
    ...people.directoryAnswers,
    ...people.claimAnswers,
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
  try {
    await people.operators.reviewAll();
    return await firstStartNotice(operators, identity.publicUrl, gateways.isCluster);
  } catch (error) {
    // Members can sign in all the same.
    logger.warn({ error }, "reading the operators failed");
    return null;
  }
}

async function firstStartNotice(operators: Operators, publicUrl: string, isCluster: boolean): Promise<string | null> {
  await operators.complete();
  const link = await operators.firstLink(publicUrl, isCluster);
  if (link !== null) return `Nobody has an account yet. Open this link within 24 hours to become the first owner:\n  ${link}`;
  if (await operators.exist()) return null;
  return "The members of this gateway have no operator with an account here. To invite one, run: diminuendo operator invite";
}
