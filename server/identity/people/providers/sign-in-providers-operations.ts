import type * as rest from "../../../../generated/gateway/operations.ts";
import type { SignInProvider } from "../../../../generated/gateway/types.ts";
import type { EmailDomains } from "../../../core/platform/email-domains.ts";
import { mayManageOwners, requirePermission } from "../../../core/request/authorize.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError, invalidField } from "../../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../../core/request/paging.ts";
import { checkPreconditions, created, found, versioned } from "../../../core/request/resource.ts";
import { neededToGrant } from "../../../core/request/role-grant.ts";
import { SealedSecretError } from "../../../core/security/sealed-secrets.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { Queue } from "../../../core/util/queues.ts";
import { AUTH_PATH } from "../../provider/protocol.ts";
import type { RoleStore } from "../roles/role-store.ts";
import { checkProvider } from "./provider-check.ts";
import type { ProviderStore, StoredProvider } from "./provider-store.ts";
import { providerId } from "./sso-providers.ts";

export interface SignInProvidersOptions {
  readonly store: ProviderStore;
  readonly roles: Pick<RoleStore, "grant">;
  readonly domains: Pick<EmailDomains, "confirmedDomains">;
  /** Private networks in which providers may be; null if people have no accounts at the gateway. */
  readonly networks: readonly string[] | null;
  /** Returns the statements that delete what belongs to a provider. */
  readonly deletionsOf: (name: string) => readonly Statement[];
  /** Called after the providers of a tenant have changed. */
  readonly onChange: (tenantId: string) => void;
}

/** REST endpoints of sign-in providers. */
export class SignInProvidersOperations implements rest.SignInProvidersOperations<Call> {
  readonly #options: SignInProvidersOptions;
  /** Runs changes of the providers of a tenant one after the other. */
  readonly #changes: Queue;

  constructor(options: SignInProvidersOptions, changes: Queue) {
    this.#options = options;
    this.#changes = changes;
  }

  async list(page: rest.SignInProvidersListInput, call: Call) {
    const providers = await this.#options.store.list(call.membership.tenantId);
    return listed(
      pageByKey(page, providers, ({ name }) => name),
      (provider) => this.#view(provider, call),
    );
  }

  async read({ name }: rest.SignInProvidersReadInput, call: Call) {
    const provider = await this.#find(name, call);
    return versioned(provider.version, await this.#view(provider, call));
  }

  async write({ name, body, ...preconditions }: rest.SignInProvidersWriteInput, call: Call): Promise<rest.SignInProvidersWriteResult> {
    const { store, networks, onChange } = this.#options;
    const { tenantId } = call.membership;
    if (networks === null) throw new GatewayError("CONFLICT", "People have no accounts at this gateway. They sign in at its token issuer.");
    return this.#changes.run(tenantId, async () => {
      const existing = await store.read(tenantId, name);
      checkPreconditions(preconditions, existing?.version ?? null, "sign-in provider");
      if (existing !== null) checkDirectory(existing, call);
      const { company = name, issuer, clientId, role = null } = body;
      if (role !== null) await this.#checkRole(role, call);
      const isSameClient = existing?.issuer === issuer && existing.clientId === clientId;
      const clientSecret = body.clientSecret ?? (isSameClient ? await this.#storedSecret(tenantId, existing) : null);
      if (clientSecret === null) throw invalidField("/clientSecret", "is required for a new issuer or client ID");
      const redirectUrl = redirectUrlOf(name, call);
      const endpoints = await checkProvider({ issuer, clientId, clientSecret, redirectUrl }, networks);
      await store.write(tenantId, { name, company, issuer, clientId, role, endpoints }, clientSecret, existing, call.actor);
      onChange(tenantId);
      const written = await this.#find(name, call);
      const view = await this.#view(written, call);
      return existing === null ? created(`sign-in-providers/${name}`, written.version, view) : versioned(written.version, view);
    });
  }

  async delete({ name, ...preconditions }: rest.SignInProvidersDeleteInput, call: Call) {
    const { store, onChange } = this.#options;
    const { tenantId } = call.membership;
    return this.#changes.run(tenantId, async () => {
      const provider = await this.#find(name, call);
      checkPreconditions(preconditions, provider.version, "sign-in provider");
      checkDirectory(provider, call);
      await store.delete(tenantId, provider, call.actor, this.#options.deletionsOf(name));
      onChange(tenantId);
      return { status: 204 } as const;
    });
  }

  /** Returns the secret of a provider; null if its key is lost. */
  async #storedSecret(tenantId: string, provider: StoredProvider): Promise<string | null> {
    try {
      return await this.#options.store.secretOf(tenantId, provider);
    } catch (error) {
      if (error instanceof SealedSecretError) return null;
      throw error;
    }
  }

  /** Checks that the caller could give the role to a member. */
  async #checkRole(role: string, { membership }: Call): Promise<void> {
    const grant = await this.#options.roles.grant(membership.tenantId, role);
    if (grant === null) throw invalidField("/role", "must be a role of the tenant");
    for (const permission of neededToGrant(grant.permissions, membership.member)) requirePermission(membership, permission);
    if (role === "owner" && !mayManageOwners(membership)) throw new GatewayError("FORBIDDEN", "Only an owner can make others owners.");
  }

  async #find(name: string, { membership }: Call): Promise<StoredProvider> {
    return found(await this.#options.store.read(membership.tenantId, name), "sign-in provider");
  }

  async #view({ name, company, issuer, clientId, role }: StoredProvider, call: Call): Promise<SignInProvider> {
    const domains = [...(await this.#options.domains.confirmedDomains(call.membership.tenantId))];
    const redirectUrl = redirectUrlOf(name, call);
    return { name, company, issuer, clientId, ...(role === null ? {} : { role }), domains, redirectUrl };
  }
}

/** Requires an owner, because the choice of the issuer also determines what a directory decides. */
function checkDirectory({ rules, scimTokenHash }: StoredProvider, { membership }: Call): void {
  if ((scimTokenHash === null && Object.keys(rules).length === 0) || mayManageOwners(membership)) return;
  throw new GatewayError("FORBIDDEN", "Only an owner can change a provider whose directory decides about members.");
}

function redirectUrlOf(name: string, { http, membership }: Call): string {
  return `${http.gatewayUrl}${AUTH_PATH}/sso/callback/${providerId(membership.tenantId, name)}`;
}
