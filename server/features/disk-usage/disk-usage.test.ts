import { existsSync } from "node:fs";
import { mkdir, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test, vi } from "vitest";
import type { StorageUsage } from "../../../generated/gateway/types.ts";
import { AgentDriver } from "../../sessions/agent/agent-driver.ts";
import { AccessTenant } from "../../test/fixtures/access-tenant.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { DATA_BYTES, fillWorkspace } from "./testing/filled-workspace.ts";

async function open() {
  const gateway = await useGateway({ withTokens: true });
  const tenant = await AccessTenant.on(gateway);
  return {
    gateway,
    tenant,
    hasData: (id: string) => existsSync(join(gateway.workspaceOf(id), "data")),
    async create(user: string): Promise<string> {
      const { id } = await tenant.ok(user, "POST sessions", { agentType: "echo", name: user, visibility: "private" });
      await fillWorkspace(gateway.workspaceOf(id));
      return id;
    },
    async usage(user: string): Promise<StorageUsage> {
      await expect.poll(() => tenant.ok(user, "GET storage")).toMatchObject({ measuring: false });
      return tenant.ok(user, "GET storage");
    },
  };
}

test("members see and free their own sessions, and administrators all, without the names of private ones", async () => {
  const { gateway, tenant, create, usage, hasData } = await open();
  const [ofEve, ofBob] = [await create("eve"), await create("bob")];
  const { id: linked } = await tenant.ok("ada", "POST sessions", { agentType: "echo" });
  await mkdir(dirname(gateway.workspaceOf(linked)), { recursive: true });
  await symlink(dirname(gateway.workspaceOf(ofEve)), gateway.workspaceOf(linked));
  const [own, all] = [await usage("eve"), await usage("ada")];
  expect(own).toMatchObject({ scope: "own", sessions: [{ id: ofEve, name: "eve", state: "full", totalBytes: own.totalBytes }] });
  expect(all).toMatchObject({ scope: "tenant", sessions: [{ name: null }, { name: null }, { id: linked, state: "noGit" }] });
  expect(all.bytes.workspaces / own.bytes.workspaces).toBeCloseTo(2, 1);
  expect(own.bytes.history).toBeLessThan(DATA_BYTES);

  expect((await tenant.call("eve", "POST storage/free", { sessionId: ofBob })).body).toMatchObject({ code: "SESSION_NOT_FOUND" });
  const { freedBytes, workspaces } = await tenant.ok("eve", "POST storage/free", {});
  expect([Math.round(freedBytes / DATA_BYTES), workspaces]).toEqual([1, [{ state: "noSetup", count: 1 }]]);
  expect((await usage("eve")).bytes.workspaces).toBe(own.bytes.workspaces - freedBytes);
  expect([ofEve, ofBob].map(hasData)).toEqual([false, true]);
  expect((await tenant.ok("ada", "GET audit?type=storage.freed")).items).toMatchObject([{ actor: "user:eve" }]);

  await tenant.ok("ada", "POST storage/free", { sessionId: ofBob });
  const again = await tenant.ok("ada", "POST storage/free", {});
  expect([again.freedBytes, hasData(ofBob)]).toEqual([0, false]);
  expect(again.workspaces).toContainEqual({ state: "noSetup", count: 2 });
});

test("an idle agent is stopped unless it has background work, and an open session is freed only by name", async () => {
  const { gateway, tenant, create, hasData } = await open();
  const [sessionId, client] = [await create("eve"), await gateway.connect("acme~eve")];
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  const free = async (body: object) => {
    const { workspaces } = await tenant.ok("eve", "POST storage/free", body);
    return [workspaces[0].state, (await tenant.ok("eve", `GET sessions/${sessionId}`)).status, hasData(sessionId)];
  };
  expect(await free({})).toEqual(["busy", "ready", true]);
  vi.spyOn(AgentDriver.prototype, "hasBackgroundWork").mockResolvedValueOnce(true);
  expect(await free({ sessionId })).toEqual(["busy", "ready", true]);
  expect(await free({ sessionId })).toEqual(["noSetup", "inactive", false]);
  await client.runTurn(sessionId, "Again");
  expect(hasData(sessionId)).toBe(true);
});
