import { mkdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { Layout } from "../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../test/fixtures/temporary-folder.ts";
import { readDataOrigin, recordDataOrigin } from "./data-origin.ts";

test("a fresh folder stays fresh when it gets tenants, also if two gateways start at once", async () => {
  const layout = new Layout(await temporaryFolder());
  const fresh = { hasEarlierData: false, hasRateLimits: true };
  expect(await Promise.all([recordDataOrigin(layout), recordDataOrigin(layout)])).toEqual([fresh, fresh]);
  await mkdir(layout.tenant("acme"), { recursive: true });
  expect([await readDataOrigin(layout), await recordDataOrigin(layout)]).toEqual([fresh, fresh]);
});

test("a folder with tenants and no record is an earlier installation", async () => {
  const layout = new Layout(await temporaryFolder());
  await mkdir(layout.tenant("acme"), { recursive: true });
  for (const read of [readDataOrigin, recordDataOrigin, recordDataOrigin]) {
    expect(await read(layout)).toEqual({ hasEarlierData: true, hasRateLimits: false });
  }
});
