import { enableCompileCache } from "node:module";
import { fileURLToPath } from "node:url";
import { ALLOCATOR, HEAP_FLAGS } from "./config/memory.ts";

const [first, ...rest] = process.argv.slice(2);
if (first === undefined || first.startsWith("-")) {
  // Replace this process to set what only works at startup. Not supported on every platform.
  const entry = new URL("./serve.js", import.meta.url);
  if (process.platform !== "win32" && process.execve !== undefined) {
    const args = [...process.execArgv, ...HEAP_FLAGS, fileURLToPath(entry), ...process.argv.slice(2)];
    process.execve(process.execPath, [process.execPath, ...args], { ...ALLOCATOR, ...process.env });
  }
  await import(entry.href);
} else {
  // Cache compiled code between starts. Applies to all modules imported after this call.
  enableCompileCache();
  const { useBundle } = await import("../packages/bundle/bundle.js");
  const bundled = useBundle(new URL("./dist/", import.meta.url), "run");
  const { run }: typeof import("./command/run.ts") = await import(bundled ?? "./command/run.ts");
  process.exitCode = await run(first, rest);
}
