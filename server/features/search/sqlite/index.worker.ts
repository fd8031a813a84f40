import { existsSync } from "node:fs";
import { workerData } from "node:worker_threads";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { ThreadOptions } from "../../../core/storage/requests.ts";
import { post, serveCalls } from "../../../core/storage/thread.ts";
import { giveWay } from "../../../core/threads/thread-priority.ts";
import type { IndexCalls } from "../index/calls.ts";
import { changeIndex } from "./index-file.ts";
import { discardIndex } from "./kept-vectors.ts";
import { runStep } from "./run-step.ts";
import { storeVectors } from "./vectors.ts";

giveWay();

const layout = new Layout((workerData as ThreadOptions).root);

serveCalls<IndexCalls>({
  step(request) {
    const { tenantId } = request;
    return runStep(request, {
      layout,
      onFault: (sessionId, { failure, message }) => post({ fault: { tenantId, sessionId, error: { failure, message } } }),
    });
  },
  async discard({ tenantId }) {
    await discardIndex(layout.searchIndex(tenantId));
    return null;
  },
  embed(request) {
    const path = layout.searchIndex(request.tenantId);
    return existsSync(path) ? changeIndex(path, (index) => storeVectors(index, request)) : [];
  },
});
