import { once } from "node:events";
import { parentPort, workerData } from "node:worker_threads";
import { StorageError, toStorageError } from "../../../../packages/event-log/storage-error.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { CallMessage, ThreadOptions } from "../../../core/storage/requests.ts";
import { post } from "../../../core/storage/thread.ts";
import { Tally } from "../tally.ts";
import { TransferError } from "../transfer-error.ts";
import type { IdQuestion } from "../used-session-ids.ts";
import type { IdAnswer, Outcome, ThreadStart } from "./archive-thread.ts";
import { hasDiskSpace } from "./disk-space.ts";

/* Thread that writes or reads one archive. It handles one call at a time. */

/** Time between two checks of the free space, in ms. */
const DISK_CHECK_MS = 100;

const tally = new Tally();
let target: object | undefined;

async function start({ work, limits, aborted, questions }: ThreadStart): Promise<void> {
  const layout = new Layout((workerData as ThreadOptions).root);
  let checkedAt = Number.NEGATIVE_INFINITY;
  const checkAborted = () => {
    if (Atomics.load(aborted, 0) !== 0) throw new Error("The job was aborted.");
    if (performance.now() - checkedAt < DISK_CHECK_MS) return;
    checkedAt = performance.now();
    if (!hasDiskSpace(layout.files) || (layout.hasCopies && !hasDiskSpace(layout.root)))
      throw new StorageError("full", "The disk is almost full.");
  };
  const usedIds = async (question: IdQuestion) => {
    questions.postMessage(question);
    const [answer] = (await once(questions, "message")) as [IdAnswer];
    if (!Array.isArray(answer)) throw new StorageError(answer.failure, answer.message);
    return answer;
  };
  const context = { layout, limits, tally, usedIds, checkAborted };
  if ("exportTo" in work) target = new (await import("./archive-export.ts")).ArchiveExport(work.exportTo, context);
  else target = new (await import("./archive-import.ts")).ArchiveImport(work, context);
}

async function handle({ id, call, request }: CallMessage): Promise<void> {
  try {
    const run = () => (target === undefined ? null : Reflect.apply(Reflect.get(target, call), target, request as unknown[]));
    const value: unknown = await (call === "start" ? start(request as ThreadStart) : run());
    post({ id, result: { value, findings: tally.take() } satisfies Outcome });
  } catch (error) {
    if (error instanceof TransferError) return post({ id, result: { rejection: error.message, findings: tally.take() } satisfies Outcome });
    const { failure, message } = toStorageError(error);
    post({ id, error: { failure, message } });
  }
}

let queue = Promise.resolve();
parentPort?.on("message", (message: CallMessage) => {
  queue = queue.then(() => handle(message));
});
