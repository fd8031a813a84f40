import type { Module, ModuleContext } from "../../core/modules/module.ts";
import type { Uploads } from "../../files/uploads/uploads.ts";
import type { SessionParts } from "../../sessions/session-parts.ts";
import type { Settings } from "../settings/settings-module.ts";
import type { Indexes } from "./index/indexes.ts";
import { SearchOperations } from "./search-operations.ts";
import { SearchService } from "./search-service.ts";
import { sqliteIndexes } from "./sqlite/indexes.ts";

interface Needs {
  readonly parts: Pick<SessionParts, "storeFiles">;
  readonly files: { readonly uploads: Uploads };
  readonly settings: Settings;
  /** Returns the indexes of a cluster; null on a single gateway. */
  readonly sharedIndexes: ((context: ModuleContext) => Indexes) | null;
}

export function searchModule(context: ModuleContext, { parts, files, settings, sharedIndexes }: Needs) {
  const { storage, config, onFault } = context;
  const search = new SearchService({
    ...context,
    uploads: files.uploads,
    storeFiles: parts.storeFiles,
    store: settings.configStore,
    embedding: config.embedding,
    indexes: sharedIndexes?.(context) ?? sqliteIndexes(storage, onFault),
  });
  return {
    operations: { search: new SearchOperations(search, context) },
    // A cluster finds interrupted work by `onAbandoned`.
    ...(sharedIndexes !== null && { tenantsToStart: async () => [] }),
    startTenant: (tenantId) => search.resume(tenantId),
    closeTenant: (tenantId) => search.stop(tenantId),
    close: () => search.close(),
  } satisfies Module;
}
