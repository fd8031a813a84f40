import { expect, test } from "vitest";
import { ScriptedAgents } from "../../agents/testing/scripted-agents.ts";
import { stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { JournalWatch } from "./journal-watch.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;
const FAILED_AT = Date.now() + 3_600_000;

test.each([
  ["without settings, although the session is open", true, "turnFailed"],
  ["as an ended turn, if the person has chosen that kind for other channels", false, "turnEnded"],
])("a failed turn reaches the inbox %s", async (_name, isOpen, kind) => {
  const agents = new ScriptedAgents();
  const gateway = await useGateway({ catalogue: agents.catalogue, config: { reminderMs: 1 } });
  const client = await gateway.connect();
  const sessionId = await client.createSession("scripted");
  await client.request({ type: "run_turn", sessionId, text: "Go" }, "ack");
  if (isOpen) await client.request({ type: "join_session", sessionId }, "state_snapshot");
  else await gateway.request("PUT", "/api/v1/me/notifications", { body: { channels: { turnEnded: ["push"] } } });
  (await agents.next()).end({ kind: "failed", code: "AGENT_FAILED", message: "Broken." });
  expect(await client.next("inbox_item")).toMatchObject({ kind, sessionId, text: "The turn has failed.", unread: 1 });
});

test.each([
  ["turn.failed", {}, {}, ["bob"]],
  ["turn.completed", { isEmpty: true }, {}, ["bob"]],
  ["turn.completed", {}, {}, []],
  ["turn.failed", { pause: "timed" }, {}, []],
  ["turn.failed", {}, { automation: {} }, []],
  ["turn.failed", { pause: "held" }, { automation: {} }, ["bob"]],
])("Bob's %s with %j, in a session with %j that now runs Eve's turn, notifies %j", async (type, fields, metadata, users) => {
  const { storage } = await openTestStorage();
  await registerSession(storage, "acme", "s");
  const subject = "sessions/s";
  const startBy = (user: string) =>
    eventEntry({ ...BY_GATEWAY, actor: `user:${user}` }, stub({ type: "turn.started", subject, data: { turnId: user } }));
  const update = { sql: "UPDATE sessions SET turn_user = 'eve', metadata = ?", params: [JSON.stringify(metadata)] };
  await storage.transact(ACME, [startBy("bob"), startBy("eve"), update]);
  const watch = new JournalWatch(stub({ storage, reminderMs: 30, broadcaster: { participants: () => new Set([{}]) } }));
  await storage.transact(
    ACME,
    await watch.read("acme", [stub({ sequence: 9, type, subject, time: FAILED_AT, data: JSON.stringify({ turnId: "bob", ...fields }) })]),
  );
  const jobs = await storage.query<{ input: string; run_at: number }>(ACME, "SELECT input, run_at FROM jobs", []);
  for (const job of jobs) expect(job.run_at).toBe(FAILED_AT + 30);
  expect(jobs.map(({ input }) => JSON.parse(input))).toMatchObject(users.map((userId) => ({ userId, kind: "turnFailed" })));
});
