import { expect, test, vi } from "vitest";
import { apiOf } from "../../tenants/testing/test-tenants.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("archiving a session that is deleted meanwhile does not find it", async () => {
  const gateway = await (await startTestCluster()).start();
  const api = apiOf(gateway.url, "dev");
  const sessionId = await (await gateway.connect()).createSession();
  const { storage } = gateway.cluster;
  const transact = storage.transact.bind(storage);
  vi.spyOn(storage, "transact").mockImplementation(async (database, statements) => {
    if (statements[0]?.sql.includes("archived = ?")) expect((await api("DELETE", `sessions/${sessionId}`)).status).toBe(204);
    return transact(database, statements);
  });
  expect(await api("POST", `sessions/${sessionId}/archive`)).toMatchObject({ status: 404, body: { code: "SESSION_NOT_FOUND" } });
});
