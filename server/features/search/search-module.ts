import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Settings } from "../settings/settings-module.ts";
import { SearchOperations } from "./search-operations.ts";
import { SearchService } from "./search-service.ts";

export function searchModule(
  { storage, gate, config, onFault, log }: ModuleContext,
  { parts, settings }: { parts: SessionParts; settings: Settings },
) {
  const search = new SearchService({
    storage,
    uploads: parts.uploads,
    store: settings.configStore,
    gate,
    embedding: config.embedding,
    onFault,
    log,
  });
  return {
    operations: { search: new SearchOperations(search, storage) },
    startTenant: (tenantId) => search.resume(tenantId),
    closeTenant: (tenantId) => search.stop(tenantId),
    close: () => search.close(),
  } satisfies Module;
}
