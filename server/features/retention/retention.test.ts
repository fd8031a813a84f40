import { randomUUID } from "node:crypto";
import { existsSync } from "node:fs";
import { expect, test, vi } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { DailySweep } from "../../app/app.ts";
import { DAY_MS } from "../../core/util/durations.ts";
import { AgentDriver } from "../../sessions/agent/agent-driver.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { startTestGateway, type TestGatewayOptions } from "../../test/fixtures/test-gateway.ts";
import { archiveOf, sessionOf } from "../import-export/testing/archives.ts";
import { TransferClient } from "../import-export/testing/transfer-client.ts";

const AUTOMATION = { name: "Run", agentType: "echo", prompt: "Go" };
const PREVIEW = "POST retention/preview";

/** Starts a gateway whose clock is some days ahead. */
async function start(options: TestGatewayOptions = {}, firstDay = 0) {
  let day = firstDay;
  const runs = vi.spyOn(DailySweep.prototype, "run");
  const gateway = await startTestGateway({ withTokens: true, now: () => Date.now() + day * DAY_MS, ...options });
  await gateway.app.opened;
  const daily = runs.mock.contexts.at(-1) as DailySweep;
  const tenant = await AccessTenant.on(gateway);
  const names = async () => {
    const { items } = await tenant.ok("eve", "GET sessions?includeArchived=true");
    return items.map(({ name, archived }: Session) => (archived ? `(${name})` : name)).sort();
  };
  /** Returns the names of the remaining sessions, those of archived ones in parentheses. */
  const sweepOn = async (next: number) => {
    day = next;
    await daily.run();
    return names();
  };
  return { gateway, tenant, names, sweepOn };
}

test("the policy of a tenant does what its preview shows, counts from the last use, and spares an open session", async () => {
  const { gateway, tenant, sweepOn } = await start();
  const create = async (name: string, visibility = "tenant") =>
    (await tenant.ok("eve", "POST sessions", { agentType: "echo", name, visibility })).id;
  const [old, open, revived] = [await create("old"), await create("open"), await create("revived"), await create("secret", "private")];
  expect(await sweepOn(10)).toEqual(["old", "open", "revived", "secret"]);
  const preview = await tenant.ok("ada", PREVIEW, { policy: { archiveAfterDays: 10, deleteAfterDays: 20 } });
  expect(preview).toMatchObject({
    archiveCount: 4,
    deleteCount: 0,
    sessions: [old, open, revived].map((id) => ({ id, action: "archive" })),
  });

  await tenant.ok("ada", "PATCH settings", { settings: { "retention.archiveAfterDays": 10, "retention.deleteAfterDays": 20 } });
  const client = await gateway.connect("acme~eve");
  await client.request({ type: "join_session", sessionId: open }, "state_snapshot");
  // A turn arrives while archiving waits for the agent's host.
  const lateTurn = vi.fn(async () => (await tenant.call("eve", `POST sessions/${old}/turns`, { text: "Late" })).body.code);
  vi.spyOn(AgentDriver.prototype, "flush").mockImplementationOnce(lateTurn);
  expect(await sweepOn(12)).toEqual(["(old)", "(revived)", "(secret)", "open"]);
  expect(lateTurn).toHaveResolvedWith("INVALID_STATE");
  await tenant.ok("eve", `POST sessions/${revived}/unarchive`);
  expect(await sweepOn(20)).toEqual(["open", "revived"]);
  expect(await client.next("session_deleted")).toMatchObject({ sessionId: old });
  const { items } = await tenant.ok("ada", "GET audit");
  for (const type of ["session.archived", "session.deleted"])
    expect(items).toContainEqual(
      expect.objectContaining({ type, subject: `sessions/${old}`, actor: "system", correlationid: "retention" }),
    );
});

test("the periods of an imported session count from its import, and it keeps its dates", async () => {
  const { gateway, tenant, sweepOn } = await start();
  await tenant.ok("ada", "PATCH settings", { settings: { "retention.archiveAfterDays": 10, "retention.deleteAfterDays": 500 } });
  const ada = new TransferClient(gateway);
  await ada.import(await archiveOf(sessionOf(randomUUID(), "archive")));
  const messages = [{ uuid: randomUUID(), sender: "human", text: "Hello", created_at: "2020-01-01T00:00:00Z" }];
  const chat = { uuid: randomUUID(), name: "chat", created_at: "2020-01-01T00:00:00Z", chat_messages: messages };
  await ada.import(JSON.stringify([chat]), { agentType: "echo", visibility: "tenant" });
  expect((await ada.sessions()).map(({ updatedAt }) => updatedAt < "2025-07")).toEqual([true, true]);
  expect(await tenant.ok("ada", PREVIEW, {})).toMatchObject({ archiveCount: 0, deleteCount: 0 });
  expect(await sweepOn(9)).toEqual(["archive", "chat"]);
  expect(await sweepOn(11)).toEqual(["(archive)", "(chat)"]);
  // The journal has lost the import by then.
  expect(await sweepOn(499)).toEqual(["(archive)", "(chat)"]);
  expect(await sweepOn(501)).toEqual([]);
});

test("the policy of an automation needs its creator's permission, and spares what people and automations still use", async () => {
  const before = await start();
  const run = async (name: string, fields: object = { retention: { archiveAfterDays: 1, deleteAfterDays: 5 } }, status = "succeeded") => {
    const { id: automationId } = await before.tenant.ok("bob", "POST automations", { ...AUTOMATION, name, ...fields });
    const { id } = await before.tenant.ok("bob", `POST automations/${automationId}/run`);
    const read = () => before.tenant.ok("bob", `GET automation-runs/${id}`);
    await expect.poll(read).toMatchObject({ status });
    return { automationId, sessionId: (await read()).sessionId };
  };
  const [plain, continued, orphan] = [
    await run("plain"),
    await run("continued"),
    await run("orphan"),
    await run("own", { session: "own" }),
  ];
  const steps = [
    { type: "agent", name: "plan", prompt: "Go" },
    { type: "approval", name: "decide", question: "Continue?" },
  ];
  await run("waits", { prompt: undefined, steps, retention: { deleteAfterDays: 1 } }, "waiting");
  await before.tenant.ok("bob", `DELETE automations/${orphan.automationId}`);
  await before.tenant.ok("bob", `POST sessions/${plain.sessionId}/fork`, { name: "fork" });
  const client = await before.gateway.connect("acme~bob");
  await client.request({ type: "join_session", sessionId: continued.sessionId }, "state_snapshot");
  client.send({ type: "run_turn", sessionId: continued.sessionId, text: "More" });
  await expect
    .poll(async () => JSON.stringify(await before.tenant.ok("bob", `GET sessions/${continued.sessionId}/messages`)))
    .toMatch(/More.*More/);
  await before.gateway.close();

  // No request has opened the tenant before this sweep.
  const { gateway, tenant, names, sweepOn } = await start({ dataDir: before.gateway.dataDir }, 2);
  const spared = ["continued", "fork", "orphan", "own", expect.stringMatching(/^waits/)];
  expect(await names()).toEqual(["(plain)", ...spared]);
  await tenant.limitBob("session:delete", "session:delete_own");
  expect(await sweepOn(5)).toEqual(["(plain)", ...spared]);
  expect(await tenant.ok("eve", `POST automations/${plain.automationId}/retention/preview`, {})).toMatchObject({ deleteCount: 1 });
  expect(await tenant.ok("eve", `POST automations/${continued.automationId}/retention/preview`, {})).toMatchObject({ deleteCount: 0 });
  await tenant.limitBob("session:delete");
  expect(await sweepOn(6.5)).toEqual(spared);
  await expect.poll(() => existsSync(gateway.workspaceOf(plain.sessionId))).toBe(false);
  expect(await tenant.ok("ada", PREVIEW, { policy: { deleteAfterDays: 1 } })).toMatchObject({ deleteCount: 3, keptCount: 2 });
});

test("a policy needs the permissions for its effects and valid fields, and outlasts changes that omit it", async () => {
  const tenant = await AccessTenant.open();
  const setting = (name: string, days: unknown) => ["PATCH settings", { settings: { [`retention.${name}AfterDays`]: days } }] as const;
  await tenant.expectNeeds(["session:archive", "session:manage"], setting("archive", 1), "settings");
  await tenant.expectNeeds(["session:delete"], setting("delete", 3650), "settings");
  await tenant.expectNeeds(["config:manage"], [PREVIEW, {}], "settings");
  const retention = { archiveAfterDays: 3 };
  const { id } = await tenant.expectNeeds(["session:archive"], ["POST automations", { ...AUTOMATION, retention }], "automations");
  const preview = await tenant.expectNeeds(["automation:read"], [`POST automations/${id}/retention/preview`, {}], "settings");
  expect(preview).toMatchObject({ policy: retention, tenantPolicy: { archiveAfterDays: 1, deleteAfterDays: 3650 } });

  const patch = `PATCH automations/${id}`;
  const invalid = [
    ...[0, 3651, "7"].map((days) => setting("delete", days)),
    [patch, { retention: { deleteAfter: 1 } }],
    [patch, { session: "own" }],
    [PREVIEW, { policy: { deleteAfter: 1 } }],
  ] as const;
  for (const [line, body] of invalid) expect((await tenant.call("bob", line, body)).body).toMatchObject({ code: "INVALID_MESSAGE" });
  await tenant.limitBob("session:delete", "session:delete_own");
  await tenant.expectDenied("bob", [patch, { retention: { deleteAfterDays: 1 } }], "session:delete", "automations");
  expect(await tenant.ok("bob", patch, { name: "Other", policy: {} })).toMatchObject({ retention });
  expect(await tenant.ok("bob", patch, { retention: null })).not.toHaveProperty("retention");
});

test("a preview names all of 27 sessions", async () => {
  const { tenant, sweepOn } = await start();
  for (let count = 0; count < 27; count++) await tenant.ok("eve", "POST sessions", { agentType: "echo" });
  await sweepOn(10);
  expect((await tenant.ok("ada", PREVIEW, { policy: { deleteAfterDays: 5 } })).sessions).toHaveLength(27);
});
