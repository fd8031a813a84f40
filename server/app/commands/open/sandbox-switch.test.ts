import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith } from "../../../agents/home/testing/folder-with.ts";
import { describeSandbox, readSwitch, rememberSwitch, sandboxSettingsOf, wouldIsolate } from "./sandbox-switch.ts";

test("a new installation has no sandbox until the switch is turned, and an existing one keeps its sandbox", async () => {
  const [fresh, existing] = await Promise.all([folderWith({ "agents.json": "{}" }), folderWith({ "tenants/dev/registry.db": "" })]);
  expect([await readSwitch(fresh), await readSwitch(existing)]).toEqual(["off", "auto"]);
  await mkdir(join(fresh, "tenants/dev"), { recursive: true });
  expect(await readSwitch(fresh)).toBe("off");
  await Promise.all([rememberSwitch(fresh, "auto"), rememberSwitch(existing, "off")]);
  expect([await readSwitch(fresh), await readSwitch(existing)]).toEqual(["auto", "off"]);
  await writeFile(join(fresh, "sandbox-switch"), "\ufeffoff\r\n", "utf16le");
  await writeFile(join(existing, "sandbox-switch"), Buffer.alloc(4));
  expect([await readSwitch(fresh), await readSwitch(existing)]).toEqual(["off", "auto"]);
});

test("SANDBOX takes precedence over the switch, and settings of a sandbox that is off are rejected", () => {
  expect([sandboxSettingsOf({ SANDBOX: "off" }, "auto").mode, sandboxSettingsOf({ SANDBOX: "" }, "auto").mode]).toEqual(["off", "auto"]);
  expect(() => sandboxSettingsOf({ SANDBOX_HOSTS: "none" }, "off")).toThrow("diminuendo --sandbox");
  expect(describeSandbox([{ state: "active", exceptions: [] }], "required")).toMatch(/in a sandbox\. SANDBOX=required takes precedence/);
});

test("the switch cannot be turned on where no sandbox is possible", async () => {
  const settings = sandboxSettingsOf({}, "auto");
  await expect(wouldIsolate(settings, { PATH: "" }, true)).rejects.toThrow("The sandbox cannot be turned on. Bubblewrap");
  expect(await wouldIsolate(settings, { PATH: "" }, false)).toBe(false);
});
