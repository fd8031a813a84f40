import { expect, test } from "vitest";
import type { AuditPage, JournalPage } from "../../../generated/gateway/types.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";

const ADA = "acme~ada";

test("settings, projects and devices are in the journal, without their values", async () => {
  const gateway = await useGateway({ withTokens: true });
  const send = async (method: string, path: string, body?: unknown) => {
    const response = await gateway.request(method, `/api/v1${path}`, { token: ADA, body });
    return { status: response.status, body: response.status === 204 ? {} : ((await response.json()) as Record<string, unknown>) };
  };
  for (const days of [29, 3651, "400", 30.5]) {
    expect(await send("PATCH", "/settings", { settings: { "journal.retentionDays": days } })).toMatchObject({ status: 400 });
  }
  for (const days of [30, 3650]) {
    expect(await send("PATCH", "/settings", { settings: { "journal.retentionDays": days } })).toMatchObject({ status: 200 });
  }
  const { body: project } = await send("POST", "/projects", { name: "TOP SECRET" });
  await send("PATCH", `/projects/${project["id"]}`, { name: "ANOTHER SECRET" });
  await send("DELETE", `/projects/${project["id"]}`);
  await send("PUT", "/me/devices/phone", { name: "SECRET PHONE" });
  const read = async () => {
    const { items } = (await send("GET", "/journal?order=oldest&actor=user:ada&limit=200")).body as unknown as JournalPage;
    expect(JSON.stringify(items)).not.toContain("SECRET");
    return items.filter(({ subject }) => subject !== "members/ada").map(({ type, subject }) => `${type} ${subject}`);
  };
  await expect
    .poll(read)
    .toEqual([
      "setting.changed settings/journal.retentionDays",
      "setting.changed settings/journal.retentionDays",
      `project.changed projects/${project["id"]}`,
      `project.changed projects/${project["id"]}`,
      `project.deleted projects/${project["id"]}`,
      "device.changed members/ada/devices/phone",
    ]);
});

test("entries say who changed the configuration from where, and the values before and after without texts", async () => {
  const gateway = await useGateway({ withTokens: true });
  const send = async (method: string, path: string, body?: unknown) => {
    const headers = { "x-request-id": "mine" };
    return (await gateway.request(method, `/api/v1${path}`, { token: ADA, body, headers })).status;
  };
  const patch = (value: unknown) => send("PATCH", "/settings", { settings: { limit: value } });
  for (const value of [5, "TOP SECRET", { password: "SECRET" }, null, true]) expect(await patch(value)).toBe(200);
  expect(await send("PUT", "/me/devices/phone", { name: "SECRET PHONE", pushToken: "SECRET" })).toBe(201);
  const read = async () => {
    const page = (await (await gateway.request("GET", "/api/v1/audit?order=oldest&search=limit", { token: ADA })).json()) as AuditPage;
    expect(JSON.stringify(page)).not.toContain("SECRET");
    return page.items;
  };
  await expect.poll(async () => (await read()).length).toBe(5);
  const items = await read();
  expect(items.map(({ type, before, after }) => [type, before, after])).toEqual([
    ["setting.changed", null, { value: 5 }],
    ["setting.changed", { value: 5 }, { valueLength: 10 }],
    ["setting.changed", { valueLength: 10 }, { valueLength: 21 }],
    ["setting.deleted", { valueLength: 21 }, null],
    ["setting.changed", null, { value: true }],
  ]);
  for (const item of items) expect(item).toMatchObject({ actor: "user:ada", address: "127.0.0.1", correlationid: "mine" });
});
