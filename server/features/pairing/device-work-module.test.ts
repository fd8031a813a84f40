import { expect, test, vi } from "vitest";
import { stub } from "../../core/request/testing/access-checks.ts";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { deviceWorkModule } from "./device-work-module.ts";
import { PairedDevices } from "./paired-devices.ts";

test("a landing whose request outlasts the revocation of its device is stopped", async () => {
  const storage = { layout: new Layout(await temporaryFolder()), transact: vi.fn() };
  const context = stub({ storage, platform: { transact: vi.fn() }, now: Date.now });
  const [devices, stop] = [new PairedDevices(context), vi.fn()];
  await devices.update(() => ({ devices: { hash: stub({ id: "phone" }) } }));
  const { note, jobs } = deviceWorkModule(
    context,
    stub({
      parts: { directory: { ofTenant: async () => [], find: async () => ({}) } },
      people: { members: { membership: async () => ({}) } },
      pairing: { devices },
      operations: () => ({ landings: { stop } }),
    }),
  );
  const runAddedJobs = async () => {
    for (const _added of storage.transact.mock.calls.splice(0)) await jobs[0]?.run({}, stub({}));
  };
  await devices.revoke("phone", stub({}));
  await runAddedJobs();

  await note(stub({ pairedDeviceId: "phone" }), "Landings.create", { sessionId: "session" }, { id: "late" });
  await runAddedJobs();
  expect(stop.mock.calls.map(([input]) => input)).toEqual([{ sessionId: "session", landingId: "late" }]);
  expect(devices.state.work).toEqual({});
});
