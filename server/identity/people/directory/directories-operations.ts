import type * as rest from "../../../../generated/gateway/operations.ts";
import type { DirectoryRules, ProviderDirectory } from "../../../../generated/gateway/types.ts";
import { mayManageOwners } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { checkPreconditions, found, versioned } from "../../../core/request/resource.ts";
import { hashOfToken, newToken } from "../../../core/security/tokens.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { AUTH_PATH, type DirectoryAccounts, LOGOUT_PATH } from "../../provider/protocol.ts";
import { canSucceed } from "../members/departures.ts";
import type { MemberDirectory } from "../members/member-directory.ts";
import type { MemberRow } from "../members/member-store.ts";
import type { ProviderStore, StoredProvider } from "../providers/provider-store.ts";
import { providerId } from "../providers/sso-providers.ts";
import type { RoleStore } from "../roles/role-store.ts";
import type { Directories } from "./directories.ts";
import type { DirectoryMembers } from "./directory-members.ts";
import { SCIM_PATH } from "./scim/messages.ts";

export interface DirectoriesOperationsOptions {
  readonly store: Pick<ProviderStore, "read" | "writeDirectory">;
  readonly directories: Pick<Directories, "of" | "change">;
  readonly directoryMembers: Pick<DirectoryMembers, "assignRoles">;
  readonly members: Pick<MemberDirectory, "userIdOf" | "read">;
  readonly roles: Pick<RoleStore, "grant">;
  /** Null if the gateway runs no identity process. */
  readonly accounts: DirectoryAccounts | null;
  /** Runs changes of the providers of a tenant one after the other. */
  readonly providerChanges: Queue;
  /** Called after the providers of a tenant have changed. */
  readonly onChange: (tenantId: string) => void;
}

/** REST endpoints of the directories behind sign-in providers. */
export class DirectoriesOperations implements rest.DirectoriesOperations<Call> {
  readonly #options: DirectoriesOperationsOptions;

  constructor(options: DirectoriesOperationsOptions) {
    this.#options = options;
  }

  async read({ name }: rest.DirectoriesReadInput, call: Call) {
    const provider = await this.#find(name, call);
    return versioned(provider.version, toView(provider, call));
  }

  write({ name, body, ...preconditions }: rest.DirectoriesWriteInput, call: Call) {
    const { directories, directoryMembers } = this.#options;
    const { tenantId } = call.membership;
    return this.#change(name, call, async (existing) => {
      checkPreconditions(preconditions, existing.version, "sign-in provider");
      const provider = await this.#write(existing, { rules: await this.#checked(tenantId, body, existing.rules) }, call);
      await directories.change(directories.of(tenantId, provider, call.actor), (directory) => directoryMembers.assignRoles(directory));
      return versioned(provider.version, toView(provider, call));
    });
  }

  createToken({ name }: rest.DirectoriesCreateTokenInput, call: Call) {
    return this.#change(name, call, async (existing) => {
      const token = `scim_${newToken()}`;
      const { scimUrl } = toView(await this.#write(existing, { scimTokenHash: hashOfToken(token) }, call), call);
      return { status: 200, body: { scimUrl, token } } as const;
    });
  }

  deleteToken({ name }: rest.DirectoriesDeleteTokenInput, call: Call) {
    return this.#change(name, call, async (existing) => {
      found(existing.scimTokenHash, "SCIM token");
      await this.#write(existing, { scimTokenHash: null }, call);
      return { status: 204 } as const;
    });
  }

  #change<Result>(name: string, call: Call, run: (provider: StoredProvider) => Promise<Result>): Promise<Result> {
    return this.#options.providerChanges.run(call.membership.tenantId, async () => {
      const provider = await this.#find(name, call);
      if (!mayManageOwners(call.membership)) throw new GatewayError("FORBIDDEN", "Only an owner can let a directory decide about members.");
      return run(provider);
    });
  }

  async #write(existing: StoredProvider, change: Partial<Pick<StoredProvider, "rules" | "scimTokenHash">>, call: Call) {
    const { store, onChange } = this.#options;
    await store.writeDirectory(call.membership.tenantId, existing, { ...existing, ...change }, call.actor);
    onChange(call.membership.tenantId);
    return this.#find(existing.name, call);
  }

  /** Returns rules as they are stored: with IDs in place of addresses. @throws GatewayError INVALID_MESSAGE */
  async #checked(tenantId: string, body: DirectoryRules, existing: DirectoryRules): Promise<DirectoryRules> {
    const { required, maxAgeMinutes, groupsClaim, groupsScope } = body;
    const groupRoles = body.groupRoles?.map(({ group, role }) => ({ group, role }));
    for (const [index, { role }] of (groupRoles ?? []).entries()) {
      if ((await this.#options.roles.grant(tenantId, role)) === null)
        throw invalidField(`/groupRoles/${index}/role`, "must be a role of the tenant");
    }
    if (required && body.emergencyOwner === undefined) throw invalidField("/emergencyOwner", "is required if single sign-on is");
    const emergencyOwner = body.emergencyOwner && (await this.#emergencyOwner(tenantId, body.emergencyOwner));
    // A successor who has left since must not prevent other changes.
    const isKept = body.successor === undefined || body.successor === existing.successor;
    const successor = isKept ? body.successor : await this.#successor(tenantId, String(body.successor));
    return omitUndefined({ required, emergencyOwner, maxAgeMinutes, groupRoles, groupsClaim, groupsScope, successor });
  }

  async #emergencyOwner(tenantId: string, reference: string): Promise<string> {
    const row = await this.#member(tenantId, reference);
    if (row?.role !== "owner") throw invalidField("/emergencyOwner", "must be an owner of the tenant");
    if ((await this.#options.accounts?.command({ kind: "has-own-sign-in", userId: row.user_id })) === false) {
      throw invalidField("/emergencyOwner", "must have a password or a passkey");
    }
    return row.user_id;
  }

  async #successor(tenantId: string, reference: string): Promise<string> {
    const row = await this.#member(tenantId, reference);
    if (row === undefined || !canSucceed(row)) throw invalidField("/successor", "must be a member who may create and run automations");
    return row.user_id;
  }

  async #member(tenantId: string, reference: string): Promise<MemberRow | undefined> {
    const { members } = this.#options;
    const row = await members.read(tenantId, await members.userIdOf(tenantId, reference));
    return row?.removed === 0 ? row : undefined;
  }

  async #find(name: string, { membership }: Call): Promise<StoredProvider> {
    return found(await this.#options.store.read(membership.tenantId, name), "sign-in provider");
  }
}

function toView({ name, rules, scimTokenHash }: StoredProvider, { http, membership }: Call): ProviderDirectory {
  const id = providerId(membership.tenantId, name);
  const urls = { logoutUrl: `${http.gatewayUrl}${AUTH_PATH}${LOGOUT_PATH}/${id}`, scimUrl: `${http.gatewayUrl}${SCIM_PATH}/${id}` };
  return { ...rules, ...urls, hasScimToken: scimTokenHash !== null };
}
