import { enableCompileCache, flushCompileCache } from "node:module";
import { setImmediate as nextTurn } from "node:timers/promises";

// Compiled code is kept from one start to the next; everything imported from here on profits.
enableCompileCache();
const { bootstrap } = await import("./app/bootstrap.ts");
const started = await bootstrap();

/** The rest of the gateway, in parts: between them the event loop turns, so that probes are answered while it loads. */
const PARTS = [
  () => import("./core/observability/logger.ts"),
  () => import("./transports/websocket/websocket-server.ts"),
  () => import("./core/observability/metrics.ts"),
  () => import("fastify"),
  () => import("./app/app.ts"),
];
for (const load of PARTS) {
  // One turn takes a connection in, the next one reads from it.
  await nextTurn();
  await nextTurn();
  await load();
}
const { main } = await import("./app/process.ts");
await main(started);
// Node.js saves compiled code only at exit, so the start after a crash would be the slowest.
flushCompileCache();
