import type * as rest from "../../../generated/gateway/operations.ts";
import type { RetentionPolicy, RetentionPreview } from "../../../generated/gateway/types.ts";
import type { Call } from "../../core/request/call.ts";
import { isReader } from "../../core/request/session-access.ts";
import { isoTime } from "../../core/util/text.ts";
import type { StoredAutomation } from "../automations/automation.ts";
import { findAutomation } from "../automations/automation-access.ts";
import { expiryOf, isOfAutomation } from "./expiry.ts";
import { readGroups, readTenantPolicy } from "./retention-store.ts";
import type { RetentionOptions } from "./retention-sweep.ts";

const MAX_LISTED = 1000;
/** Number of the listed sessions of an automation that are checked for turns of people. */
const MAX_CHECKED = 20;

/** Previews of retention policies. */
export class RetentionOperations implements rest.RetentionOperations<Call> {
  readonly #options: RetentionOptions;

  constructor(options: RetentionOptions) {
    this.#options = options;
  }

  preview({ body }: rest.RetentionPreviewInput, call: Call) {
    return this.#preview(body.policy, null, call);
  }

  async previewAutomation({ automationId, body }: rest.RetentionPreviewAutomationInput, call: Call) {
    return this.#preview(body.policy, await findAutomation(this.#options.automations, call.membership.tenantId, automationId), call);
  }

  async #preview(given: RetentionPolicy | undefined, automation: StoredAutomation | null, { membership, http }: Call) {
    const { storage, configStore, calls, now } = this.#options;
    const { tenantId, userId } = membership;
    const tenantPolicy = await readTenantPolicy(configStore, tenantId);
    const policy = given ?? (automation === null ? tenantPolicy : (automation.definition.retention ?? {}));
    const body: RetentionPreview = { policy, tenantPolicy, archiveCount: 0, deleteCount: 0, keptCount: 0, sessions: [] };
    for (const group of Object.keys(policy).length === 0 ? [] : await readGroups(storage, tenantId)) {
      const expiry = expiryOf(group, policy, now());
      if (expiry === null || (automation !== null && !isOfAutomation(group, automation))) continue;
      const room = MAX_LISTED - body.sessions.length;
      // This check loads the session, which would take too long for all of them.
      if (automation !== null && body.sessions.length < MAX_CHECKED && (await calls.isContinued(tenantId, group, http.closed))) continue;
      const { action, sessions } = expiry;
      body[group.isNeeded ? "keptCount" : (`${action}Count` as const)] += sessions.length;
      if (group.isNeeded) continue;
      const listed = sessions.filter(({ readers }) => isReader(readers, userId)).slice(0, room);
      body.sessions.push(...listed.map(({ id, name }) => ({ id, name, action, lastUsedAt: isoTime(group.lastUsedAt) })));
    }
    return { status: 200, body } as const;
  }
}
