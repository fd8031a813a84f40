import { expect, test, vi } from "vitest";
import type { Session } from "../../../generated/gateway/types.ts";
import { Unreachable } from "../../core/util/gateways.ts";
import { SseClient } from "../../test/fixtures/sse-client.ts";
import type { TestClient } from "../../test/fixtures/test-client.ts";
import { ADA, call, startPair } from "./testing/test-gateways.ts";

const ALLOW = { optionId: "yes", name: "Allow", kind: "allow_once" } as const;

const reportsOf = ({ heard }: TestClient) => heard.filter((event) => event.type === "session_activity");

test("watchers and lists show the live state of the sessions of all gateways, also of one that starts later", async () => {
  const { agents, start, owner, other, direct, sessionId: running } = await startPair();
  const run = async (client: TestClient, sessionId: string) => {
    await client.join(sessionId);
    await client.request({ type: "run_turn", sessionId, text: "go" }, "ack");
    return agents.next();
  };
  const local = await other.connect(ADA);
  const [idle, waiting] = [await direct.createSession("scripted"), await direct.createSession("scripted", { name: "waiting" })];
  const here = await local.createSession("scripted", { name: "here" });
  const turn = await run(direct, running);
  await run(local, here);
  void (await run(direct, waiting)).output.requestPermission({ title: "git push", options: [ALLOW] });
  await direct.next("permission_requested");
  turn.output.text("Hello");
  const { seq } = await direct.next("text_delta");

  const { sessions } = await local.request({ type: "list_sessions" }, "session_list");
  expect(sessions.find(({ id }) => id === running)).toMatchObject({ status: "running", lastSeq: seq });
  const paged: string[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const { body } = await call(other, ADA, "GET", `activity?limit=2${cursor === "" ? "" : `&cursor=${cursor}`}`);
    paged.push(...(body["items"] as unknown as { session: Session }[]).map(({ session }) => session.id));
    cursor = body["nextCursor"] ?? null;
  }
  expect(paged).toEqual([running, waiting, here].sort());
  expect((await call(other, ADA, "GET", "activity?waiting=true")).body["items"]).toMatchObject([
    { pendingRequests: [{ title: "git push" }] },
  ]);

  const watcher = await other.connect(ADA);
  await watcher.request({ type: "watch_sessions", recent: 10 }, "ack");
  await watcher.next("activity_synced");
  expect(reportsOf(watcher).map(({ session }) => session.id)).toEqual([waiting, here, running, idle]);
  const stream = await SseClient.open(`${owner.url}/api/v1/activity`, { authorization: `Bearer ${ADA}` });
  await stream.next("activity_synced");

  const late = await (await start()).connect(ADA);
  const latest = await late.createSession("scripted");
  (await run(late, latest)).complete();
  turn.complete();
  for (const id of [running, latest]) {
    await watcher.next("session_activity", ({ session, activeTurn }) => session.id === id && activeTurn === null && session.lastSeq > 0);
    await stream.next("session_activity", ({ data }) => (data["session"] as Session).id === id && data["activeTurn"] === null);
  }
  await late.request({ type: "delete_session", sessionId: waiting }, "session_deleted");
  await stream.next("session_deleted");
  await watcher.request({ type: "list_sessions" }, "session_list");
  const afterDeletion = watcher.heard.slice(watcher.heard.findIndex(({ type }) => type === "session_deleted"));
  expect(JSON.stringify(afterDeletion).split(waiting)).toHaveLength(2);
});

test("another gateway lists the failure of a turn until the next one starts", async () => {
  const { agents, other, direct, sessionId } = await startPair();
  const listed = async () => ((await call(other, ADA, "GET", "sessions")).body["items"] as unknown as Session[])[0]?.failure?.code;
  await direct.join(sessionId);
  await direct.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "No." });
  await direct.next("turn_error");
  await expect.poll(listed).toBe("AGENT_FAILED");
  await direct.request({ type: "run_turn", sessionId, text: "again" }, "ack");
  (await agents.next()).succeed();
  await direct.next("turn_complete");
  await expect.poll(listed).toBeUndefined();
});

test("a session stays running in a list while its owner does not answer", async () => {
  const { agents, other, direct, sessionId } = await startPair();
  await direct.join(sessionId);
  await direct.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  const turn = await agents.next();
  await direct.next("session_state", ({ status }) => status === "running");
  const asked = vi.spyOn(other.cluster, "call").mockRejectedValue(new Unreachable("No answer."));
  const listed = async () => (await call(other, ADA, "GET", "sessions")).body["items"];
  await expect.poll(listed).toMatchObject([{ id: sessionId, status: "running" }]);
  expect(asked).toHaveBeenCalled();
  asked.mockRestore();
  turn.complete();
});

test("a list does not wait for a takeover, but a watcher's state is complete only after it", async () => {
  const { cluster, agents, owner, other, direct, sessionId } = await startPair();
  await direct.join(sessionId);
  await direct.request({ type: "run_turn", sessionId, text: "go" }, "ack");
  await agents.next();
  await direct.next("session_state", ({ status }) => status === "running");
  const [restoring, restored] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  vi.spyOn(other.cluster.storage.files.sessions, "afterRestore").mockImplementationOnce(() => {
    restoring.resolve();
    return restored.promise;
  });
  await cluster.declareGone(owner);
  await restoring.promise;

  const watcher = await other.connect(ADA);
  await watcher.request({ type: "watch_sessions", recent: 0 }, "ack");
  const list = await watcher.request({ type: "list_sessions" }, "session_list");
  const early = watcher.heard.filter(({ type }) => type === "activity_synced");
  restored.resolve();
  expect([list.sessions, early]).toMatchObject([[{ id: sessionId, status: "inactive" }], []]);
  await watcher.next("activity_synced");
  expect(reportsOf(watcher).at(-1)?.failure?.code).toBe("GATEWAY_RESTARTED");
});
