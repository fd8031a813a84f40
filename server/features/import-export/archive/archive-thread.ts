import { availableParallelism } from "node:os";
import { MessageChannel, type MessagePort } from "node:worker_threads";
import { toStorageError } from "../../../../packages/event-log/storage-error.ts";
import type { ModuleContext } from "../../../core/modules/module.ts";
import type { Folders } from "../../../core/storage/data-folder/layout.ts";
import type { TransferredError } from "../../../core/storage/fault.ts";
import type { Storage } from "../../../core/storage/storage.ts";
import { ThreadClient } from "../../../core/storage/thread-client.ts";
import type { Tally, TallySnapshot } from "../tally.ts";
import { TransferError } from "../transfer-error.ts";
import { type IdQuestion, type UsedId, usedSessionIds } from "../used-session-ids.ts";
import type { ArchiveLimits } from "./archive-format.ts";
import type { ImportRequest } from "./archive-import.ts";

/** First call to the thread. */
export interface ThreadStart {
  readonly work: { readonly exportTo: string } | ImportRequest;
  readonly limits: ArchiveLimits;
  /** Its only element is set to 1 when the thread has to stop. */
  readonly aborted: Int32Array;
  /** Answers each `IdQuestion` with an `IdAnswer`. */
  readonly questions: MessagePort;
}

export type IdAnswer = UsedId[] | TransferredError;

/** Result of a call, or the message of its `TransferError`. */
export interface Outcome {
  readonly value?: unknown;
  readonly rejection?: string;
  readonly findings: TallySnapshot;
}

/** Calls a method of the object in the thread. Rejects with TransferError, or with StorageError for all other errors. */
export type ThreadCall<Target> = <Name extends keyof Target & string>(
  name: Name,
  ...args: Target[Name] extends (...args: infer Args) => unknown ? Args : never
) => Promise<Target[Name] extends (...args: never) => infer Result ? Awaited<Result> : never>;

export interface ArchiveThreadOptions extends Pick<ModuleContext, "storage"> {
  /** The folders of the gateway. */
  readonly root: Folders;
  readonly limits: ArchiveLimits;
  /** Receives what the thread finds. */
  readonly tally: Tally;
  readonly signal: AbortSignal;
}

/** Number of sessions from which a second thread is worth its start. */
const MANY_SESSIONS = 100;

/** Whether an archive with a number of sessions gets a second thread. Both then give way to turns. */
export function needsHelper(sessions: number): boolean {
  return sessions >= MANY_SESSIONS && availableParallelism() > 1;
}

/** Runs a function with its own thread, which does the compressing, hashing and parsing, so that turns are not delayed. */
export async function withArchiveThread<Target, Result>(
  work: ThreadStart["work"],
  { root, storage, limits, tally, signal }: ArchiveThreadOptions,
  use: (call: ThreadCall<Target>) => Promise<Result>,
): Promise<Result> {
  const thread = new ThreadClient<Record<string, { request: unknown; result: Outcome }>>(
    new URL("./archive.worker.ts", import.meta.url),
    { root, databases: 0 },
    () => undefined,
  );
  const aborted = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const abort = () => void Atomics.store(aborted, 0, 1);
  const send = async (name: string, request: unknown, ports: MessagePort[] = []) => {
    signal.throwIfAborted();
    const { value, rejection, findings } = await thread.call(name, request, ports);
    tally.add(findings);
    if (rejection !== undefined) throw new TransferError(rejection);
    return value;
  };
  const { port1: answers, port2: questions } = new MessageChannel();
  answers.on("message", async (question: IdQuestion) => answers.postMessage(await answerIdQuestion(storage, question)));
  signal.addEventListener("abort", abort);
  try {
    // The function runs while the thread starts. Its first call reports a failure.
    const started = send("start", { work, limits, aborted, questions } satisfies ThreadStart, [questions]);
    started.catch(() => undefined);
    return await use(((name, ...args) => started.then(() => send(name, args))) as ThreadCall<Target>);
  } finally {
    signal.removeEventListener("abort", abort);
    // A thread must not be terminated within a call to SQLite, and does not close its files by itself.
    abort();
    await thread.call("close", []).finally(() => {
      answers.close();
      return thread.terminate();
    });
  }
}

function answerIdQuestion(storage: Storage, question: IdQuestion): Promise<IdAnswer> {
  return usedSessionIds(storage, question).catch((error: unknown) => {
    const { failure, message } = toStorageError(error);
    return { failure, message };
  });
}
