import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { RetentionPolicy } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import { DAY_MS } from "../../core/util/durations.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import { nullIfDeleted } from "../../sessions/api/background/background-sessions.ts";
import { hasSessionUnusedSince } from "../../sessions/session-store.ts";
import type { StoredAutomation } from "../automations/automation.ts";
import { requireRetention } from "../automations/automation-access.ts";
import type { AutomationStore } from "../automations/automation-store.ts";
import type { ConfigStore } from "../settings/config-store.ts";
import { type Expiry, expiryOf, isOfAutomation, type SessionGroup } from "./expiry.ts";
import type { ExpiryCalls } from "./expiry-calls.ts";
import { readGroups, readTenantPolicy } from "./retention-store.ts";

export interface RetentionOptions extends Pick<ModuleContext, "storage" | "logger" | "now"> {
  readonly configStore: ConfigStore;
  readonly automations: Pick<AutomationStore, "read" | "list">;
  readonly members: Pick<MemberDirectory, "current">;
  readonly calls: ExpiryCalls;
}

/** Applies the retention policies of tenants and automations, one session at a time. */
export class RetentionSweep {
  readonly #options: RetentionOptions;
  readonly #closed = new AbortController();
  #running: Promise<void> = Promise.resolve();

  constructor(options: RetentionOptions) {
    this.#options = options;
  }

  /** Never rejects. */
  run(tenantIds: readonly string[]): Promise<void> {
    this.#running = this.#running.then(async () => {
      for (const tenantId of tenantIds) await this.#attempt({ tenantId }, () => this.#sweep(tenantId));
    });
    return this.#running;
  }

  stop(): Promise<void> {
    this.#closed.abort();
    return this.#running;
  }

  async #sweep(tenantId: string): Promise<void> {
    const { storage, automations, now } = this.#options;
    // Reading the policy may start the configuration store, so do it only if a session could be old enough.
    if (!(await hasSessionUnusedSince(storage, tenantId, now() - DAY_MS))) return;
    const all = await automations.list(tenantId, Number.MAX_SAFE_INTEGER, LIMITS.automations);
    let groups: SessionGroup[] | undefined;
    for (const automation of [...all.filter(({ definition }) => definition.retention !== undefined), null]) {
      await this.#attempt({ tenantId, automationId: automation?.id }, async () => {
        const policy = await this.#policyOf(tenantId, automation);
        if (Object.keys(policy).length === 0) return;
        groups ??= await readGroups(storage, tenantId);
        const covered = groups.filter((group) => !group.isNeeded && (automation === null || isOfAutomation(group, automation)));
        for (const group of covered.filter((each) => expiryOf(each, policy, now()) !== null)) {
          // A sweep can take long. Removing the policy stops it.
          const expiry = expiryOf(group, await this.#policyOf(tenantId, automation), now());
          if (expiry !== null)
            await this.#attempt({ tenantId, sessionId: group.root.id }, () => this.#expire(tenantId, automation, group, expiry));
        }
      });
    }
  }

  /** Reads the current policy of an automation, or of the tenant. @throws GatewayError FORBIDDEN if its creator has lost a permission */
  async #policyOf(tenantId: string, automation: StoredAutomation | null): Promise<RetentionPolicy> {
    const { configStore, automations, members } = this.#options;
    this.#closed.signal.throwIfAborted();
    if (automation === null) return readTenantPolicy(configStore, tenantId);
    const creator = await members.current(tenantId, automation.createdBy);
    if (creator === null) return {};
    const policy = (await automations.read(tenantId, automation.id))?.definition.retention;
    requireRetention(policy, creator);
    return policy ?? {};
  }

  async #expire(tenantId: string, automation: StoredAutomation | null, group: SessionGroup, { action, sessions }: Expiry): Promise<void> {
    const { calls } = this.#options;
    const { signal } = this.#closed;
    if (automation !== null && (await calls.isContinued(tenantId, group, signal))) return;
    const request = { tenantId, action, lastUsedAt: group.lastUsedAt, correlationId: automation?.id ?? "retention" };
    for (const { id } of group.sessions) if (!(await calls.isIdle({ ...request, sessionId: id }, signal))) return;
    for (const { id } of sessions) if (!(await calls.expire({ ...request, sessionId: id }, signal))) return;
  }

  /** Logs a failure, so that it does not affect other sessions, policies or tenants. The next sweep tries again. */
  async #attempt(fields: object, work: () => Promise<void>): Promise<void> {
    const { signal } = this.#closed;
    try {
      if (!signal.aborted) await work().catch(nullIfDeleted);
    } catch (error) {
      if (!signal.aborted) this.#options.logger.warn({ ...fields, error }, "applying a retention policy failed");
    }
  }
}
