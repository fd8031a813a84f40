import { workerData } from "node:worker_threads";
import { load } from "sqlite-vec";
import { Layout } from "../../storage/layout.ts";
import type { ThreadOptions } from "../../storage/requests.ts";
import { serveCalls } from "../../storage/thread.ts";
import type { FindRequest, QueryCalls, QueryRequest } from "./calls.ts";
import { find } from "./find.ts";
import { readIndex } from "./index-file.ts";
import { suggest } from "./suggest.ts";

const layout = new Layout((workerData as ThreadOptions).root);

serveCalls<QueryCalls>({
  ping: () => null,
  find(request: FindRequest) {
    return readIndex(layout.searchIndex(request.tenantId), (index) => find(index, request), request.meaning === null ? undefined : load);
  },
  suggest(request: QueryRequest) {
    return readIndex(layout.searchIndex(request.tenantId), (index) => suggest(index, request));
  },
});
