import { expect, test } from "vitest";
import { ScriptedGateway, SESSION_ID, sessionOf } from "../../../testing/scripted-gateway.ts";
import type { SessionActivity, SessionStatus } from "../generated/types.ts";
import { testClient, until } from "../testing/test-client.ts";
import { ActivityWatch } from "./activity-watch.ts";

const OTHER = "22222222-2222-4222-8222-222222222222";

const activity = (id: string, status: SessionStatus): SessionActivity => ({
  type: "session_activity",
  session: { ...sessionOf(id), status },
  activeTurn: null,
  pendingRequests: [],
  pendingCount: 0,
  queuedTurns: 0,
});

const statuses = (sessions: ReadonlyMap<string, SessionActivity>) => [...sessions.values()].map(({ session }) => session.status);

test("a watch knows the sessions once they are complete, follows their changes, and starts again after a reconnect", async () => {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  const seen: SessionStatus[][] = [];
  const watch = new ActivityWatch(client, { recent: 7, onChange: (sessions) => seen.push(statuses(sessions)) });
  void client.connect();
  const first = await gateway.open();
  const message = await first.next("watch_sessions");
  expect(message["recent"]).toBe(7);
  first.ack(message);
  first.send(activity(SESSION_ID, "waiting"), activity(OTHER, "running"), { type: "activity_synced" }, activity(OTHER, "ready"));
  await until(() => seen.length === 2);
  expect(seen).toEqual([
    ["waiting", "running"],
    ["waiting", "ready"],
  ]);
  first.drop();

  const second = await gateway.open();
  second.ack(await second.next("watch_sessions"));
  second.send(activity(OTHER, "running"));
  await second.roundTrip();
  // What was known stays until the new state is complete.
  expect(statuses(watch.sessions)).toEqual(["waiting", "ready"]);
  second.send({ type: "activity_synced" });
  await until(() => seen.length === 3);
  expect(statuses(watch.sessions)).toEqual(["running"]);
  watch.close();
  await second.next("unwatch_sessions");
});

test("sessions are added, renamed and removed as the gateway announces it", async () => {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  void client.connect();
  const connection = await gateway.open();
  await until(() => client.state === "open");
  const watch = new ActivityWatch(client);
  connection.ack(await connection.next("watch_sessions"));
  connection.send(
    { type: "activity_synced" },
    { type: "session_created", session: sessionOf(SESSION_ID) },
    activity(SESSION_ID, "waiting"),
  );
  connection.send({ type: "session_updated", session: { ...sessionOf(SESSION_ID), status: "waiting", name: "Renamed" } });
  await until(() => watch.sessions.get(SESSION_ID)?.session.name === "Renamed");
  expect(statuses(watch.sessions)).toEqual(["waiting"]);
  connection.send({ type: "session_deleted", sessionId: SESSION_ID });
  await until(() => watch.sessions.size === 0);
  // An archived session is not shown, also if a report of it follows.
  connection.send({ ...activity(SESSION_ID, "inactive"), session: { ...sessionOf(SESSION_ID), archived: true } }, activity(OTHER, "ready"));
  await until(() => watch.sessions.has(OTHER));
  expect(watch.sessions.size).toBe(1);
});

test("a rejected subscription is reported", async () => {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  const failed = Promise.withResolvers<Error>();
  new ActivityWatch(client, { onError: failed.resolve });
  void client.connect();
  const connection = await gateway.open();
  connection.refuse(await connection.next("watch_sessions"), "FORBIDDEN");
  expect(await failed.promise).toMatchObject({ code: "FORBIDDEN" });
});

test("a subscription that fails after its reply starts again if a gateway was unavailable, and is otherwise reported", async () => {
  const gateway = await ScriptedGateway.start();
  const client = testClient(gateway.url);
  const failed = Promise.withResolvers<Error>();
  new ActivityWatch(client, { onError: failed.resolve });
  void client.connect();
  const connection = await gateway.open();
  for (const code of ["OWNER_UNAVAILABLE", "INTERNAL"]) {
    connection.ack(await connection.next("watch_sessions"));
    connection.send({ type: "error", code, message: "Failed.", messageType: "watch_sessions" });
  }
  expect(await failed.promise).toMatchObject({ name: "GatewayError", code: "INTERNAL" });
});
