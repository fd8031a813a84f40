import type { Holding, Permission } from "../../../../generated/gateway/types.ts";
import { isConditionFailure } from "../../../../packages/event-log/storage-error.ts";
import type { JobDefinition } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import { type Actor, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import { transactRemoval } from "./holdings.ts";
import { grantOf, lastOwner, type MemberDirectory, notAMember } from "./member-directory.ts";
import { type MemberRow, removeMember } from "./member-store.ts";
import type { RoleChanges } from "./role-changes.ts";

export interface DeparturesOptions extends Pick<ModuleContext, "storage" | "now" | "modules"> {
  readonly members: Pick<MemberDirectory, "read" | "list">;
  readonly roleChanges: Pick<RoleChanges, "applyRemoval">;
  /** Called after a member was removed. */
  readonly onRemoved: (tenantId: string, userId: string) => void;
}

export interface Removal {
  /** ID of the member who gets what is transferred; by default see `defaultSuccessor`. */
  readonly successor?: string | undefined;
  /** Further statements of the transaction. */
  readonly further?: readonly Statement[];
  /** Runs a function that may close the connection of the request. */
  readonly afterReply?: (close: () => void) => void;
}

/** Earlier versions have stored jobs of this type with each removal. Nothing is left for them to do. */
export const FORMER_REMOVAL_JOB: JobDefinition<unknown> = {
  type: "member.finish_removal",
  timeLimit: 120_000,
  removeWhenDone: true,
  run: async () => undefined,
};

/** Permissions that the creator of an automation needs. */
export const SUCCESSOR_NEEDS: readonly Permission[] = ["automation:write", "session:create", "session:write"];

/** Ends memberships, and with them everything that acts in a member's name. Every removal uses it. */
export class Departures {
  readonly #options: DeparturesOptions;

  constructor(options: DeparturesOptions) {
    this.#options = options;
  }

  /**
   * Removes a member in one transaction, which also adds the jobs for what is outside of the registry. Checks no permission. Call it in
   * the queue of the tenant's member changes.
   *
   * @throws GatewayError MEMBER_NOT_FOUND, LAST_OWNER
   */
  async remove(tenantId: string, userId: string, actor: Actor, removal: Removal = {}): Promise<void> {
    const { storage, members, roleChanges, modules, onRemoved, now } = this.#options;
    const { further = [], afterReply = (close) => close() } = removal;
    const row = await members.read(tenantId, userId);
    if (row === undefined || row.removed === 1) throw notAMember();
    const successor = removal.successor ?? (await this.defaultSuccessor(tenantId, userId)) ?? null;
    const entry = { type: "member.removed", subject: `members/${userId}`, data: {}, before: { role: row.role }, after: null } as const;
    try {
      await transactRemoval(storage, tenantId, userId, async () => {
        const statements = [removeMember(userId, now()), journalEntry(actor, entry)];
        for (const module of modules) statements.push(...((await module.onMemberRemoval?.(tenantId, userId, actor, successor)) ?? []));
        return [...statements, ...further];
      });
    } catch (error) {
      throw isConditionFailure(error) && row.role === "owner" ? lastOwner() : error;
    }
    onRemoved(tenantId, userId);
    await roleChanges.applyRemoval(tenantId, userId, actor, afterReply);
  }

  /** Lists what acts in a member's name. */
  async holdingsOf(tenantId: string, userId: string): Promise<Holding[]> {
    return (await Promise.all(this.#options.modules.map(async (module) => (await module.holdingsOf?.(tenantId, userId)) ?? []))).flat();
  }

  /** Returns the preferred member if they can succeed a member, or else the owner who joined first; undefined if there is no other owner. */
  async defaultSuccessor(tenantId: string, userId: string, preferred?: string): Promise<string | undefined> {
    const able = (await this.#options.members.list(tenantId)).filter((row) => row.user_id !== userId && canSucceed(row));
    return (able.find((row) => row.user_id === preferred) ?? able.find(({ role }) => role === "owner"))?.user_id;
  }
}

/** Whether somebody can take over automations. */
export function canSucceed(row: MemberRow): boolean {
  const { permissions } = grantOf(row);
  return row.removed === 0 && SUCCESSOR_NEEDS.every((permission) => permissions.has(permission));
}
