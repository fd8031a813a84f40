import type { ModuleContext } from "../../core/modules/module.ts";
import { OperatorInvitations } from "../../core/platform/operator-invitations.ts";
import { storeOperatorEmail } from "../../core/platform/operator-store.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { People } from "../people/people-module.ts";
import type { SignedInPerson } from "../provider/protocol.ts";
import type { BuiltinIdentity } from "./builtin-identity.ts";
import { FIRST_TENANT, Operators } from "./operators.ts";
import { startIdentity } from "./start-identity.ts";

/** Starts the gateway's own accounts. Returns a text for whoever started the gateway; null if there is nothing to do. */
export async function startAccounts(
  identity: BuiltinIdentity,
  { config, storage, platform, gate, gateways, now, log }: ModuleContext,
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
    log,
  });
  const { builtinIdentity, autoJoinRole: role } = config;
  const admit = async (person: SignedInPerson) => {
    if (!builtinIdentity?.isOpen || !person.isVerified || !gate.isActive(FIRST_TENANT)) return;
    await sessions.openTenant(FIRST_TENANT);
    await autoJoin.join(FIRST_TENANT, role, person);
  };
  const storeAddress = async (tenantId: string, { userId, email, isVerified }: SignedInPerson) => {
    if (!(await members.storeEmail(tenantId, userId, email, isVerified))) return;
    await storeOperatorEmail(platform, userId, email).catch((error: unknown) => log.warn({ error }, "storing an operator's email failed"));
  };
  startIdentity({
    identity,
    invitations,
    operators,
    members,
    companies,
    index,
    sessions,
    storage,
    admit,
    storeAddress,
    directoryAnswers: people.directoryAnswers,
    claimAnswers: people.claimAnswers,
    access,
  });
  try {
    await people.operators.reviewAll();
    return await firstStartNotice(operators, identity.publicUrl, gateways.isCluster);
  } catch (error) {
    // Members can sign in all the same.
    log.warn({ error }, "reading the operators failed");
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
