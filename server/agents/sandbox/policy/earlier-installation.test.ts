import { mkdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { isEarlierInstallation, recordInstallation } from "./earlier-installation.ts";

test("a fresh folder stays fresh when it gets tenants, also if two gateways start at once", async () => {
  const layout = new Layout(await temporaryFolder());
  expect(await Promise.all([recordInstallation(layout), recordInstallation(layout)])).toEqual([false, false]);
  await mkdir(layout.tenant("acme"), { recursive: true });
  expect([await isEarlierInstallation(layout), await recordInstallation(layout)]).toEqual([false, false]);
});

test("a folder with tenants and no record is an earlier installation", async () => {
  const layout = new Layout(await temporaryFolder());
  await mkdir(layout.tenant("acme"), { recursive: true });
  expect([await isEarlierInstallation(layout), await recordInstallation(layout), await recordInstallation(layout)]).toEqual([
    true,
    true,
    true,
  ]);
});
