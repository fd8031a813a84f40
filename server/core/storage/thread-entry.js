// The entry of every storage thread. It is not TypeScript: a thread whose modules are in the compile cache then starts without
// loading what strips types.
const { enableCompileCache } = process.getBuiltinModule("node:module");
const { workerData } = process.getBuiltinModule("node:worker_threads");

// A thread does not share the compiled code of the one that started it, but can keep its own.
enableCompileCache();
await import(workerData.module);
