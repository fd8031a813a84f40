import type { Origin } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { stopTurn } from "../../sessions/owners/background-sessions.ts";
import type { SessionDirectory } from "../../sessions/session-directory.ts";
import { type AutomationStore, pauseAutomation, plan, timetableOf } from "./automation-store.ts";
import { WITHOUT_OWNER } from "./run-job.ts";
import { cancelRun, type RunStore } from "./run-store.ts";
import { nextSlot } from "./schedule.ts";
import type { Decisions } from "./steps/decisions.ts";
import type { StepStore } from "./steps/step-store.ts";
import { WebhookReceiver } from "./webhook-receiver.ts";
import type { SealedWebhooks } from "./webhook-secrets.ts";

export interface AutomationsOptions {
  readonly storage: Pick<Storage, "transact" | "query">;
  readonly automations: AutomationStore;
  readonly runs: RunStore;
  readonly steps: StepStore;
  readonly decisions: Decisions;
  readonly webhooks: SealedWebhooks;
  readonly directory: Pick<SessionDirectory, "hasTenant" | "openTenant" | "ofTenant">;
  /** Returns the time in Unix milliseconds. */
  readonly now: () => number;
}

/** The automations of all tenants. */
export class Automations {
  readonly stores: Omit<AutomationsOptions, "now" | "directory">;
  readonly receiver: WebhookReceiver;
  readonly #directory: AutomationsOptions["directory"];
  readonly #now: () => number;

  constructor({ now, directory, ...stores }: AutomationsOptions) {
    this.stores = stores;
    this.receiver = new WebhookReceiver({ ...stores, directory, now });
    this.#directory = directory;
    this.#now = now;
  }

  /**
   * Continues with what an earlier process has left: stops the turns of runs that were cancelled, and lets automations wait for their next planned
   * time whose job somebody has cancelled.
   */
  async openTenant(tenantId: string): Promise<void> {
    const { automations, runs, storage } = this.stores;
    const open = (await this.#directory.ofTenant(tenantId)).flatMap((session) => {
      const { active, queue } = session.state;
      return [...(active === null ? [] : [active.turn]), ...queue].map(({ turnId, userId }) => ({ session, turnId, userId }));
    });
    const ended = await runs.ofEndedRuns(
      tenantId,
      open.map(({ turnId }) => turnId),
    );
    for (const { session, turnId, userId } of open) if (ended.has(turnId)) await stopTurn(session, turnId, userId);
    const stalled = await automations.stalled(tenantId);
    const statements = stalled.flatMap((automation) => plan(automation, nextSlot(timetableOf(automation), this.#now())));
    if (statements.length > 0) await storage.transact({ kind: "registry", tenantId }, statements);
  }

  /** Returns the statements that pause the automations of a member who is removed, and cancel their runs. */
  async endingsOf(tenantId: string, userId: string, origin: Origin): Promise<Statement[]> {
    const { automations, runs } = this.stores;
    const now = this.#now();
    const open = await runs.open(tenantId, { userId });
    return [
      ...(await automations.ofUser(tenantId, userId)).flatMap((automation) => pauseAutomation(automation, WITHOUT_OWNER, now, origin)),
      ...open.flatMap((run) => cancelRun(run, now, origin)),
    ];
  }
}
