import { addJob } from "../../core/jobs/add-job.ts";
import type { EncryptedColumn, Module, ModuleContext } from "../../core/modules/module.ts";
import { EmailDomains } from "../../core/platform/email-domains.ts";
import { MembershipIndex } from "../../core/platform/membership-index.ts";
import { OperatorAuthority } from "../../core/platform/operator-authority.ts";
import { BY_GATEWAY } from "../../core/storage/journal-entry.ts";
import type { Queue } from "../../core/util/queues.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { ClaimAnswers, DirectoryAccounts, DirectoryAnswers, IdentityCalls } from "../provider/protocol.ts";
import { ACCESS_ENDS, OpenAccess } from "./access/open-access.ts";
import { ApiKeyDirectory } from "./api-keys/api-key-directory.ts";
import { ApiKeyStore } from "./api-keys/api-key-store.ts";
import { ApiKeysOperations } from "./api-keys/api-keys-operations.ts";
import { KeyFiles } from "./api-keys/key-files.ts";
import { Authenticator, DEVELOPER, type TokenVerifier } from "./auth/authenticator.ts";
import { directoryParts, type Scim } from "./directory/directory-parts.ts";
import { deleteDirectory, forgetPerson } from "./directory/directory-store.ts";
import { SignInPolicy } from "./directory/sign-in-policy.ts";
import { AutoJoin } from "./invitations/auto-join.ts";
import { invitationMailer } from "./invitations/invitation-email.ts";
import { deleteInvitation, forgetInvitationsFor, Invitations } from "./invitations/invitations.ts";
import { InvitationsOperations } from "./invitations/invitations-operations.ts";
import { claimAnswers } from "./members/address-claims.ts";
import { applicationRemoval } from "./members/application-removal.ts";
import { Departures, FORMER_REMOVAL_JOB } from "./members/departures.ts";
import { type ErasableAccounts, Erasures } from "./members/erasures.ts";
import { MemberDirectory } from "./members/member-directory.ts";
import { MembersOperations } from "./members/members-operations.ts";
import { MembersService } from "./members/members-service.ts";
import { RoleChanges } from "./members/role-changes.ts";
import { type AccountNames, UsersOperations } from "./members/users-operations.ts";
import { ProviderStore } from "./providers/provider-store.ts";
import { SignInProvidersOperations } from "./providers/sign-in-providers-operations.ts";
import { SsoProviders } from "./providers/sso-providers.ts";
import { RoleStore } from "./roles/role-store.ts";
import { RolesOperations } from "./roles/roles-operations.ts";
import { RoomTokens, type RoomTokensOptions } from "./visitors/room-tokens.ts";

/** Services about callers, members and their rights that other modules use. */
export interface People {
  readonly authenticator: Authenticator;
  readonly access: OpenAccess;
  readonly operators: OperatorAuthority;
  readonly members: MemberDirectory;
  readonly memberships: MembershipIndex;
  /** Changes of the members and roles of each tenant, which run one after the other. */
  readonly memberChanges: Queue;
  readonly departures: Departures;
  readonly roles: RoleStore;
  readonly roleChanges: RoleChanges;
  readonly invitations: Invitations;
  readonly autoJoin: AutoJoin;
  readonly apiKeys: ApiKeyDirectory;
  readonly keyFiles: KeyFiles;
  readonly companies: SsoProviders;
  readonly scim: Scim;
  readonly directoryAnswers: DirectoryAnswers;
  readonly claimAnswers: ClaimAnswers;
  /** Applies a change of the sign-in providers of a tenant. */
  readonly onProviders: (tenantId: string) => void;
}

export const PROVIDER_SECRETS: EncryptedColumn = {
  table: "sign_in_providers",
  column: "client_secret",
  path: "sign-in-providers",
  names: "name",
};

interface Needs extends Pick<RoomTokensOptions, "roomLogIds"> {
  readonly parts: SessionParts;
  readonly verifier: TokenVerifier;
  /** The built-in identity provider; null if people sign in elsewhere. */
  readonly identity:
    | (AccountNames & ErasableAccounts & DirectoryAccounts & Pick<IdentityCalls, "applicationsOf"> & { companiesChanged(): void })
    | null;
}

export function peopleModule(context: ModuleContext, { parts, verifier, identity, roomLogIds }: Needs) {
  const { storage, platform, gate, gateways, config, secrets, logger, now } = context;
  const { directory: sessions, broadcaster } = parts;
  const hasAccounts = config.builtinIdentity !== null;
  const access = new OpenAccess(now, gate);
  const index = new MembershipIndex({ database: platform, storage, tenants: () => sessions.storedTenants(), logger });
  const members = new MemberDirectory({
    gateways,
    storage,
    sessions,
    index,
    autoJoinRole: config.autoJoinRole,
    admitInvited: (tenantId, user): Promise<boolean> => invitations.admit(tenantId, { ...user, isVerified: true }),
    hasAccounts,
    logger,
    now,
  });
  const operators = new OperatorAuthority({
    platform,
    userIds: config.operators ?? (config.devMode ? [DEVELOPER.userId] : []),
    hasAccounts,
    isRemoved: async (tenantId, userId) => (await sessions.isStored(tenantId)) && (await members.read(tenantId, userId))?.removed === 1,
    now,
    logger,
  });
  const keys = { store: new ApiKeyStore(storage), files: new KeyFiles(storage.layout.apiKeys, storage.files.keys) };
  const apiKeys = new ApiKeyDirectory({ ...context, ...keys, members, sessions });
  const roomTokens = new RoomTokens({ ...context, apiKeys, access, roomLogIds });
  const roles = new RoleStore(storage);
  const changes = gateways.queue("members");
  const roleChanges = new RoleChanges({ members, broadcaster, access, operators });
  const onRemoved = (tenantId: string, userId: string) => void apiKeys.forgetOwner(tenantId, userId);
  const departures = new Departures({ ...context, members, roleChanges, onRemoved });
  const erasures = new Erasures({ ...context, forgetInvitationsFor, members, accounts: identity, index });
  const revocation = applicationRemoval(identity);
  const service = new MembersService({
    storage,
    members,
    index,
    roleChanges,
    changes,
    roles,
    departures,
    erasures,
    accounts: identity,
    now,
  });
  const invitations = new Invitations({ storage, sessions, members, roles, index, changes, now, roleChanges });
  const autoJoin = new AutoJoin({ ...context, members, index, roles, invitations, changes, roleChanges });
  const providers = { store: new ProviderStore(storage, secrets), domains: new EmailDomains(platform, now) };
  const companies = new SsoProviders({ ...providers, sessions, autoJoin, logger });
  const policy = new SignInPolicy({ companies, members, sessions, access });
  const onProviders = (tenantId: string) => {
    companies.changed(tenantId);
    identity?.companiesChanged();
    policy.enforce(tenantId).catch((error: unknown) => logger.warn({ tenantId, error }, "failed to apply the rules for sign-ins"));
  };
  const providerChanges = gateways.queue("sign-in-providers");
  const directory = directoryParts({
    ...context,
    ...{ sessions, members, index, roles, roleChanges, departures, changes },
    ...{ ...providers, policy, invitations, providerChanges, accounts: identity, onChange: onProviders },
  });
  return {
    authenticator: new Authenticator(verifier, members, access, apiKeys, { gate, operators, signIns: identity && policy, roomTokens }),
    access,
    operators,
    members,
    memberships: index,
    memberChanges: changes,
    departures,
    roles,
    roleChanges,
    invitations,
    autoJoin,
    apiKeys,
    keyFiles: keys.files,
    companies,
    onProviders,
    scim: directory.scim,
    directoryAnswers: directory.answers,
    claimAnswers: claimAnswers({
      ...context,
      members,
      sessions,
      index,
      invitedAddress: (token) => invitations.addressOf(token),
      invitingTenant: (email, grounds, held) => invitations.invitingTenant(email, grounds, held),
      async deleteKeysOf(tenantId, userId) {
        const ids = (await keys.store.ofUser(tenantId, userId)).map(({ id }) => id);
        await storage.transact({ kind: "registry", tenantId }, await keys.store.deletionsOf(tenantId, userId, BY_GATEWAY));
        await apiKeys.forgetOwner(tenantId, userId);
        access.end(({ key }) => key !== null && ids.includes(key.id), ACCESS_ENDS.keyRevoked);
      },
    }),
    operations: {
      apiKeys: new ApiKeysOperations({ ...keys, directory: apiKeys, access, changes, now }),
      roomTokens,
      invitations: new InvitationsOperations({ invitations, roles, sendEmail: invitationMailer(config), hasAccounts }),
      roles: new RolesOperations({ store: roles, changes, roleChanges }),
      members: new MembersOperations({ service, members, departures, roles }),
      users: new UsersOperations(members, identity),
      signInProviders: new SignInProvidersOperations(
        {
          ...providers,
          roles,
          networks: config.builtinIdentity?.providerNetworks ?? null,
          deletionsOf: deleteDirectory,
          onChange: onProviders,
        },
        providerChanges,
      ),
      directories: directory.operations,
    },
    messages: { members: service },
    jobs: [FORMER_REMOVAL_JOB, erasures.job, revocation],
    holdingsOf: async (tenantId, userId) => [
      ...(await keys.store.ofUser(tenantId, userId)).map(({ id, name }) => ({ kind: "apiKey", id, name, outcome: "deleted" }) as const),
      ...((await identity?.applicationsOf(tenantId, userId)) ?? []).map(
        (one) => ({ kind: "application", ...one, outcome: "deleted" }) as const,
      ),
      ...(await invitations.ofMember(tenantId, userId)).map(
        ({ id, email }) => ({ kind: "invitation", id, ...(email !== null && { name: email }), outcome: "deleted" }) as const,
      ),
    ],
    onMemberRemoval: async (tenantId, userId, actor) => [
      ...(await keys.store.deletionsOf(tenantId, userId, actor)),
      ...(await invitations.ofMember(tenantId, userId)).flatMap(({ id }) => deleteInvitation(id, actor)),
      ...(identity === null ? [] : addJob({ type: revocation.type, input: { userId, before: now() }, priority: "high" })),
    ],
    onMemberErasure: async (tenantId, userId) => ((await members.read(tenantId, userId))?.removed === 1 ? forgetPerson(userId) : []),
    encryptedColumns: [PROVIDER_SECRETS],
    auditNames: [
      { prefix: "members/", table: "members", id: "user_id", name: "email" },
      { prefix: "directory-users/", table: "directory_users", id: "id", name: "email" },
      { prefix: "directory-groups/", table: "directory_groups", id: "id", name: "name" },
      { prefix: "api-keys/", table: "api_keys", id: "id", name: "name" },
      { prefix: "invitations/", table: "invitations", id: "id", name: "email" },
    ],
  } satisfies Module & People;
}
