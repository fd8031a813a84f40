import { rm } from "node:fs/promises";
import { LIMITS } from "../../../generated/gateway/limits.ts";
import { readGrants, type StoredGrant } from "../../agents/sandbox/network/granted-hosts.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { GatewayError } from "../../core/request/gateway-error.ts";
import { found } from "../../core/request/resource.ts";
import type { Layout } from "../../core/storage/data-folder/layout.ts";
import { type Actor, BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { replaceFile } from "../../core/util/durable-files.ts";
import type { Queue } from "../../core/util/queues.ts";
import { ON_DISK } from "../../core/util/small-files.ts";
import type { Repository } from "../hosts/github/github-login.ts";

/** A session, or without one the repositories of a tenant. */
interface GrantOwner {
  readonly tenantId: string;
  readonly sessionId?: string;
}

/** @reads sessions: finds the sessions that may have grants, among them those whose first entries the journal has lost. */
const SESSIONS_WITH_GRANTS = `SELECT id FROM sessions WHERE 'sessions/' || id IN (SELECT subject FROM journal WHERE type = 'host_grant.created')
  OR created_at < (SELECT time FROM journal ORDER BY sequence LIMIT 1)`;

/**
 * Writes the files of host grants: see `GrantFiles`. The journal gets a grant before it applies, and a revocation afterwards, so that a
 * crash never leaves a host permitted without a record.
 */
export class HostGrantStore {
  readonly #storage: Storage;
  readonly #queue: Queue;

  constructor({ storage, gateways }: Pick<ModuleContext, "storage" | "gateways">) {
    this.#storage = storage;
    this.#queue = gateways.queue("host-grants");
  }

  /** Publishes `SANDBOX_GRANTABLE_HOSTS`, also to the agents and terminals that have outlived the former gateway. */
  setBound(entries: readonly string[]): Promise<void> {
    const file = this.#storage.layout.grantableHosts;
    return entries.length === 0 ? rm(file, { force: true }) : replaceFile(file, entries.join(","));
  }

  read(owner: GrantOwner): Promise<StoredGrant[]> {
    return readGrants(this.#fileOf(owner));
  }

  /** Lists the grants of a tenant's repositories and sessions, on any gateway. */
  async all(tenantId: string): Promise<{ sessionId?: string; grant: StoredGrant }[]> {
    const all: { sessionId?: string; grant: StoredGrant }[] = (await this.read({ tenantId })).map((grant) => ({ grant }));
    for (const { id } of await this.#storage.query<{ id: string }>({ kind: "registry", tenantId }, SESSIONS_WITH_GRANTS, [])) {
      const read = (layout: Layout) => readGrants(layout.sessionHostGrants(id));
      for (const grant of await this.#storage.files.sessions.read(tenantId, id, read, ["host-grants.json"]))
        all.push({ sessionId: id, grant });
    }
    return all;
  }

  /** @throws GatewayError CONFLICT, INVALID_STATE */
  add(owner: GrantOwner, grant: StoredGrant, actor: Actor): Promise<void> {
    return this.#change(owner, async (all) => {
      if (all.some(({ host, repository }) => host === grant.host && repository === grant.repository))
        throw new GatewayError("CONFLICT", `${grant.host} is already permitted for the ${grant.scope}.`);
      if (all.length >= LIMITS.hostGrants)
        throw new GatewayError("INVALID_STATE", `The maximum of ${LIMITS.hostGrants} permitted hosts is reached. Revoke one first.`);
      await this.#record("host_grant.created", owner, grant, actor);
      await this.#write(owner, [...all, grant]);
    });
  }

  /** @throws GatewayError NOT_FOUND */
  delete(owner: GrantOwner, grantId: string, actor: Actor): Promise<void> {
    return this.#change(owner, async (all) => {
      const grant = found(all.find(({ id }) => id === grantId) ?? null, "host grant");
      await this.#write(owner, all.toSpliced(all.indexOf(grant), 1));
      await this.#record("host_grant.deleted", owner, grant, actor);
    });
  }

  /** Revokes the grant of a member who has left, unless it is revoked already. */
  withdraw(owner: GrantOwner, grantId: string): Promise<void> {
    return this.delete(owner, grantId, BY_GATEWAY).catch((error: unknown) => {
      if (!(error instanceof GatewayError) || error.code !== "NOT_FOUND") throw error;
    });
  }

  deleteOfRepository(tenantId: string, repositoryId: string): Promise<void> {
    return this.#change({ tenantId }, async (all) => {
      const kept = all.filter(({ repository }) => repository !== repositoryId);
      if (kept.length < all.length) await this.#write({ tenantId }, kept);
    });
  }

  /** Gives the grants that name a repository at GitHub as `owner/name` to the registered one. @param idOf finds or registers it */
  async convert(tenantId: string, idOf: (repository: Repository, userId: string) => Promise<string>): Promise<void> {
    if (!(await this.read({ tenantId })).some(({ repository }) => repository?.includes("/"))) return;
    await this.#change({ tenantId }, async (all) => {
      const converted: StoredGrant[] = [];
      for (const grant of all) {
        const [owner = "", name] = grant.repository?.split("/") ?? [];
        converted.push(name === undefined ? grant : { ...grant, repository: await idOf({ owner, name }, grant.createdBy) });
      }
      await this.#write({ tenantId }, converted);
    });
  }

  async #change(owner: GrantOwner, change: (all: readonly StoredGrant[]) => Promise<void>): Promise<void> {
    const { tenantId, sessionId } = owner;
    await this.#queue.run(tenantId, async () => change(await this.read(owner)));
    if (sessionId !== undefined) await this.#storage.files.sessions.storeOrWarn(sessionId);
  }

  #write(owner: GrantOwner, grants: readonly StoredGrant[]): Promise<void> {
    return (owner.sessionId === undefined ? this.#storage.files.keys : ON_DISK).write(this.#fileOf(owner), JSON.stringify(grants));
  }

  async #record(
    type: `host_grant.${"created" | "deleted"}`,
    { tenantId, sessionId }: GrantOwner,
    grant: StoredGrant,
    actor: Actor,
  ): Promise<void> {
    const { id: grantId, host, scope, repository } = grant;
    const subject = sessionId === undefined ? `repositories/${repository}` : `sessions/${sessionId}`;
    const states = type === "host_grant.created" ? { after: { host } } : { before: { host } };
    await this.#storage.transact({ kind: "registry", tenantId }, [
      eventEntry(actor, { type, subject, data: { grantId, host, scope }, ...states }),
    ]);
  }

  #fileOf({ tenantId, sessionId }: GrantOwner): string {
    const { layout } = this.#storage;
    return sessionId === undefined ? layout.repositoryHostGrants(tenantId) : layout.sessionHostGrants(sessionId);
  }
}
