import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { People } from "../../identity/people/people-module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import { AutomationStore } from "../automations/automation-store.ts";
import type { Settings } from "../settings/settings-module.ts";
import { expiryCalls } from "./expiry-calls.ts";
import { RetentionOperations } from "./retention-operations.ts";
import { type RetentionOptions, RetentionSweep } from "./retention-sweep.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly people: People;
  readonly settings: Settings;
}

/** Archives and deletes unused sessions. */
export function retentionModule({ storage, logger, now }: ModuleContext, { sessions, people, settings }: Needs) {
  const options: RetentionOptions = {
    ...{ storage, logger, now },
    configStore: settings.configStore,
    members: people.members,
    automations: new AutomationStore(storage),
    calls: expiryCalls(sessions, storage, logger),
  };
  const sweep = new RetentionSweep(options);
  return {
    operations: { retention: new RetentionOperations(options) },
    sweep: (tenantIds) => sweep.run(tenantIds),
    stop: () => sweep.stop(),
  } satisfies Module;
}
