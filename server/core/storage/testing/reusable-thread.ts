import { readerHandlers } from "../reader.ts";
import type { StorageThreadOptions } from "../requests.ts";
import { serveCalls } from "../thread.ts";
import { Writer } from "../writer.ts";

/* A thread that is the writer or the reader of one storage after the other, from the call `attach` to the call `detach`. */

let writer: Writer | null = null;

const handlers: Record<string, (request: never) => unknown> = {
  attach(options: StorageThreadOptions) {
    if (/writer\.worker\.[jt]s$/.test(options.module)) writer = new Writer(options);
    Object.assign(handlers, writer?.handlers ?? readerHandlers(options));
  },
  detach() {
    // A late query opens its database again.
    if (writer === null) handlers["close"]?.(undefined as never);
    writer?.release();
    writer = null;
  },
};

serveCalls<typeof handlers>(handlers, () => writer?.schedule());
