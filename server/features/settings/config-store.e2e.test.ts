import { readdir } from "node:fs/promises";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { createLogger } from "../../core/observability/logger.ts";
import { until } from "../../test/fixtures/concordance-process.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { ConfigStore, OWN_FOLDER } from "./config-store.ts";
import { NO_RECORDER, testCaller, testConfiguration } from "./testing/test-configuration.ts";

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

test("lists and subscriptions do not create the embedded Concordance, and subscribers get each later change once", async () => {
  const { store, service, notes } = await testConfiguration();
  const scope = { scope: "user" } as const;
  const [waiting, repeating, leaving] = [testCaller(), testCaller(), testCaller()];
  const { items, revision } = await service.list({ ...scope, prefix: "", limit: 10 }, waiting);
  for (const caller of [waiting, repeating, repeating, leaving]) {
    expect(await service.subscribe({ ...scope, since: revision }, caller)).toEqual({ subscribed: true, revision: 0 });
  }
  await service.unsubscribe(scope, leaving);
  expect([items, await store.mayHaveEntries()]).toEqual([[], false]);

  await Promise.all([service.set({ ...scope, key: "a", value: 1 }, waiting), service.subscribe(scope, repeating)]);
  await service.set({ ...scope, key: "b", value: 2 }, waiting);
  await until("both have the last change", () => [waiting, repeating].every(({ updates }) => updates.at(-1)?.key === "b"));
  expect([waiting, repeating, leaving].map(({ updates }) => updates.map(({ key }) => key).join())).toEqual(["a,b", "a,b", ""]);
  expect(notes).toEqual([]);
});

test("reading empty lists and documents does not create the embedded Concordance", async () => {
  const gateway = await startTestGateway();
  const read = (path: string) => gateway.request("GET", `/api/v1/${path}`);
  for (const path of ["skills", "projects", "me/devices"]) expect(await (await read(path)).json()).toEqual({ items: [], nextCursor: null });
  expect(await (await read("settings")).json()).toEqual({ settings: {} });
  const empty = await read("me/preferences");
  expect(await empty.json()).toEqual({ preferences: {} });
  expect(await readdir(gateway.dataDir)).not.toContain(OWN_FOLDER);

  const change = { body: { preferences: { a: 1 } }, headers: { "if-match": String(empty.headers.get("etag")) } };
  expect((await gateway.request("PATCH", "/api/v1/me/preferences", change)).status).toBe(200);
});
