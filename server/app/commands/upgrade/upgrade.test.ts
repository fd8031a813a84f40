import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { entriesOf, linkedVersion } from "../../versions/installation.ts";
import { type TrialState, writeTrial } from "../../versions/trial-state.ts";
import { findGateway, type Gateway } from "./gateway.ts";
import { findSource } from "./install.ts";
import { upgrade } from "./upgrade.ts";

function writePackage(root: string, text: string): string {
  for (const file of [...Object.values(entriesOf(root)), join(root, "dist/server/app/commands/upgrade/main.js")]) {
    mkdirSync(dirname(file), { recursive: true });
    rmSync(file, { force: true });
    writeFileSync(file, text);
  }
  return root;
}

async function setUp() {
  const dataDir = realpathSync(await temporaryFolder());
  const installation = writePackage(join(dataDir, "installed"), "original");
  const reach = (state: TrialState) => (root: string) => writeTrial(dataDir, root, state).then(() => null);
  return {
    installation,
    reach,
    to: (digit: string, gateway: Partial<Gateway> = {}) =>
      upgrade({
        installation,
        source: { hash: digit.repeat(12), install: async (folder) => writePackage(join(folder, "node_modules/diminuendo"), digit) },
        gateway: { dataDir, check: async () => undefined, restart: reach("started"), ...gateway },
        report: () => undefined,
      }),
    linked: () => [...new Set(Object.values(entriesOf(installation)).map((entry) => readFileSync(entry, "utf8")))].join(),
    kept: () => readdirSync(join(installation, "versions")).flatMap((name) => /-(.)/.exec(name)?.[1] ?? []),
  };
}

test("the old paths start the new version, and an old one is removed when no process runs it", async () => {
  const { installation, to, linked, kept } = await setUp();
  expect(await to("1")).toBe(true);
  const host = spawn("sh", ["-c", "echo; read line", `${linkedVersion(installation, "current")}/host.js`]);
  onTestFinished(() => void host.kill());
  await once(host.stdout, "data");
  await to("2");
  expect([linked(), kept()]).toEqual(["2", ["1", "2"]]);
  host.kill();
  await once(host, "exit");
  expect(await to("2")).toBe(false);
  await to("3");
  expect([linked(), kept()]).toEqual(["3", ["3"]]);
});

test.for(["original", "1"])("version %s stays if the new one fails its check, the configuration or its start", async (before) => {
  const { to, reach, linked, kept } = await setUp();
  if (before !== "original") await to(before);
  const failures: Record<string, Partial<Gateway>> = {
    "does not start": { check: () => Promise.reject(new Error("does not start")) },
    "PORT: invalid": { restart: async () => "PORT: invalid" },
    "check that it runs from": { restart: async () => null },
    "has not started": { restart: reach("failed") },
  };
  for (const [message, gateway] of Object.entries(failures)) {
    await expect(to("2", gateway)).rejects.toThrow(message);
    expect(linked()).toBe(before);
    expect(kept()).not.toContain("2");
  }
});

test("a repeated command completes an interrupted one, and never links back while the data may be migrated", async () => {
  const { installation, to, reach, linked, kept } = await setUp();
  await to("1");
  await expect(to("2", { restart: () => Promise.reject(new Error("interrupted")) })).rejects.toThrow("interrupted");
  await expect(to("2", { restart: reach("trying") })).rejects.toThrow("still starting");
  expect([linked(), kept()]).toEqual(["2", ["1", "2"]]);
  await reach("started")(linkedVersion(installation, "current") ?? "");
  const restart = vi.fn();
  expect(await to("2", { restart })).toBe(true);
  expect([restart.mock.calls, linkedVersion(installation, "fallback")]).toEqual([[], null]);
});

test("after an installation in place, that version is the one to fall back to", async () => {
  const { installation, to, reach, linked } = await setUp();
  await to("1");
  writePackage(installation, "in place");
  await expect(to("2", { restart: reach("failed") })).rejects.toThrow("has not started");
  expect(linked()).toBe("in place");
});

test("a second upgrade, a missing gateway, and an unknown archive or revision are rejected", async () => {
  const { installation, to } = await setUp();
  await to("1", { check: () => expect(to("2")).rejects.toThrow("Another upgrade") });
  await expect(findGateway(installation)).rejects.toThrow("No gateway runs");
  await expect(findSource(installation, undefined)).rejects.toThrow("Name the archive");
  const checkout = await temporaryFolder();
  mkdirSync(join(checkout, "server"));
  writeFileSync(join(checkout, "server/main.ts"), "");
  execFileSync("git", ["init", "-q", checkout]);
  await expect(findSource(checkout, "--all")).rejects.toThrow("The checkout has no --all.");
  expect(existsSync(join(checkout, "versions"))).toBe(false);
});
