import { workerData } from "node:worker_threads";
import type { ThreadOptions, WriterCalls } from "./requests.ts";
import { serveCalls } from "./thread.ts";
import { Writer } from "./writer.ts";

const writer = new Writer(workerData as ThreadOptions);
serveCalls<WriterCalls>(writer.handlers, () => writer.schedule());
