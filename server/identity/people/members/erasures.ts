import { addJob } from "../../../core/jobs/add-job.ts";
import type { JobDefinition, JobType } from "../../../core/jobs/job.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { MembershipIndex } from "../../../core/platform/membership-index.ts";
import { isOperator } from "../../../core/platform/operator-store.ts";
import { type Actor, journalEntry } from "../../../core/storage/journal-entry.ts";
import type { Statement } from "../../../core/storage/requests.ts";
import type { MemberDirectory } from "./member-directory.ts";
import { eraseMember, isErased, type MemberRow, verifiedEmailOf } from "./member-store.ts";

/** The built-in accounts. */
export interface ErasableAccounts {
  erase(tenantId: null, userIds: readonly string[]): Promise<void>;
}

export interface ErasuresOptions extends Pick<ModuleContext, "config" | "storage" | "platform" | "modules"> {
  readonly members: Pick<MemberDirectory, "read">;
  readonly forgetInvitationsFor: (userId: string, email: string | null) => Statement;
  /** Null if people sign in elsewhere. */
  readonly accounts: ErasableAccounts | null;
  readonly index: Pick<MembershipIndex, "storedTenantsOf">;
}

const ERASE_JOB: JobType<{ readonly userId: string }> = "member.erase";

/** Erases the personal data of former members. */
export class Erasures {
  readonly #options: ErasuresOptions;

  constructor(options: ErasuresOptions) {
    this.#options = options;
  }

  readonly job: JobDefinition<{ readonly userId: string }> = {
    type: ERASE_JOB,
    timeLimit: 120_000,
    run: async ({ userId }, { tenantId }) => {
      const { members, modules, accounts } = this.#options;
      if ((await members.read(tenantId, userId))?.removed !== 1) return [];
      if (accounts !== null && !(await this.#needsAccount(userId))) await accounts.erase(null, [userId]);
      const statements: Statement[] = [];
      for (const module of modules) statements.push(...((await module.onMemberErasure?.(tenantId, userId)) ?? []));
      return statements;
    },
  };

  /** Forgets the address of a former member, and adds the job for the rest. Call it in the queue of the tenant's member changes. */
  async erase(tenantId: string, row: MemberRow, actor: Actor): Promise<void> {
    const { user_id: userId } = row;
    await this.#options.storage.transact({ kind: "registry", tenantId }, [
      eraseMember(userId),
      journalEntry(actor, { type: "member.erased", subject: `members/${userId}`, data: {}, before: {}, after: null }),
      this.#options.forgetInvitationsFor(userId, verifiedEmailOf(row)),
      ...addJob({ type: ERASE_JOB, input: { userId } }),
    ]);
  }

  /** An account belongs to no tenant, so the last one that erases the person deletes it. */
  async #needsAccount(userId: string): Promise<boolean> {
    const { members, index, platform, config } = this.#options;
    const rows = await Promise.all((await index.storedTenantsOf(userId)).map((tenantId) => members.read(tenantId, userId)));
    return rows.some((row) => row !== undefined && !isErased(row)) || config.operators?.includes(userId) || isOperator(platform, userId);
  }
}
