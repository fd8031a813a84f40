import { existsSync } from "node:fs";
import { getPriority, setPriority } from "node:os";
import { workerData } from "node:worker_threads";
import { Layout } from "../../storage/layout.ts";
import type { ThreadOptions } from "../../storage/requests.ts";
import { post, serveCalls } from "../../storage/thread.ts";
import type { IndexCalls } from "./calls.ts";
import { changeIndex, removeIndex } from "./index-file.ts";
import { runStep } from "./index-step.ts";
import { storeVectors } from "./vectors.ts";

/** Gives the thread a third of the share of the others when processors are scarce. */
const NICER = 5;
const NICEST = 19;

// Only on Linux does the priority apply to the calling thread, and not to the whole process.
if (process.platform === "linux") setPriority(Math.min(getPriority() + NICER, NICEST));

const layout = new Layout((workerData as ThreadOptions).root);

serveCalls<IndexCalls>({
  step(request: IndexCalls["step"]["request"]) {
    const { tenantId } = request;
    return runStep(request, {
      layout,
      onFault: (sessionId, { failure, message }) => post({ fault: { tenantId, sessionId, error: { failure, message } } }),
    });
  },
  discard({ tenantId }: IndexCalls["discard"]["request"]) {
    removeIndex(layout.searchIndex(tenantId));
    return null;
  },
  embed(request: IndexCalls["embed"]["request"]) {
    const path = layout.searchIndex(request.tenantId);
    return existsSync(path) ? changeIndex(path, (index) => storeVectors(index, request)) : [];
  },
});
