import { expect, onTestFinished, test, vi } from "vitest";
import { answer, startWaitingTurn } from "../features/gateways/testing/waiting-turn.ts";
import { apiOf } from "../features/tenants/testing/test-tenants.ts";
import { SessionsService } from "../sessions/api/sessions-service.ts";
import { startTestCluster } from "./testing/test-cluster.ts";

const AT_ONCE = { config: { drainDelay: 0 } };

test("a drained gateway finishes its turn for a client at another gateway, which runs the queued turn", async () => {
  const cluster = await startTestCluster();
  const [old, other] = await Promise.all([cluster.start(AT_ONCE), cluster.start()]);
  const operator = apiOf(other.url, "dev");
  const owners = async () => {
    const { items } = (await operator("GET", "claims?kind=session")).body as { items: { id: string; owner: { id: string } }[] };
    return Object.fromEntries(items.map(({ id, owner }) => [id, owner.id]));
  };
  const client = await old.connect();
  const resting = await client.createSession();
  await client.join(resting);
  await client.runTurn(resting, "Before");
  const turn = await startWaitingTurn(client);
  const { sessionId } = turn;
  const queued = await client.request({ type: "run_turn", sessionId, text: "/plan", whenBusy: "queue" }, "ack");
  const { epoch } = await client.join(sessionId);

  expect(await operator("POST", `gateways/${old.cluster.id}/drain`)).toMatchObject({ status: 202, body: { runningTurns: 1 } });
  expect((await operator("GET", `gateways/${old.cluster.id}`)).body.state).toBe("draining");
  await client.next("server_shutdown");
  expect(await client.closed).toMatchObject({ code: 1001 });
  const statuses = await Promise.all(
    ["/ready", "/health", "/api/v1/sessions"].map(async (path) => (await old.request("GET", path)).status),
  );
  expect(statuses).toEqual([503, 200, 503]);
  await expect.poll(owners).toEqual({ [sessionId]: old.cluster.id });

  const moved = await other.connect();
  await moved.join(resting);
  expect((await moved.runTurn(resting, "After")).type).toBe("turn_complete");
  expect(await moved.join(sessionId, { afterSeq: turn.seq, epoch })).toMatchObject({ resume: "continued", epoch });
  await answer(moved, turn);
  expect((await moved.turnEnd(turn.turnId)).type).toBe("turn_complete");
  expect(await moved.closed).toMatchObject({ code: 1001 });
  await old.app.drain.done;
  expect(await owners()).toEqual({ [sessionId]: other.cluster.id, [resting]: other.cluster.id });
  await old.close();

  const last = await other.connect();
  await last.join(sessionId, { afterSeq: 0 });
  expect((await last.turnEnd(queued.turnId ?? "")).type).toBe("turn_complete");
  const [takeover] = (await operator("GET", "takeovers")).body.items;
  expect(takeover).toMatchObject({ gateway: { id: old.cluster.id }, cause: "left", receivers: [{ id: other.cluster.id, count: 1 }] });
});

test("a session moves only after the request that changes it has ended", async () => {
  const cluster = await startTestCluster();
  const [old, other] = await Promise.all([cluster.start(AT_ONCE), cluster.start()]);
  const client = await old.connect();
  const [changed, resting] = [await client.createSession(), await client.createSession()];
  const api = apiOf(other.url, "dev");
  // A lock on the row would also hold up the commits for which the other session waits.
  const [begun, permitted] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const { archiveSession } = SessionsService.prototype;
  const archiving = vi.spyOn(SessionsService.prototype, "archiveSession").mockImplementation(async function (
    this: SessionsService,
    ...args
  ) {
    begun.resolve();
    await permitted.promise;
    return archiveSession.apply(this, args);
  });
  onTestFinished(() => archiving.mockRestore());
  const archived = api("POST", `sessions/${changed}/archive`);
  await begun.promise;
  old.app.drain.begin();
  await expect.poll(() => old.cluster.claims.keys).not.toContain(`session/${resting}`);
  expect(old.cluster.claims.keys).toContain(`session/${changed}`);
  permitted.resolve();
  expect((await archived).status).toBe(200);
  await old.app.drain.done;
  expect((await api("POST", `sessions/${changed}/turns`, { text: "Hello" })).body.code).toBe("SESSION_ARCHIVED");
});

test("the last gateway keeps its clients until another one serves", async () => {
  const cluster = await startTestCluster();
  const last = await cluster.start(AT_ONCE);
  const client = await last.connect();
  const turn = await startWaitingTurn(client);
  last.app.drain.begin();
  await expect.poll(() => last.cluster.isDraining).toBe(true);
  expect(await client.refusal({ type: "run_turn", sessionId: await client.createSession(), text: "New" })).toBe("SHUTTING_DOWN");

  const next = await cluster.start();
  expect(await client.closed).toMatchObject({ code: 1001 });
  const moved = await next.connect();
  await moved.join(turn.sessionId, { afterSeq: turn.seq });
  await answer(moved, turn);
  expect((await moved.turnEnd(turn.turnId)).type).toBe("turn_complete");
  await last.app.drain.done;
});
