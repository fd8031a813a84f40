import { workerData } from "node:worker_threads";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import type { ThreadOptions } from "../../core/storage/requests.ts";
import { post, serveCalls } from "../../core/storage/thread.ts";
import { giveWay } from "../../core/threads/thread-priority.ts";
import type { IndexCalls } from "../../features/search/index/calls.ts";
import { CONNECTIONS, Database } from "../database/database.ts";
import { inTenant } from "./index-tables.ts";
import { discardIndex, runStep } from "./run-step.ts";
import type { ThreadSettings } from "./shared-indexes.ts";
import { storeVectors } from "./vectors.ts";

giveWay();

const { root, settings } = workerData as ThreadOptions;
const { gateway, connection } = settings as ThreadSettings;
const layout = new Layout(root);
const database = new Database({ ...connection, connections: CONNECTIONS.indexing });

serveCalls<IndexCalls>({
  step: (request) =>
    runStep(request, {
      database,
      gateway,
      layout,
      onFault: (sessionId, { failure, message }) => post({ fault: { tenantId: request.tenantId, sessionId, error: { failure, message } } }),
    }),
  discard: ({ tenantId }) => discardIndex(database, tenantId),
  embed: (request) => inTenant(database, request.tenantId, (query) => storeVectors(query, gateway, request)),
});
