import { workerData } from "node:worker_threads";
import type Database from "better-sqlite3";
import { load } from "sqlite-vec";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { ThreadOptions } from "../../../core/storage/requests.ts";
import { post, serveCalls } from "../../../core/storage/thread.ts";
import { SerialQueue } from "../../../core/util/queues.ts";
import type { QueryCalls } from "../index/calls.ts";
import { find } from "../index/find.ts";
import { suggest } from "../index/suggest.ts";
import { readIndex } from "./index-file.ts";
import { SqliteMatcher } from "./matcher.ts";

const layout = new Layout((workerData as ThreadOptions).root);
/** Searches of different tenants take turns. Those of one tenant wait for each other, so that it gets one share of the thread. */
const searches = new SerialQueue();
const read: typeof readIndex = (path, search) => searches.run(path, () => readIndex(path, search));
let hasVectorFunctions = true;

serveCalls<QueryCalls>({
  ping: () => null,
  find(request) {
    return read(layout.searchIndex(request.tenantId), (index, database) =>
      find(
        new SqliteMatcher(index, request.filter),
        request.meaning === null || loadVectorFunctions(database) ? request : { ...request, meaning: null },
      ),
    );
  },
  suggest(request) {
    return read(layout.searchIndex(request.tenantId), (index) => suggest(new SqliteMatcher(index, request.filter), request));
  },
});

/** Returns false if the extension cannot be loaded: it is not built for every platform. Reports that once. */
function loadVectorFunctions(database: Database.Database): boolean {
  try {
    if (hasVectorFunctions) load(database);
  } catch (error) {
    hasVectorFunctions = false;
    const message = `Loading sqlite-vec failed, so searches ignore the meaning: ${toStorageError(error).message}`;
    post({ fault: { tenantId: "", sessionId: "", error: { failure: "failed", message } } });
  }
  return hasVectorFunctions;
}
