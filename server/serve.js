const { enableCompileCache, flushCompileCache } = process.getBuiltinModule("node:module");

// Compiled code is kept from one start to the next; everything imported from here on profits.
enableCompileCache();
// The memory settings need a new process. That would lose a channel to the parent, and repeat preloads or an importing program.
const isPlain = process.execArgv.length === 0 && !process.env.NODE_OPTIONS && !process.channel;
if (isPlain && /\/server\/(serve\.js|main\.ts)$/.test(process.argv[1])) {
  const { ALLOCATOR, HEAP_FLAGS } = await import("./core/config/memory.ts");
  flushCompileCache();
  // `main.ts` would load the type stripper again, which stays in memory.
  const args = [process.argv[1].replace(/main\.ts$/, "serve.js"), ...process.argv.slice(2)];
  process.execve?.(process.execPath, [process.execPath, ...HEAP_FLAGS, ...args], { ...ALLOCATOR, ...process.env });
}
const { useBundle } = await import("../packages/bundle/bundle.js");
const { start } = await import(useBundle(new URL("./dist/", import.meta.url), "start") ?? "./app/start.ts");
await start();
// Node.js saves it at exit, which a killed process never reaches.
flushCompileCache();
