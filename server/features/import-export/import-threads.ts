import { stat } from "node:fs/promises";
import { availableParallelism } from "node:os";
import type { ArchiveImport, ImportRequest } from "./archive/archive-import.ts";
import { type ArchiveThreadOptions, type ThreadCall, withArchiveThread } from "./archive/archive-thread.ts";
import { Tally } from "./tally.ts";

type ImportThread = ThreadCall<ArchiveImport>;
type HelperWork = (thread: ImportThread) => Promise<void>;

/** Runs a function with the second thread of an import, which has opened the file. */
export type WithHelper = (work: HelperWork) => Promise<void>;

/** Size of a file from which the second thread starts together with the first, although it may not be needed. */
export const EARLY_HELPER_BYTES = 4 * 1024 * 1024;

/** Runs a function with the thread of an import, and with access to a second one. */
export async function withImportThreads<Result>(
  request: ImportRequest,
  options: ArchiveThreadOptions,
  use: (call: ImportThread, withHelper: WithHelper) => Promise<Result>,
): Promise<Result> {
  const tally = new Tally();
  const help = async (helper: ImportThread, work: HelperWork) => {
    await helper("giveWay");
    await helper("open");
    // The first thread has reported the problems of the archive as a whole.
    tally.take();
    await work(helper);
    options.tally.add(tally.take());
  };
  const withSecond = <Value>(run: (helper: ImportThread) => Promise<Value>) =>
    withArchiveThread<ArchiveImport, Value>(request, { ...options, tally }, run);
  const startsEarly = availableParallelism() > 1 && (await stat(request.path)).size >= EARLY_HELPER_BYTES;
  return withArchiveThread<ArchiveImport, Result>(request, options, (call) => {
    if (startsEarly) return withSecond((helper) => use(call, (work) => help(helper, work)));
    return use(call, (work) => withSecond((helper) => help(helper, work)));
  });
}
