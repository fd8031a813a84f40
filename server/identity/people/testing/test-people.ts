import { vi } from "vitest";
import type { Role } from "../../../../generated/gateway/types.ts";
import type { Module } from "../../../core/modules/module.ts";
import { testLog } from "../../../core/observability/testing/test-log.ts";
import { GatewayDatabase } from "../../../core/platform/platform-database.ts";
import { TenantGate } from "../../../core/platform/tenant-gate.ts";
import { Call, type SessionRef } from "../../../core/request/call.ts";
import { type Claims, Member, type Membership } from "../../../core/request/membership.ts";
import { stub } from "../../../core/request/testing/access-checks.ts";
import { EncryptionKeys } from "../../../core/security/encryption-keys.ts";
import { SealedSecrets } from "../../../core/security/sealed-secrets.ts";
import type { SqlValue } from "../../../core/storage/requests.ts";
import { openTestStorage } from "../../../core/storage/testing/test-storage.ts";
import { ALONE } from "../../../core/util/gateways.ts";
import type { AccountCommand } from "../../provider/protocol.ts";
import { peopleModule } from "../people-module.ts";

export const TEST_SECRETS = new SealedSecrets(new EncryptionKeys([{ id: "test", value: Buffer.alloc(32).toString("base64") }], ""));

/** Returns a REST request of a caller, by default of the owner `ada`. */
export function callOf(membership: Membership = new Member("ada", "acme", "", "owner")): Call {
  const http = stub({ gatewayUrl: "http://localhost" });
  return new Call<SessionRef, unknown>({
    membership,
    connection: null,
    session: null,
    http,
    address: null,
    correlationId: "",
    logger: testLog,
  });
}

/**
 * Opens the module of people on real storage, without a gateway. The tenant `acme` has the owner `ada`.
 *
 * @param hasAccounts whether people have their accounts at the gateway
 */
export async function openPeople(hasAccounts = false) {
  const { storage } = await openTestStorage();
  const clock = { now: 1_000_000 };
  const [platform, gate, modules] = [new GatewayDatabase(storage), new TenantGate(), [] as Module[]];
  const isStored = async (tenantId: string) => storage.hasRegistry(tenantId);
  const directory = {
    isStored,
    hasTenant: isStored,
    isUsable: async (tenantId: string) => gate.isActive(tenantId) && isStored(tenantId),
    isActive: (tenantId: string) => gate.isActive(tenantId),
    storedTenants: () => storage.registries(),
    openTenant: (tenantId: string) => storage.transact({ kind: "registry", tenantId }, []),
  };
  const accounts = {
    nameOf: async () => null,
    applicationsOf: async () => [],
    erase: vi.fn(async (_tenantId: null, _userIds: readonly string[]) => undefined),
    command: vi.fn(async (_command: AccountCommand) => true),
    companiesChanged: vi.fn(),
  };
  const builtinIdentity = hasAccounts ? { providerNetworks: ["127.0.0.1"] } : null;
  const config = { builtinIdentity, autoJoinRole: "member", operators: ["olga"], email: null };
  const people = peopleModule(
    stub({ storage, platform, gate, gateways: ALONE, config, secrets: TEST_SECRETS, modules, logger: testLog(), now: () => clock.now }),
    {
      parts: stub({ directory, broadcaster: { announce: () => undefined, announceToEach: () => undefined } }),
      verifier: { verify: async (token) => JSON.parse(token) as Claims },
      identity: hasAccounts ? accounts : null,
      roomLogIds: async () => [],
    },
  );
  modules.push(people);
  const registry = { kind: "registry", tenantId: "acme" } as const;
  /** Stores a member, one millisecond after the one before. */
  const add = async (userId: string, role: Role, email: string | null = `${userId}@acme.example`, tenantId = "acme") => {
    const sql = "INSERT INTO members (user_id, email, role, created_at, updated_at) VALUES (?, ?, ?, ?, ?)";
    await storage.transact({ kind: "registry", tenantId }, [{ sql, params: [userId, email, role, ++clock.now, clock.now] }]);
    await people.memberships.add(tenantId, userId);
  };
  await add("ada", "owner");
  return {
    people,
    storage,
    platform,
    gate,
    modules,
    accounts,
    clock,
    add,
    change: (sql: string, ...params: SqlValue[]) => storage.transact(registry, [{ sql, params }]),
    /** Returns the roles of the current members. */
    roles: async () => Object.fromEntries((await people.members.list("acme")).map(({ user_id, role }) => [user_id, role])),
    /** Returns the entries of the journal whose types begin with a text. */
    journal: async (prefix: string) =>
      (await storage.query<{ type: string; change: string }>(registry, "SELECT type, change FROM journal ORDER BY sequence", []))
        .filter(({ type }) => type.startsWith(prefix))
        .map(({ type, change }) => ({ type, ...(JSON.parse(change) as object) })),
  };
}
