import { isDeepStrictEqual } from "node:util";
import type { LimitChoice, UsageLimit } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { SessionRecord } from "../session-record.ts";
import type { ReachedLimit } from "../state/pause.ts";

/** Owner of the key or sign-in that the members of a tenant share. */
export const SHARED = "";
const TOPIC = "agents.usage-limits";
/** Maximum number of limits that are kept of a sign-in. */
const MAX_LIMITS = 20;

/** An agent with a member, or with `SHARED`. Tenants that use the same sign-in of the operator learn nothing from each other. */
export interface LimitKey {
  readonly tenantId: string;
  readonly userId: string;
  readonly agentType: string;
}

/** Facts that an agent has reported about a sign-in. */
interface Report {
  readonly limits: readonly UsageLimit[];
  readonly reached?: ReachedLimit;
}

interface Entry extends LimitKey {
  readonly report?: Report;
  readonly choice?: LimitChoice;
}

/** Returns the sign-in that the agent of a session uses. Pure. */
export function signInOf(tenantId: string, { agentType, credentialScope, createdBy }: SessionRecord): LimitKey {
  return { tenantId, agentType, userId: credentialScope === "personal" ? createdBy : SHARED };
}

/** Returns the statement that deletes the limits and choices of a member. */
export function deleteLimitsOf(userId: string): Statement {
  return { sql: "DELETE FROM usage_limits WHERE user_id = ?", params: [userId] };
}

/** The usage limits of sign-ins, and the standing choices of members. Each gateway has those of open tenants in memory, for the start of turns. */
export class UsageLimits {
  readonly #context: Pick<ModuleContext, "storage" | "gateways" | "logger" | "now">;
  readonly #tenants = new Map<string, Map<string, Entry>>();

  constructor(context: Pick<ModuleContext, "storage" | "gateways" | "logger" | "now">) {
    this.#context = context;
    context.gateways.subscribe<Entry>(TOPIC, (change) => this.#apply(change));
    context.storage.onNotification("journal.entry_added", ({ entryType, subject }, { tenantId }) => {
      if (entryType !== "member.removed") return;
      const entries = this.#tenants.get(tenantId);
      for (const [id, { userId }] of entries ?? []) if (subject === `members/${userId}`) entries?.delete(id);
    });
  }

  /** Reads the entries of a tenant that is being opened. */
  async load(tenantId: string): Promise<void> {
    type Row = { user_id: string; agent_type: string; report: string | null; choice: string | null };
    const sql = "SELECT user_id, agent_type, report, choice FROM usage_limits";
    const rows = await this.#context.storage.query<Row>({ kind: "registry", tenantId }, sql, []);
    this.#tenants.delete(tenantId);
    for (const { user_id: userId, agent_type: agentType, report, choice } of rows) {
      this.#apply({
        tenantId,
        userId,
        agentType,
        ...(report && { report: JSON.parse(report) }),
        ...(choice && { choice: JSON.parse(choice) }),
      });
    }
  }

  /** Returns the limits of a sign-in whose windows have not reset. */
  limits(signIn: LimitKey): UsageLimit[] {
    const now = this.#context.now();
    return (this.#entry(signIn)?.report?.limits ?? []).filter(({ resetsAt }) => resetsAt === undefined || Date.parse(resetsAt) > now);
  }

  /** See `PauseContext.reached`. */
  reached(signIn: LimitKey): ReachedLimit | undefined {
    return this.#entry(signIn)?.report?.reached;
  }

  choice(member: LimitKey): LimitChoice {
    return this.#entry(member)?.choice ?? { action: "wait" };
  }

  async choose(member: LimitKey, choice: LimitChoice): Promise<void> {
    await this.#store(member, "choice", choice);
    this.#apply({ ...member, choice });
  }

  /** Records the use of some limits. A new process of an agent does not know all of them. */
  reported(signIn: LimitKey, limits: readonly UsageLimit[]): void {
    const byName = new Map([...this.limits(signIn), ...limits].map((limit) => [limit.name, limit]));
    this.#report(signIn, { ...this.#entry(signIn)?.report, limits: [...byName.values()].slice(-MAX_LIMITS) });
  }

  /** Records that a limit has failed a turn. */
  reach(signIn: LimitKey, reached: ReachedLimit): void {
    this.#report(signIn, { limits: this.limits(signIn), reached });
  }

  /** Records that the provider has accepted a turn. @param startedAt start of the turn, in Unix milliseconds */
  accepted(signIn: LimitKey, startedAt: number): void {
    const reached = this.reached(signIn);
    if (reached === undefined || startedAt < reached.since) return;
    this.#report(signIn, { limits: this.limits(signIn).filter(({ usedPercent }) => usedPercent !== 100) });
  }

  /** Discards the reports about sign-ins that may have been replaced. */
  forget(isAffected: (signIn: LimitKey) => boolean): void {
    for (const entries of this.#tenants.values()) {
      for (const entry of entries.values()) if (entry.report !== undefined && isAffected(entry)) this.#report(entry, { limits: [] });
    }
  }

  #entry({ tenantId, userId, agentType }: LimitKey): Entry | undefined {
    return this.#tenants.get(tenantId)?.get(`${agentType}/${userId}`);
  }

  #apply(change: Entry): void {
    const { tenantId, userId, agentType } = change;
    const entries = this.#tenants.get(tenantId) ?? new Map<string, Entry>();
    this.#tenants.set(tenantId, entries.set(`${agentType}/${userId}`, { ...this.#entry(change), ...change }));
  }

  /** A report that is lost only lets another session find the limit by itself. */
  #report(signIn: LimitKey, report: Report): void {
    if (isDeepStrictEqual(report, this.#entry(signIn)?.report)) return;
    this.#apply({ ...signIn, report });
    this.#store(signIn, "report", report).catch((error: unknown) =>
      this.#context.logger.warn({ tenantId: signIn.tenantId, error }, "storing a usage limit failed"),
    );
  }

  async #store({ tenantId, userId, agentType }: LimitKey, column: "report" | "choice", value: Report | LimitChoice): Promise<void> {
    const { storage, gateways } = this.#context;
    const sql = `INSERT INTO usage_limits (user_id, agent_type, ${column}) VALUES (?, ?, ?)
      ON CONFLICT (user_id, agent_type) DO UPDATE SET ${column} = excluded.${column}`;
    await storage.transact({ kind: "registry", tenantId }, [{ sql, params: [userId, agentType, JSON.stringify(value)] }]);
    await gateways.publish(TOPIC, { tenantId, userId, agentType, [column]: value });
  }
}
