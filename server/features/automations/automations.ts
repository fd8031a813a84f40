import type { Holding } from "../../../generated/gateway/types.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Actor } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { SessionDirectory } from "../../sessions/directory/session-directory.ts";
import { openTurnsOf, stopTurn } from "../../sessions/runtime/stop-turns.ts";
import type { StoredAutomation } from "./automation.ts";
import { type AutomationStore, pauseAutomation, plan, timetableOf, transferAutomation } from "./automation-store.ts";
import { WITHOUT_OWNER } from "./run-job.ts";
import { reportTransfer } from "./run-notices.ts";
import { cancelRun, type RunStore } from "./run-store.ts";
import type { Decisions } from "./steps/decisions.ts";
import type { StepStore } from "./steps/step-store.ts";
import { nextSlot } from "./triggers/schedule.ts";
import { WebhookReceiver } from "./triggers/webhook-receiver.ts";
import type { SealedWebhooks } from "./triggers/webhook-secrets.ts";

const TRANSFERRED = "Its former creator is not a member of the tenant any more. Review it, and resume it.";

export interface AutomationsOptions extends Pick<ModuleContext, "storage" | "now"> {
  readonly automations: AutomationStore;
  readonly runs: RunStore;
  readonly steps: StepStore;
  readonly decisions: Decisions;
  readonly webhooks: SealedWebhooks;
  readonly directory: Pick<SessionDirectory, "hasTenant" | "openTenant" | "ofTenant" | "all">;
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
      return openTurnsOf(session).map(({ turnId, userId }) => ({ session, turnId, userId }));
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

  /** Lists the tenants in which `openTenant` may have work. */
  async tenantsToOpen(): Promise<string[]> {
    const withSessions = (await this.#directory.all()).map(({ log }) => log.tenantId);
    return [...new Set([...withSessions, ...(await this.stores.automations.tenantsWithStalled())])];
  }

  /** Pauses an automation and cancels its runs. Does nothing if it was deleted. @param problem the reason that its creator sees */
  async halt(tenantId: string, automationId: string, problem: string, actor: Actor): Promise<void> {
    const { automations, runs, storage } = this.stores;
    const automation = await automations.read(tenantId, automationId);
    if (automation === null) return;
    const registry = { kind: "registry", tenantId } as const;
    await storage.transact(registry, pauseAutomation(automation, problem, this.#now(), actor));
    const cancelled = (await runs.open(tenantId, { automationId })).flatMap((run) => cancelRun(run, this.#now(), actor));
    if (cancelled.length > 0) await storage.transact(registry, cancelled);
  }

  async holdingsOf(tenantId: string, userId: string): Promise<Holding[]> {
    const own = await this.stores.automations.ofUser(tenantId, userId);
    return own.map(({ id, name }) => ({ kind: "automation", id, name, outcome: "transferred" }));
  }

  /**
   * Returns the statements that cancel the runs of a member who is removed, and give their automations to a successor. These are paused,
   * because they would act with the permissions and credentials of somebody who has not read them.
   */
  async endingsOf(tenantId: string, userId: string, actor: Actor, successor: string | null): Promise<Statement[]> {
    const { automations, runs } = this.stores;
    const now = this.#now();
    const open = await runs.open(tenantId, { userId });
    const end = (automation: StoredAutomation) =>
      successor === null
        ? pauseAutomation(automation, WITHOUT_OWNER, now, actor)
        : [
            ...pauseAutomation(automation, TRANSFERRED, now, actor),
            ...transferAutomation(automation, successor, now, actor),
            ...reportTransfer(automation, successor),
          ];
    return [...(await automations.ofUser(tenantId, userId)).flatMap(end), ...open.flatMap((run) => cancelRun(run, now, actor))];
  }
}
