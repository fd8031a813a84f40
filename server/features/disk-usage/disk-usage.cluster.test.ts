import { expect, test } from "vitest";
import type { FreedStorage, Session, StorageUsage } from "../../../generated/gateway/types.ts";
import { ADA, ask, startTwoGateways } from "../../cluster/work/testing/two-gateways.ts";
import { DATA_BYTES, fillWorkspace } from "./testing/filled-workspace.ts";

test("a session is freed through another gateway, and both report its new size", async () => {
  const { owner, worker } = await startTwoGateways();
  const { id: sessionId } = await ask<Session>(owner, "POST", "/sessions", { agentType: "echo" });
  await fillWorkspace(owner.workspaceOf(sessionId));
  const client = await owner.connect(ADA);
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  const read = () => Promise.all([owner, worker].map((gateway) => ask<StorageUsage>(gateway, "GET", "/storage")));
  await expect.poll(read).toMatchObject([{ measuring: false }, { measuring: false }]);
  const before = await read();
  const { freedBytes } = await ask<FreedStorage>(worker, "POST", "/storage/free", { sessionId });
  expect(freedBytes / DATA_BYTES).toBeCloseTo(1, 0);
  expect(await read()).toMatchObject(before.map(({ bytes }) => ({ bytes: { workspaces: bytes.workspaces - freedBytes } })));
});
