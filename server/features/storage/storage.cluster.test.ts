import { expect, test } from "vitest";
import type { FreedStorage, Session, StorageUsage } from "../../../generated/gateway/types.ts";
import { ADA, ask, startTwoGateways } from "../../cluster/work/testing/two-gateways.ts";
import { DATA_BYTES, fillWorkspace } from "./testing/filled-workspace.ts";

test("a session is freed through another gateway unless one has version 0.2, and both report its new size", async () => {
  const { owner, worker } = await startTwoGateways();
  const { id: sessionId } = await ask<Session>(owner, "POST", "/sessions", { agentType: "echo" });
  await fillWorkspace(owner.workspaceOf(sessionId));
  const client = await owner.connect(ADA);
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  const read = () => Promise.all([owner, worker].map((gateway) => ask<StorageUsage>(gateway, "GET", "/storage")));
  await expect.poll(read).toMatchObject([{ measuring: false }, { measuring: false }]);
  const before = await read();
  const freeBeside = async (slots: number | null) => {
    await owner.cluster.database.query("UPDATE gateways SET slots = $2 WHERE id = $1", [worker.cluster.id, slots]);
    await owner.cluster.membership.refresh();
    return ask<FreedStorage>(worker, "POST", "/storage/free", { sessionId });
  };
  expect((await freeBeside(null)).workspaces).toEqual([{ state: "busy", count: 1 }]);
  const { freedBytes } = await freeBeside(2);
  expect(freedBytes / DATA_BYTES).toBeCloseTo(1, 0);
  expect(await read()).toMatchObject(before.map(({ bytes }) => ({ bytes: { workspaces: bytes.workspaces - freedBytes } })));
});
