import { setImmediate as nextTurn } from "node:timers/promises";
import { bootstrap } from "./bootstrap.ts";

/** Listens, and then loads and runs the gateway. Probes are answered between the stages of loading. */
export async function start(): Promise<void> {
  const started = await bootstrap();
  // One turn takes a connection in, the next one reads from it.
  await nextTurn();
  await nextTurn();
  const { main } = await import("./process.ts");
  await main(started);
}
