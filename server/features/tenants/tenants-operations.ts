import type * as rest from "../../../generated/gateway/operations.ts";
import type { Tenant } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { joinLink } from "../../core/platform/join-link.ts";
import type { OperatorAuthority } from "../../core/platform/operator-authority.ts";
import { platformEntry, platformEvent } from "../../core/platform/platform-entry.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import { checkPreconditions, created, found, rejectFixedFields, versioned } from "../../core/request/resource.ts";
import { BY_OPERATOR, type Invitations } from "../../identity/people/invitations/invitations.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { enabledFlags } from "./flag-rules.ts";
import type { FlagStore } from "./flag-store.ts";
import type { Purges } from "./purges.ts";
import type { TenantLifecycle } from "./tenant-lifecycle.ts";
import { newTenant, type StoredTenant, type TenantStore, tenantSubject, writeTenant } from "./tenant-store.ts";

export interface TenantsOperationsOptions extends Pick<ModuleContext, "platform" | "now"> {
  readonly store: TenantStore;
  readonly lifecycle: TenantLifecycle;
  readonly purges: Pick<Purges, "begin" | "progressOf">;
  readonly flags: Pick<FlagStore, "read">;
  readonly operators: Pick<OperatorAuthority, "includes">;
  readonly invitations: Pick<Invitations, "create" | "list" | "delete">;
  readonly sessions: Pick<SessionDirectory, "openTenant">;
  /** Whether people have their accounts at the gateway, where only members of a tenant get a token. */
  readonly hasAccounts: boolean;
}

/** Time for which the link for a first owner works, in ms. */
const INVITATION_MS = 7 * 24 * 60 * 60 * 1000;

/** REST endpoints of tenants. */
export class TenantsOperations implements rest.TenantsOperations<Call> {
  readonly #options: TenantsOperationsOptions;

  constructor(options: TenantsOperationsOptions) {
    this.#options = options;
  }

  async list({ state, ...request }: rest.TenantsListInput) {
    const { store } = this.#options;
    const ids = [...(await store.states())].flatMap(([id, has]) => ((state ?? has) === has ? [id] : []));
    const page = pageByKey(request, ids, (id) => id);
    const tenants = (await Promise.all(page.items.map((id) => store.read(id)))).filter((tenant) => tenant !== null);
    return listed({ ...page, items: tenants }, (tenant) => this.#view(tenant));
  }

  create({ body: { id, name = id, note = "" } }: rest.TenantsCreateInput, call: Call) {
    const { platform, store, lifecycle, sessions, now } = this.#options;
    return lifecycle.inTurn(id, async () => {
      // The ID is the name of a folder, and some file systems ignore case.
      const taken = [...(await store.states())].find(([other]) => other.toLowerCase() === id.toLowerCase());
      if (taken?.[1] === "purged")
        throw new GatewayError("CONFLICT", `The tenant ${taken[0]} was purged, and its ID cannot be used again.`);
      if (taken !== undefined) throw new GatewayError("CONFLICT", `The tenant ${taken[0]} exists already. Choose another ID.`);
      const tenant = { ...newTenant(id, now()), name, note };
      const answer = created(`tenants/${id}`, tenant.version, await this.#view(tenant));
      const entry = { type: "tenant.created", subject: tenantSubject(id), data: {}, before: null, after: { state: tenant.state } } as const;
      await platform.transact([writeTenant(tenant), platformEntry(call.actor, entry, tenant.createdAt), ...call.storeResponse(answer)]);
      // Its first use creates the registry, too. The directory logs a failure.
      await sessions.openTenant(id).catch(() => undefined);
      return answer;
    });
  }

  async read({ tenantId }: rest.TenantsReadInput) {
    return this.#versioned(found(await this.#options.store.read(tenantId), "tenant"));
  }

  update({ tenantId, body, ...preconditions }: rest.TenantsUpdateInput, { actor }: Call) {
    const { platform, now } = this.#options;
    return this.#changing(tenantId, async (tenant) => {
      checkPreconditions(preconditions, tenant.version, "tenant");
      rejectFixedFields(body, tenant, { id: "Create a new tenant.", state: "Use the tenant's endpoint /suspend, /resume or /archive." });
      const { name = tenant.name, note = tenant.note } = body;
      const changed = { ...tenant, name, note, version: tenant.version + 1 };
      const fields = (["name", "note"] as const).filter((field) => changed[field] !== tenant[field]);
      if (fields.length === 0) return this.#versioned(tenant);
      const entry = { type: "tenant.changed", subject: tenantSubject(tenantId), data: { fields }, before: {}, after: {} } as const;
      await platform.transact([writeTenant(changed), platformEntry(actor, entry, now())]);
      return this.#versioned(changed);
    });
  }

  invite({ tenantId }: rest.TenantsInviteInput, { actor, http }: Call) {
    const { platform, store, invitations, sessions, now } = this.#options;
    return this.#changing(tenantId, async ({ state }) => {
      if (state !== "active") throw new GatewayError("CONFLICT", `The tenant is ${state}. Resume it first.`);
      await sessions.openTenant(tenantId);
      // The operator could use the link to read the tenant's conversations.
      const { members, sessions: sessionCount } = await store.totals(tenantId);
      if (members + sessionCount > 0)
        throw new GatewayError("CONFLICT", "The tenant has members. Ask one of its owners for an invitation.");
      await platform.transact([platformEvent(actor, { type: "tenant.owner_invited", subject: tenantSubject(tenantId), data: {} }, now())]);
      for (const { id } of await invitations.list(tenantId)) await invitations.delete(tenantId, id, actor);
      const invitation = { tenantId, role: "owner", email: null, createdBy: BY_OPERATOR, expiresInMs: INVITATION_MS };
      const { row, token } = await invitations.create(invitation, actor);
      const body = { link: joinLink(http.gatewayUrl, token, row.id), expiresAt: new Date(row.expires_at).toISOString() };
      return { status: 200, body } as const;
    });
  }

  suspend({ tenantId }: rest.TenantsSuspendInput, call: Call) {
    return this.#move(tenantId, "suspended", call);
  }

  resume({ tenantId }: rest.TenantsResumeInput, call: Call) {
    return this.#move(tenantId, "active", call);
  }

  archive({ tenantId }: rest.TenantsArchiveInput, call: Call) {
    return this.#move(tenantId, "archived", call);
  }

  purge({ tenantId, body }: rest.TenantsPurgeInput, { actor, membership }: Call) {
    const { store, lifecycle, purges, hasAccounts } = this.#options;
    return lifecycle.inTurn(tenantId, async (existing) => {
      let tenant = found(existing, "tenant");
      // A repeated request has the name that the first one has removed.
      if (!isPurged(tenant)) {
        if (body.name !== tenant.name) {
          throw invalidField("/name", "must be the name of the tenant", "The name does not match the tenant's name. Nothing was purged.");
        }
        if (hasAccounts && tenantId === membership.tenantId) {
          throw new GatewayError("CONFLICT", "You are signed in to this tenant. Switch to another one, so that you can still sign in.");
        }
        // A token outlives the purge of its tenant. Without any tenant, nobody could sign in or become an operator.
        const own = hasAccounts ? await store.read(membership.tenantId) : null;
        if (own !== null && isPurged(own)) {
          throw new GatewayError("CONFLICT", "The tenant that you are signed in to was purged. Switch to another one.");
        }
        tenant = await lifecycle.beginPurge(tenant, actor);
        purges.begin(tenantId);
      }
      return { status: 202, body: await this.#view(tenant) } as const;
    });
  }

  async readOperatorStatus(_input: rest.TenantsReadOperatorStatusInput, { membership }: Call) {
    return { status: 200, body: { isOperator: await this.#options.operators.includes(membership) } } as const;
  }

  #move(tenantId: string, state: "active" | "suspended" | "archived", { actor }: Call) {
    return this.#changing(tenantId, async (tenant) => this.#versioned(await this.#options.lifecycle.move(tenant, state, actor)));
  }

  /** Runs a change of a tenant after the earlier ones. @throws GatewayError NOT_FOUND; CONFLICT if its purge has begun */
  #changing<Result>(tenantId: string, change: (tenant: StoredTenant) => Promise<Result>): Promise<Result> {
    return this.#options.lifecycle.inTurn(tenantId, (existing) => {
      const tenant = found(existing, "tenant");
      if (isPurged(tenant)) throw new GatewayError("CONFLICT", "The tenant was purged, which cannot be undone.");
      return change(tenant);
    });
  }

  async #versioned(tenant: StoredTenant) {
    return versioned(tenant.version, await this.#view(tenant));
  }

  async #view(tenant: StoredTenant): Promise<Tenant> {
    const { lifecycle, purges, flags } = this.#options;
    const { id, name, note, state, createdAt, stateChangedAt } = tenant;
    const totals = await lifecycle.totalsOf(tenant);
    return {
      id,
      name,
      note,
      state,
      flags: isPurged(tenant) ? [] : enabledFlags((await flags.read()).flags, id),
      ...(totals === null ? {} : { totals }),
      ...(state === "purging" ? { purge: purges.progressOf(id) } : {}),
      createdAt: new Date(createdAt).toISOString(),
      stateChangedAt: new Date(stateChangedAt).toISOString(),
    };
  }
}

function isPurged({ state }: StoredTenant): boolean {
  return state === "purging" || state === "purged";
}
