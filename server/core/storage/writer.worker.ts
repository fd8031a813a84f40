import { workerData } from "node:worker_threads";
import type { StorageThreadOptions, WriterCalls } from "./requests.ts";
import { serveCalls } from "./thread.ts";
import { Writer } from "./writer.ts";

const writer = new Writer(workerData as StorageThreadOptions);
serveCalls<WriterCalls>(writer.handlers, () => writer.schedule());
