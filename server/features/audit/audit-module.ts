import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Sessions } from "../../sessions/sessions-module.ts";
import type { Settings } from "../settings/settings-module.ts";
import { Denials } from "./denials.ts";
import { AuditOperations, JournalOperations } from "./journal-operations.ts";
import { JournalReader } from "./journal-reader.ts";
import { JournalStreams } from "./journal-streams.ts";
import { Retention } from "./retention.ts";

interface Needs {
  readonly sessions: Sessions;
  readonly settings: Settings;
}

export function auditModule(context: ModuleContext, needs: Needs) {
  const { storage, gateways, modules, logger } = context;
  const { streams } = needs.sessions;
  const { configStore } = needs.settings;
  const journal = new JournalReader(storage, () => modules.flatMap(({ auditNames = [] }) => auditNames));
  const journalStreams = new JournalStreams(journal, storage, streams, gateways);
  const retention = new Retention({ ...context, store: configStore });
  const denials = new Denials({ storage, logger });
  return {
    denials,
    operations: { journal: new JournalOperations(journal, journalStreams), audit: new AuditOperations(journal, journalStreams) },
    sweep: (tenantIds) => retention.sweepAll(tenantIds),
    close: () => denials.close(),
  } satisfies Module & { denials: Denials };
}
