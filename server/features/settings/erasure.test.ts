import { expect, test } from "vitest";
import { until } from "../../test/fixtures/concordance-process.ts";
import { eraseUser } from "./devices/erase-user.ts";
import { useSharedStore } from "./testing/shared-store.ts";
import { refusal, testCaller, testConfiguration } from "./testing/test-configuration.ts";

const THEME = { scope: "user", key: "theme" } as const;

const store = useSharedStore();
const started = () => testConfiguration(store.addresses);
const newCaller = (userId = "ada") => testCaller(userId, store.tenantId);

test("an erasure finds devices that were never registered, also below the digest of a long ID", async () => {
  const { service, store: configs } = await started();
  const long = "é".repeat(72);
  for (const user of ["ada", "adam", long]) {
    await service.set({ ...THEME, value: 1 }, newCaller(user));
    await service.set({ scope: "device", deviceId: user === long ? "d".repeat(60) : "d", key: "k", value: 1 }, newCaller(user));
  }
  for (const user of ["ada", long]) await eraseUser(configs, store.tenantId, user);
  const root = `tenant:${store.tenantId}`;
  expect(await configs.namespaces(root)).toEqual([`${root}/user:adam/devices/d`, `${root}/user:adam/preferences`]);
});

test("an erasure and a purge leave other users and tenants alone", async () => {
  const { service, store: configs } = await started();
  const callers = [newCaller(), newCaller("bob"), testCaller("ada", `${store.tenantId}b`)];
  const counts = () =>
    Promise.all(callers.map(async (caller) => (await service.list({ scope: "user", prefix: "", limit: 1 }, caller)).items.length));
  for (const caller of callers) await service.set({ ...THEME, value: 1 }, caller);
  await eraseUser(configs, store.tenantId, "ada");
  expect(await counts()).toEqual([0, 1, 1]);
  await configs.purge(store.tenantId);
  expect(await counts()).toEqual([0, 0, 1]);
});

test("an entry is gone at its time, from memory too, wherever it was written", async () => {
  let clock = Date.now();
  const { service } = await testConfiguration(store.addresses, () => clock);
  const { service: other } = await testConfiguration(store.addresses);
  const caller = newCaller();
  const expiresAt = Date.now() + 3_600_000;
  await service.set({ ...THEME, value: 1, expiresAt }, caller);
  expect(await service.get(THEME, caller)).toMatchObject({ value: 1 });
  clock = expiresAt - 1;
  expect(await service.get(THEME, caller)).toMatchObject({ value: 1 });
  clock = expiresAt;
  expect(await refusal(service.get(THEME, caller))).toMatchObject({ code: "NOT_FOUND" });
  clock = expiresAt - 1;
  await other.set({ ...THEME, value: 2, expiresAt: expiresAt + 10 }, caller);
  await until("it is known", async () => (await service.get(THEME, caller)).version === 2);
  clock = expiresAt + 10;
  expect(await refusal(service.get(THEME, caller))).toMatchObject({ code: "NOT_FOUND" });
  await service.set({ ...THEME, value: 3, expiresAt: 1 }, caller);
  await until("it is gone", async () => (await refusal(service.get(THEME, caller))).code === "NOT_FOUND");
});
