// Requests can contain a `bigint`, which the thread must be able to serialize.
import "../../../packages/json/exact-json.ts";
import { parentPort } from "node:worker_threads";
import { toStorageError } from "../../../packages/event-log/storage-error.ts";
import type { CallMessage, ThreadMessage } from "./requests.ts";

/** The functions of a thread. */
export type Handlers<Calls> = {
  [Name in keyof Calls]: (request: Calls[Name] extends { request: infer Request } ? Request : never) => unknown;
};

/** Handles calls in a worker thread, one at a time and in order, except while a handler awaits something. `after` runs after each call. */
export function serveCalls<Calls>(handlers: Handlers<Calls>, after: () => void = () => undefined): void {
  parentPort?.on("message", async ({ id, call, request }: CallMessage) => {
    try {
      const handler = handlers[call as keyof Calls] as (request: unknown) => unknown;
      const returned = handler(request);
      const result: unknown = returned instanceof Promise ? await returned : returned;
      const frames = (result as { frames?: Uint8Array<ArrayBuffer> } | null)?.frames;
      post({ id, result }, frames ? [frames.buffer] : []);
    } catch (error) {
      const { failure, message } = toStorageError(error);
      post({ id, error: { failure, message } });
    }
    after();
  });
}

/** Sends a message to the main thread. */
export function post(message: ThreadMessage, transfer: ArrayBuffer[] = []): void {
  parentPort?.postMessage(message, transfer);
}
