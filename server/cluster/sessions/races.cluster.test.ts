import { randomUUID } from "node:crypto";
import { expect, test, vi } from "vitest";
import { apiOf } from "../../features/tenants/testing/test-tenants.ts";
import { CWD } from "../../transports/acp/testing/acp-gateway.ts";
import { RawClient } from "../../transports/acp/testing/raw-client.ts";
import { startTestCluster } from "../testing/test-cluster.ts";

test("a request whose session is deleted while it runs does not find it", async () => {
  const gateway = await (await startTestCluster()).start();
  const api = apiOf(gateway.url, "dev");
  const client = await gateway.connect();
  const { storage } = gateway.cluster;
  const [transact, query] = [storage.transact.bind(storage), storage.query.bind(storage)];
  let sessionId = "";
  const remove = async () => expect((await api("DELETE", `sessions/${sessionId}`)).status).toBe(204);
  vi.spyOn(storage, "transact").mockImplementation(async (database, statements) => {
    if (statements[0]?.sql.includes("archived = ?")) await remove();
    return transact(database, statements);
  });
  vi.spyOn(storage, "query").mockImplementation(async (database, sql, params) => {
    if (sql.includes("client_turn_id = ?")) await remove();
    return query(database, sql, params);
  });
  /** Returns a session that looks for repeated turns in its database. */
  const forked = async (): Promise<string> => {
    const original = await client.createSession();
    await client.join(original);
    await client.runTurn(original, "Before");
    return (await api("POST", `sessions/${original}/fork`, {})).body.id;
  };
  const notFound = { status: 404, body: { code: "SESSION_NOT_FOUND" } };
  const turn = { text: "Late", clientTurnId: randomUUID() };

  sessionId = await client.createSession();
  expect(await api("POST", `sessions/${sessionId}/archive`)).toMatchObject(notFound);
  sessionId = await forked();
  expect(await api("POST", `sessions/${sessionId}/turns`, turn)).toMatchObject(notFound);
  sessionId = await forked();
  expect(await client.refusal({ type: "run_turn", sessionId, ...turn })).toBe("SESSION_NOT_FOUND");

  // The fork finds no events, or no files.
  sessionId = await forked();
  const events = storage.events.bind(storage);
  vi.spyOn(storage, "events").mockImplementationOnce((request) => remove().then(() => events(request)));
  expect(await api("POST", `sessions/${sessionId}/fork`, {})).toMatchObject(notFound);
  sessionId = await forked();
  vi.spyOn(storage, "events").mockImplementationOnce((request) => events(request).finally(remove));
  expect(await api("POST", `sessions/${sessionId}/fork`, {})).toMatchObject(notFound);

  sessionId = await forked();
  const editor = await RawClient.initialized(gateway.url);
  vi.spyOn(storage, "events").mockImplementationOnce((request) => remove().then(() => events(request)));
  expect(await editor.refusal("session/load", { sessionId, cwd: CWD, mcpServers: [] })).toBe("SESSION_NOT_FOUND");
});

test("a request whose key a lost gateway holds is told to wait for the takeover, and runs after it", async () => {
  const cluster = await startTestCluster();
  const [lost, other] = await Promise.all([cluster.start(), cluster.start()]);
  const create = ({ url }: { url: string }) => apiOf(url, "dev")("POST", "sessions", { agentType: "echo" }, { "idempotency-key": "once" });
  const [begun, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<never>()];
  vi.spyOn(lost.cluster.claims, "claim").mockImplementation(({ key }) => {
    if (key.startsWith("session/")) begun.resolve();
    return ended.promise;
  });
  const first = create(lost).catch(() => undefined);
  await begun.promise;
  expect(await create(other)).toMatchObject({ status: 409, body: { code: "CONFLICT", retryAfterMs: 4000 } });
  await cluster.declareGone(lost);
  expect((await create(other)).status).toBe(201);
  ended.reject(new Error("The gateway is gone."));
  await first;
});
