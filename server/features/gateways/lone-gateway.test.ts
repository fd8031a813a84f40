import { expect, test } from "vitest";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { startWithOperator } from "../tenants/testing/test-tenants.ts";
import { answer, startWaitingTurn } from "./testing/waiting-turn.ts";

const ADA = "acme~ada";

test("a gateway that is alone lists itself and its sessions, page by page", async () => {
  const { gateway, operator } = await startWithOperator();
  const client = await gateway.connect(ADA);
  const ids = [await client.createSession(), await client.createSession(), await client.createSession()].sort();
  const [listed] = (await operator("GET", "gateways")).body.items;
  expect(listed).toMatchObject({ address: null, state: "serving", runningTurns: 0, owns: [{ kind: "session", count: 3 }] });
  expect((await operator("GET", `gateways/${listed.id.toUpperCase()}`)).body.id).toBe(listed.id);

  const first = (await operator("GET", `claims?limit=2&gatewayId=${listed.id}`)).body;
  const second = (await operator("GET", `claims?limit=2&cursor=${first.nextCursor}`)).body;
  const owner = { id: listed.id, name: listed.name };
  expect([...first.items, ...second.items]).toEqual(ids.map((id) => ({ kind: "session", id, tenantId: "acme", owner })));
  expect(second.nextCursor).toBeNull();
  for (const path of ["claims?kind=rooms", `claims?gatewayId=${crypto.randomUUID()}`, "takeovers", `takeovers/${listed.id}/moves`]) {
    expect((await operator("GET", path)).body, path).toEqual({ items: [], nextCursor: null });
  }
  expect((await operator("GET", `takeovers?cursor=${first.nextCursor}`)).body.code).toBe("INVALID_MESSAGE");
  expect((await operator("POST", `gateways/${crypto.randomUUID()}/drain`)).body.code).toBe("NOT_FOUND");
  expect((await gateway.request("GET", "/ready")).status).toBe(200);
});

test("a drain lets the running turn end, rejects new turns, and leaves queued ones to the next gateway", async () => {
  const { gateway, operator } = await startWithOperator();
  const client = await gateway.connect(ADA);
  const turn = await startWaitingTurn(client);
  const { sessionId } = turn;
  const [{ id }] = (await operator("GET", "gateways")).body.items;
  expect(await operator("POST", `gateways/${id}/drain`)).toMatchObject({ status: 202, body: { state: "draining", runningTurns: 1 } });
  const isDrained = async () => (await operator("GET", `gateways/${id}`)).body.isDrained;
  expect([(await gateway.request("GET", "/ready")).status, (await gateway.request("GET", "/health")).status]).toEqual([503, 200]);
  expect(await client.refusal({ type: "run_turn", sessionId: await client.createSession(), text: "New" })).toBe("SHUTTING_DOWN");
  const queued = await client.request({ type: "run_turn", sessionId, text: "Next", whenBusy: "queue" }, "ack");

  expect(await isDrained()).toBe(false);
  const closed = gateway.app.drain.done.then(() => gateway.close());
  await answer(client, turn);
  expect((await client.turnEnd(turn.turnId)).type).toBe("turn_complete");
  await expect.poll(isDrained).toBe(true);
  await closed;
  expect(client.eventsOf(sessionId).filter(({ type }) => type === "turn_started")).toHaveLength(1);

  const next = await (await startTestGateway({ dataDir: gateway.dataDir, withTokens: true })).connect(ADA);
  await next.join(sessionId, { afterSeq: 0 });
  await next.next("turn_started", ({ turnId }) => turnId === queued.turnId);
});

test("a turn that still runs after DRAIN_TIME ends as in a shutdown", async () => {
  const gateway = await startTestGateway({ config: { drainTime: 1 } });
  const client = await gateway.connect();
  const { turnId } = await startWaitingTurn(client);
  gateway.app.drain.begin();
  await gateway.app.drain.done;
  await gateway.close();
  expect(await client.turnEnd(turnId)).toMatchObject({ type: "turn_error", code: "SHUTTING_DOWN" });
});
