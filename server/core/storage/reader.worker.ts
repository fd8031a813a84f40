import { workerData } from "node:worker_threads";
import { readerHandlers } from "./reader.ts";
import type { ReaderCalls, StorageThreadOptions } from "./requests.ts";
import { serveCalls } from "./thread.ts";

serveCalls<ReaderCalls>(readerHandlers(workerData as StorageThreadOptions));
