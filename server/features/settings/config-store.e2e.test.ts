import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { ConfigStore } from "./config-store.ts";
import { NO_RECORDER } from "./testing/test-configuration.ts";

test("a write of another tenant succeeds if a purge has stopped the embedded Concordance after its request began", async () => {
  const dataDir = await temporaryFolder();
  const config = { concordance: null, dataDir };
  const store = new ConfigStore({ config, now: Date.now, logger: createLogger("silent"), recorder: NO_RECORDER });
  onTestFinished(() => store.close());
  const neighbor = await store.tenant("globex");
  await neighbor.set("tenant:globex/settings", "k", 1, {});

  const purging = store.purge("acme");
  await nextTurn();
  // A busy gateway notices late that the node has closed the connection.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  const [entry] = await Promise.all([neighbor.set("tenant:globex/settings", "k", 2, {}), purging]);
  expect(entry).toMatchObject({ value: 2, version: 2 });
});
