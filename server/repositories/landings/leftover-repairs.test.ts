import { expect, test } from "vitest";
import { sh } from "../deliveries/testing/test-review.ts";
import { createGates } from "./testing/gates.ts";
import { startLanding } from "./testing/test-landings.ts";

const SLOW = { timeout: 120_000 };

/** Returns a session whose landing repairs a conflict with a new line, and is paused in that repair. */
async function repairing() {
  const [gates, api] = await Promise.all([createGates(), startLanding()]);
  const id = await api.work("echo Two >> notes.txt", `${gates.at("repair")}; echo Unread > notes.txt`);
  await sh(api.folder, "echo One >> notes.txt; git commit -qam Notes");
  gates.close("repair");
  await api.land(id);
  await gates.reached("repair");
  const save = async () => {
    const request = { method: "PUT", headers: { "content-type": "application/octet-stream" }, body: "Mine" };
    expect((await fetch(`${api.gateway.url}/api/v1/sessions/${id}/files/raw?path=mine`, request)).ok).toBe(true);
  };
  const finish = async () => {
    gates.open("repair");
    expect(await api.until(id)).toMatchObject({ state: "held", reason: "unread" });
  };
  return { ...api, id, save, finish };
}

test("a file that a person saves during a repair is not undone with it, and the next landing asks about the repair", SLOW, async () => {
  const { id, save, finish, ...api } = await repairing();
  await save();
  await finish();
  expect(await api.reject(id, "No.")).toMatchObject({ code: "INVALID_STATE", detail: expect.stringContaining("Somebody has edited") });
  expect(await api.stop(id)).toMatchObject({ state: "stopped", message: expect.stringContaining("The repair stays") });
  expect(await sh(api.gateway.workspaceOf(id), "cat mine")).toBe("Mine");
  const next = await api.call("POST", `/sessions/${id}/landings`, { commitMessage: "Work" });
  expect(next).toMatchObject({ code: "CONFLICT", details: [{ path: "/body/confirmUnread" }] });
});

test("a file that a person saves during the hold is neither passed to a reviewer nor undone", SLOW, async () => {
  const { id, save, finish, ...api } = await repairing();
  await finish();
  await save();
  expect(await api.askReviewer(id)).toMatchObject({ code: "CONFLICT", detail: expect.stringContaining("The files have changed") });
  expect(await api.reject(id, "No.")).toMatchObject({ code: "INVALID_STATE", detail: expect.stringContaining("Somebody has edited") });
  expect(await api.latest(id)).toMatchObject({ state: "held", reason: "unread" });
});
