import type { Core } from "../../app/core.ts";
import type { Services } from "../../app/modules.ts";
import { OperatorInvitations } from "../../core/platform/operator-invitations.ts";
import { storeOperatorEmail } from "../../core/platform/operator-store.ts";
import { predefinedGrant } from "../../core/request/role-grant.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { SignedInPerson } from "../provider/protocol.ts";
import type { BuiltinIdentity } from "./builtin-identity.ts";
import { FIRST_TENANT, Operators } from "./operators.ts";
import { startIdentity } from "./start-identity.ts";

/** Starts the gateway's own accounts. Returns a text for whoever started the gateway; null if there is nothing to do. */
export async function startAccounts(
  identity: BuiltinIdentity,
  { config, storage, gate, gateways, now, observer: { warn } }: Core,
  services: Services,
  { directory: sessions }: SessionParts,
): Promise<string | null> {
  const { access, invitations, members, companies, autoJoin, memberships: index, memberChanges: changes, platform, roleChanges } = services;
  const operators = new Operators({
    invitations: new OperatorInvitations(platform, now),
    storage,
    sessions,
    members,
    index,
    changes,
    onOwner: async (tenantId, userId) => roleChanges.apply(tenantId, userId, predefinedGrant("owner")),
    now,
    warn,
  });
  const onEnded = (sessionId: string) => access.endSession(sessionId);
  const { builtinIdentity, autoJoinRole: role } = config;
  const admit = async (person: SignedInPerson) => {
    if (!builtinIdentity?.isOpen || role === null || !person.isVerified || !gate.isActive(FIRST_TENANT)) return;
    await sessions.openTenant(FIRST_TENANT);
    await autoJoin.join(FIRST_TENANT, role, person);
  };
  const storeAddress = async (tenantId: string, { userId, email }: SignedInPerson) => {
    if (!(await members.storeEmail(tenantId, userId, email))) return;
    await storeOperatorEmail(platform, userId, email).catch((error: unknown) => warn("", "", "storing an operator's email failed", error));
  };
  startIdentity({ identity, invitations, operators, members, companies, index, sessions, storage, admit, storeAddress, onEnded });
  try {
    await services.operators.reviewAll();
    return await noticeOf(operators, identity.publicUrl, gateways.isCluster);
  } catch (error) {
    // Members can sign in all the same.
    warn("", "", "reading the operators failed", error);
    return null;
  }
}

async function noticeOf(operators: Operators, publicUrl: string, isCluster: boolean): Promise<string | null> {
  await operators.complete();
  const link = await operators.firstLink(publicUrl, isCluster);
  if (link !== null) return `Nobody has an account yet. Open this link within 24 hours to become the first owner:\n  ${link}`;
  if (await operators.exist()) return null;
  return "The members of this gateway have no operator with an account here. To invite one, run: diminuendo operator invite";
}
