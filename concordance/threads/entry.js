// Entry point of all threads. Written in JavaScript so that a thread with a warm compile cache does not load the TypeScript
// type stripper, which takes tens of megabytes per thread.
import { enableCompileCache } from "node:module";
import { workerData } from "node:worker_threads";

// A thread does not share compiled code with its creator but can use the cache.
enableCompileCache();
await import(workerData.module);
