import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import type { ModuleContext } from "../../server/core/modules/module.ts";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { PairedDevices } from "../../server/features/pairing/paired-devices.ts";
import { RELEASED } from "./releases.ts";

test("a device that is stored in format 1 stays paired, and its tunnel keeps its port", async () => {
  const folder = fileURLToPath(new URL("paired-devices-1", RELEASED));
  const devices = new PairedDevices({ storage: { layout: new Layout(folder) } } as ModuleContext);
  await devices.load();
  const cookie = readFileSync(`${folder}/cookie.txt`, "utf8");
  expect(devices.withSecret(cookie)).toMatchObject({ name: "Safari on iPhone", origin: "https://desk.example" });
  expect(devices.state).toMatchObject({ port: 41234, tailscaleTarget: 41234 });
});
