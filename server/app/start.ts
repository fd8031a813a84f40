import { setImmediate as nextTurn } from "node:timers/promises";
import { bootstrap } from "./bootstrap.ts";
import { folderOf, OWN_ROOT } from "./versions/installation.ts";

export async function start(): Promise<void> {
  await (folderOf(OWN_ROOT) === null ? serve() : (await import("./versions/trial.ts")).startAddedVersion(serve));
}

/** Listens, and then loads and runs the gateway. Probes are answered between the stages of loading. */
async function serve(onBuilt?: () => Promise<void>): Promise<void> {
  const started = await bootstrap();
  // One turn takes a connection in, the next one reads from it.
  await nextTurn();
  await nextTurn();
  const { main } = await import("./process.ts");
  await main(started, onBuilt);
}
