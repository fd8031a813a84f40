import { expect, test } from "vitest";
import { isOn, normalizeFlags } from "./flag-rules.ts";
import { ADA, GIL, startWithOperator } from "./testing/test-tenants.ts";

const TENANTS = Array.from({ length: 4000 }, (_, number) => `tenant-${number}`);
const share = (name: string, percentage: number) => new Set(TENANTS.filter((tenantId) => isOn({ name, percentage }, tenantId)));

test("a flag is on for its share of the tenants, raising it switches nobody off, and each flag has other tenants", () => {
  let before = share("a", 0);
  expect([before.size, share("a", 100).size]).toEqual([0, TENANTS.length]);
  for (const percentage of [0.5, 10, 50, 99]) {
    const on = share("a", percentage);
    expect(Math.abs((100 * on.size) / TENANTS.length - percentage)).toBeLessThan(2.5);
    expect([...before].filter((tenantId) => !on.has(tenantId))).toEqual([]);
    before = on;
  }
  const other = share("b", 50);
  expect([...share("a", 50)].filter((tenantId) => other.has(tenantId)).length / TENANTS.length).toBeCloseTo(0.25, 1);
});

test("a change reaches the connections of the tenants that it affects at once, and survives a restart", async () => {
  const { gateway, operator, ada, gil } = await startWithOperator();
  const [affected, other] = [await gateway.connect(ADA), await gateway.connect(GIL)];
  const flags = [
    { name: "tabs", percentage: 0, onFor: ["acme"] },
    { name: "dark", percentage: 100, offFor: ["globex"] },
  ];
  expect(await operator("PUT", "flags", { flags })).toMatchObject({ status: 200, body: { flags: flags.toReversed() } });
  expect(await affected.next("flags_changed")).toEqual({ type: "flags_changed", flags: ["dark", "tabs"] });
  await other.createSession();
  expect(other.heard.map(({ type }) => type)).not.toContain("flags_changed");
  expect([(await ada("GET", "me/flags")).body, (await gil("GET", "me/flags")).body]).toEqual([{ flags: ["dark", "tabs"] }, { flags: [] }]);
  await gateway.close();
  const next = await startWithOperator({ dataDir: gateway.dataDir });
  expect((await next.operator("GET", "tenants/acme")).body.flags).toEqual(["dark", "tabs"]);
});

test("flags that contradict each other, or are based on an earlier version, change nothing", async () => {
  const { operator } = await startWithOperator();
  const ifMatch = { "if-match": (await operator("GET", "flags")).headers.get("etag") ?? "" };
  const flag = { name: "tabs", percentage: 5 };
  const wrong = [
    [[flag, flag], "/body/flags/1/name"],
    [[{ ...flag, onFor: ["acme"], offFor: ["globex", "acme"] }], "/body/flags/0/offFor/1"],
  ] as const;
  for (const [flags, path] of wrong)
    expect(await operator("PUT", "flags", { flags })).toMatchObject({ status: 400, body: { details: [{ path }] } });
  const writes = await Promise.all([5, 6].map((percentage) => operator("PUT", "flags", { flags: [{ ...flag, percentage }] }, ifMatch)));
  expect(writes.map(({ status }) => status).sort()).toEqual([200, 409]);
  expect((await operator("GET", "flags")).body).toEqual(writes.find(({ status }) => status === 200)?.body);
});

test("flags are stored without empty fields and repeated tenants, and a tenant that is both on and off is named", () => {
  const flags = [
    { name: "b", percentage: 1, description: "", onFor: [], offFor: [] },
    { name: "a", percentage: 1, description: "A", onFor: ["x", "x"], offFor: ["y", "y"] },
  ];
  expect(normalizeFlags(flags)).toEqual([
    { name: "a", percentage: 1, description: "A", onFor: ["x"], offFor: ["y"] },
    { name: "b", percentage: 1 },
  ]);
  expect(() => normalizeFlags([{ name: "a", percentage: 1, onFor: ["x"], offFor: ["x"] }])).toThrow();
});
