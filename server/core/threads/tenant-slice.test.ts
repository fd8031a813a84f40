import { expect, test } from "vitest";
import { inTenantSlice } from "./tenant-slice.ts";

test("a tenant that has used its time waits for the event loop, and another does not", async () => {
  await inTenantSlice("busy", () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 7));
  const order: string[] = [];
  await Promise.all(["busy", "other"].map((tenantId) => inTenantSlice(tenantId, () => order.push(tenantId))));
  expect(order).toEqual(["other", "busy"]);
});
