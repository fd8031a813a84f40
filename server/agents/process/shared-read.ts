import { CoalescedTask } from "../../core/util/queues.ts";

/** Shares an expensive read among concurrent callers. Each gets the result of a read that began after its call. */
export function sharedRead<Result>(read: () => Promise<Result>): () => Promise<Result> {
  let latest: Result;
  let gathering: Promise<Result> | undefined;
  const task = new CoalescedTask(async () => {
    latest = await read();
  });
  return () => {
    gathering ??= Promise.resolve().then(async () => {
      gathering = undefined;
      await task.run();
      return latest;
    });
    return gathering;
  };
}
