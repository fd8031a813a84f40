import { randomUUID } from "node:crypto";
import type * as rest from "../../../generated/gateway/operations.ts";
import type { HostGrant, HostGrantScope } from "../../../generated/gateway/types.ts";
import { waitAtMost } from "../../../packages/async/timeout.ts";
import { formatEndpoint, parseEndpoint } from "../../../packages/network/endpoint.ts";
import { grantsOfSession, leadsIntoBound, type StoredGrant } from "../../agents/sandbox/network/granted-hosts.ts";
import { HostLookup } from "../../agents/sandbox/network/network-policy.ts";
import type { SandboxConfig } from "../../core/config/sandbox.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { requirePermission } from "../../core/request/authorize.ts";
import type { Call } from "../../core/request/call.ts";
import { GatewayError, invalidField } from "../../core/request/gateway-error.ts";
import { listed, pageByKey } from "../../core/request/paging.ts";
import { HostRules } from "../../core/security/host-rules.ts";
import { PROXIED_LOOKUP_MS } from "../../core/security/proxied-lookup.ts";
import { grantFiles, whyWithoutGrants } from "../../sessions/grant-files.ts";
import { replanSetup } from "../../sessions/reduction/setup-record.ts";
import type { SessionCall } from "../../sessions/session-call.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { RepositoryStore } from "../remotes/repository-store.ts";
import type { HostGrantStore } from "./host-grant-store.ts";

interface HostGrantsOptions extends Pick<ModuleContext, "config" | "storage" | "now">, Pick<SessionParts, "sandboxPolicy"> {
  readonly hostGrants: HostGrantStore;
  readonly store: Pick<RepositoryStore, "read">;
}

const names = new HostLookup();
const lookUp = async (name: string) => (await waitAtMost(names.addressesOf(name), PROXIED_LOOKUP_MS).catch(() => undefined)) ?? [];

/** REST operations of `/api/v1/sessions/{sessionId}/host-grants`. */
export class SessionHostGrantsOperations implements rest.SessionHostGrantsOperations<SessionCall> {
  readonly #options: HostGrantsOptions;

  constructor(options: HostGrantsOptions) {
    this.#options = options;
  }

  async read(request: rest.SessionHostGrantsReadInput, call: SessionCall) {
    const host = request.host === undefined ? undefined : canonical(request.host);
    const stored = await grantsOfSession(grantFiles(this.#options.storage.layout, call.membership.tenantId, call.session.record));
    const grants = await Promise.all(
      stored
        .filter((grant) => host === undefined || grant.host === host)
        .map(async (grant) => toView(grant, (await this.#whyExcluded(call, grant.host)) === null)),
    );
    const scopes: HostGrantScope[] = [];
    try {
      await this.#requireGranting(call, host);
      scopes.push("session");
      await this.#requireRepository(call);
      scopes.push("repository");
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error;
      if (scopes.length === 0) return { status: 200, body: { grants, scopes, reason: error.message } } as const;
    }
    return { status: 200, body: { grants, scopes } } as const;
  }

  async create({ sessionId, body }: rest.SessionHostGrantsCreateInput, call: SessionCall) {
    const { hostGrants, storage, now } = this.#options;
    const { tenantId, userId } = call.membership;
    const { scope } = body;
    const host = canonical(body.host);
    await this.#requireGranting(call, host);
    const repository = scope === "repository" && (await this.#requireRepository(call));
    await call.session.scope.admit(call);
    const grant = { id: randomUUID(), host, scope, ...repository, createdBy: userId, createdAt: new Date(now()).toISOString() };
    await hostGrants.add(repository ? { tenantId } : { tenantId, sessionId }, grant, call.actor);
    // The command may have needed this host. It runs when an agent starts.
    if (await replanSetup(storage.layout, sessionId, "failed")) call.session.agent.outdate();
    return { status: 201, body: toView(grant, true) } as const;
  }

  async delete({ sessionId, grantId }: rest.SessionHostGrantsDeleteInput, { membership: { tenantId }, actor }: SessionCall) {
    await this.#options.hostGrants.delete({ tenantId, sessionId }, grantId, actor);
    return { status: 204 } as const;
  }

  /** Has all conditions of a grant for the session, so that `read` offers only what `create` accepts. @throws GatewayError */
  async #requireGranting(call: SessionCall, host: string | undefined): Promise<void> {
    const { membership, session } = call;
    const reason = await this.#whyExcluded(call, host);
    if (reason !== null) throw new GatewayError("INVALID_STATE", reason);
    if (membership.key !== null) throw new GatewayError("FORBIDDEN", "API keys cannot be used for this. Sign in.");
    for (const permission of ["host:grant", "session:write"] as const) requirePermission(membership, permission);
    if (session.scope.excludes(call))
      throw new GatewayError("FORBIDDEN", "The session uses a personal key or sign-in of its creator. Only they can permit hosts.");
  }

  /** Returns the fields of a grant for the session's repository. @throws GatewayError FORBIDDEN, INVALID_STATE */
  async #requireRepository({ membership, session: { record } }: SessionCall): Promise<Pick<StoredGrant, "repository" | "repositoryName">> {
    requirePermission(membership, "integration:manage");
    const repository = record.source && (await this.#options.store.read(membership.tenantId, record.source.repositoryId));
    if (!repository) throw new GatewayError("INVALID_STATE", "The session has no repository.");
    return { repository: repository.id, repositoryName: repository.name };
  }

  async #whyExcluded({ session: { record } }: SessionCall, host: string | undefined): Promise<string | null> {
    const { config, sandboxPolicy } = this.#options;
    return whyWithoutGrants(record, sandboxPolicy.isolationOf(record.agentType)) ?? whyBeyondBound(config.sandbox, host);
  }
}

/** REST operations of `/api/v1/host-grants`. */
export class HostGrantsOperations implements rest.HostGrantsOperations<Call> {
  readonly #options: HostGrantsOptions;

  constructor(options: HostGrantsOptions) {
    this.#options = options;
  }

  async list(request: rest.HostGrantsListInput, { membership: { tenantId } }: Call) {
    const { hostGrants, config } = this.#options;
    const page = pageByKey(request, await hostGrants.read({ tenantId }), ({ host, id }) => `${host.slice(0, 50)} ${id}`);
    const reasons = await Promise.all(page.items.map(({ host }) => whyBeyondBound(config.sandbox, host)));
    return listed(page, (grant) => toView(grant, reasons[page.items.indexOf(grant)] === null));
  }

  async delete({ grantId }: rest.HostGrantsDeleteInput, { membership: { tenantId }, actor }: Call) {
    await this.#options.hostGrants.delete({ tenantId }, grantId, actor);
    return { status: 204 } as const;
  }
}

/** Returns the reason why the operator excludes a host, or without one all hosts; otherwise null. It reveals no entry of the operator. */
async function whyBeyondBound(
  { grantableHosts = [], settings: { hosts = ["public"] } }: SandboxConfig,
  host?: string,
): Promise<string | null> {
  if (grantableHosts.length === 0) return "Only the operator can permit hosts, because SANDBOX_GRANTABLE_HOSTS has none.";
  if (host === undefined) return null;
  const endpoint = parseEndpoint(host);
  if (endpoint !== null && (await leadsIntoBound(endpoint, new HostRules(grantableHosts), new HostRules(hosts), lookUp))) return null;
  return `Only the operator can permit ${host}, because SANDBOX_GRANTABLE_HOSTS does not cover it.`;
}

/** @throws GatewayError INVALID_MESSAGE */
function canonical(host: string): string {
  const endpoint = parseEndpoint(host);
  if (endpoint === null)
    throw invalidField("/host", "must be a host with a port", "Give one name or address with its port, such as example.com:443.");
  return formatEndpoint(endpoint);
}

function toView({ repository: _repository, ...grant }: StoredGrant, isActive: boolean): HostGrant {
  return { ...grant, isActive };
}
