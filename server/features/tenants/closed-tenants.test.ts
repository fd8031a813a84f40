import { readFile, rm, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { startWithOperator, whenPurged } from "./testing/test-tenants.ts";

/** Returns a stopped gateway's data, in which `acme` was closed, with its `platform.db` from before. */
async function closedBy(action: "suspend" | "purge") {
  const first = await startWithOperator();
  const { dataDir } = first.gateway;
  const layout = new Layout(dataDir);
  for (const api of [first.ada, first.gil]) await api("GET", "me");
  await first.gateway.close();
  const older = await readFile(layout.platform);
  const { gateway, operator } = await startWithOperator({ dataDir });
  if (action === "purge") await operator("POST", "tenants/acme/archive");
  expect((await operator("POST", `tenants/acme/${action}`, action === "purge" ? { name: "acme" } : undefined)).status).toBeLessThan(300);
  if (action === "purge") await whenPurged(operator, "acme");
  await gateway.close();
  const replace = async (content: string | Buffer | null) => {
    for (const end of ["", "-wal", "-shm"]) await rm(layout.platform + end, { force: true });
    if (content !== null) await writeFile(layout.platform, content);
  };
  const start = async () => {
    const started = await startWithOperator({ dataDir });
    return { ...started, statuses: [(await started.ada("GET", "me")).status, (await started.gil("GET", "me")).status] };
  };
  return { layout, older, replace, start };
}

test.each([
  ["suspend", 503],
  ["purge", 410],
] as const)("%s: the tenant stays closed with a damaged, missing or older platform.db, and others work", async (action, status) => {
  const { older, replace, start } = await closedBy(action);
  for (const content of ["damaged", null, older]) {
    await replace(content);
    const { gateway, statuses } = await start();
    expect(statuses).toEqual([status, 200]);
    await gateway.close();
  }
});

test("an operator resumes a tenant whose state was restored, and an outdated copy does not close it", async () => {
  const { layout, replace, start } = await closedBy("suspend");
  const copy = await readFile(layout.closedTenants);
  await replace(null);
  const { gateway, operator } = await start();
  expect((await operator("POST", "tenants/acme/resume")).body).toMatchObject({ state: "active" });
  await gateway.close();
  await writeFile(layout.closedTenants, copy);
  expect((await start()).statuses).toEqual([200, 200]);
});

test("the gateway does not start if neither platform.db nor the copy can be read", async () => {
  const { layout, replace, start } = await closedBy("suspend");
  await replace("damaged");
  await rm(layout.closedTenants);
  await expect(start()).rejects.toThrow("platform.db cannot be read, so it is unknown which tenants are suspended");
});
