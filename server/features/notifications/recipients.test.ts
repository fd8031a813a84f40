import { expect, test } from "vitest";
import type { InboxPage } from "../../../generated/gateway/types.ts";
import { memberWithout, outcomeOf, pass, stub } from "../../core/request/testing/access-checks.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import { openTestStorage, registerSession } from "../../core/storage/testing/test-storage.ts";
import { changeRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { DeliveryService } from "./delivery.ts";
import { InboxFeed } from "./inbox/inbox-feed.ts";
import { deleteItemsOf, InboxStore, insertItem, type NewItem } from "./inbox/inbox-store.ts";
import { JournalWatch } from "./journal-watch.ts";
import { RequestAnswers } from "./requests/answers.ts";
import { Reminders } from "./requests/reminders.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;
const REQUEST = { type: "question_requested", requestId: "q", question: "Which?" };
const ROWS: Record<string, object> = {
  ada: { role: "member", removed: 0 },
  bob: { role: "member", removed: 0 },
  vera: { role: "viewer", removed: 0 },
  left: { role: "member", removed: 1 },
};
const MEMBERS = {
  read: async (_tenantId: string, userId: string) => ROWS[userId],
  list: async () => [{ user_id: "owner", role: "owner" }],
};

const itemOf = (userId: string, subject = "jobs/1"): NewItem => ({
  userId,
  kind: "report",
  title: "Title",
  text: "Text",
  subject,
  key: "q",
});

test("a person has only their own listed items, and none about a session that is gone or hidden from them", async () => {
  const { storage } = await openTestStorage();
  const inbox = new InboxStore(storage);
  for (const id of ["open", "secret"]) await registerSession(storage, "acme", id);
  const subjects = ["jobs/1", "sessions/open", "sessions/secret", "sessions/gone"];
  const users = ["ada", "bob", "eve"];
  await storage.transact(ACME, [
    { sql: `UPDATE sessions SET visibility = 'private', members = '["eve"]' WHERE id = 'secret'`, params: [] },
    ...users.flatMap((user) => subjects.flatMap((subject) => insertItem(itemOf(user, subject), true, 1).statements)),
    ...insertItem(itemOf("bob", "jobs/unlisted"), false, 1).statements,
  ]);
  const listed = async (userId: string) =>
    (await inbox.list("acme", { userId, isArchived: false, before: 100, limit: 50 })).map(({ entry }) => entry.subject).reverse();
  const unread = () => Promise.all(users.map((user) => inbox.unread("acme", user)));
  expect(await Promise.all(users.map(listed))).toEqual([subjects.slice(0, 3), subjects.slice(0, 2), subjects.slice(0, 3)]);
  expect(await unread()).toEqual([3, 2, 3]);
  await inbox.readAll("acme", "bob", { actor: BY_GATEWAY, now: 2, storeResponse: [] });
  expect(await unread()).toEqual([3, 0, 3]);
  expect(await inbox.about("acme", "jobs/unlisted", "q")).toMatchObject([{ isListed: false, entry: { readAt: null } }]);
  await storage.transact(ACME, [deleteItemsOf("eve")]);
  expect((await inbox.about("acme", "jobs/1", "q")).map(({ userId }) => userId).sort()).toEqual(["ada", "bob"]);
});

test("a session that becomes private leaves the inboxes of those who lose it", async () => {
  const gateway = await useGateway({ withTokens: true });
  const ada = await gateway.connect("acme~ada");
  const [sessionId, otherId] = [await ada.createSession(), await ada.createSession()];
  for (const item of [
    itemOf("ada", `sessions/${sessionId}`),
    itemOf("bob", `sessions/${sessionId}`),
    itemOf("bob", `sessions/${otherId}`),
  ]) {
    const [{ sql, params } = { sql: "", params: [] }] = insertItem(item, true, Date.now()).statements;
    changeRows(registryPath(gateway.dataDir, gateway.tenantId("acme")), sql, ...params);
  }
  await gateway.request("PATCH", `/api/v1/sessions/${sessionId}`, { token: "acme~ada", body: { visibility: "private" } });
  const sessionsOf = async (token: string) =>
    ((await (await gateway.request("GET", "/api/v1/inbox", { token })).json()) as InboxPage).items.map((item) => item.sessionId);
  expect([await sessionsOf("acme~ada"), await sessionsOf("acme~bob")]).toEqual([[sessionId], [otherId]]);
});

test("changes of an inbox reach only the connections of its owner", async () => {
  const told: string[] = [];
  const callers = [{ userId: "ada" }, { userId: "bob" }];
  const feed = new InboxFeed(
    stub({ unread: async () => 1 }),
    stub({
      members: () => new Set(callers.map((membership) => ({ membership }))),
      announceToEach: (_tenantId: string, frameFor: (caller: object) => Buffer | null) =>
        told.push(...callers.filter((caller) => frameFor(caller) !== null).map(({ userId }) => userId)),
    }),
  );
  const entry = { ...itemOf("bob"), itemId: "i", createdAt: "", readAt: null, closedAt: null, archivedAt: null };
  for (const isListed of [true, false]) await feed.changed("acme", stub({ userId: "bob", isListed, entry }));
  const watch = new JournalWatch(stub({ feed }));
  await watch.announce("acme", [stub({ type: "notification.all_read", subject: "members/ada" })]);
  expect(told).toEqual(["bob", "ada"]);
});

test.each<[string | null, string[] | null, string]>([
  ["bob", null, "bob"],
  ["bob", ["ada", "bob"], "bob"],
  ["bob", ["ada"], "ada"],
  ["vera", null, "ada"],
  ["left", null, "ada"],
  ["stranger", null, "ada"],
])("if %s runs a session of Ada with the readers %j, %s is told that its agent waits", async (runner, readers, recipient) => {
  const session = { name: "Talk", createdBy: "ada", runner, readers, requests: [REQUEST] };
  const notify = async (_tenantId: string, { userId }: NewItem) => [userId];
  const { job } = new Reminders(stub({ sessions: { summary: async () => session }, members: MEMBERS, delivery: { notify } }));
  expect(await job.run({ sessionId: "s", requestId: "q" }, stub({ tenantId: "acme" }))).toEqual([recipient]);
});

test("the end of a turn is told to whoever started it, if they want that and nobody has the session open", async () => {
  const { storage } = await openTestStorage();
  const starters = { alone: "bob", watched: "bob", elsewhere: "bob", unwanted: "eve" };
  for (const [id, user] of Object.entries(starters)) {
    await registerSession(storage, "acme", id);
    await storage.transact(ACME, [{ sql: "UPDATE sessions SET turn_user = ? WHERE id = ?", params: [user, id] }]);
  }
  const watch = new JournalWatch(
    stub({
      storage,
      broadcaster: { participants: (id: string) => new Set(id === "watched" ? [{}] : []) },
      gateways: { isCluster: true },
      sessions: { summary: async ({ sessionId }: { sessionId: string }) => ({ isWatched: sessionId === "elsewhere" }) },
      settings: {
        read: async (_tenantId: string, user: string) => ({ settings: user === "eve" ? {} : { channels: { turnEnded: ["inbox"] } } }),
      },
    }),
  );
  const ended = (id: string) => stub({ type: "turn.completed", subject: `sessions/${id}`, data: '{"turnId":"t"}' });
  await storage.transact(ACME, await watch.read("acme", [...Object.keys(starters), "gone"].map(ended)));
  const jobs = await storage.query<{ input: string }>(ACME, "SELECT input FROM jobs", []);
  expect(jobs.map(({ input }) => JSON.parse(input))).toMatchObject([{ userId: "bob", kind: "turnEnded", subject: "sessions/alone" }]);
});

test.each([
  ["with pending work notifies nobody", [true], 0],
  ["of the resumed work notifies the user of the prompt", [true, true, false], 1],
  ["that follows a real end notifies nobody", [true, false, false], 0],
])("the end of a turn %s", async (_name, continuing, count) => {
  const { storage } = await openTestStorage();
  await registerSession(storage, "acme", "s");
  const subject = "sessions/s";
  const ends = continuing.map((continues, index) => ({ turnId: `t${index}`, ...(continues && { continues }) }));
  for (const [index, data] of ends.entries()) {
    const actor = { actor: index === 0 ? "user:bob" : "agent:claude", address: null, correlationId: null };
    for (const type of ["turn.started", "turn.completed"]) await storage.transact(ACME, [eventEntry(actor, stub({ type, subject, data }))]);
  }
  const settings = { read: async () => ({ settings: { channels: { turnEnded: ["inbox"] } } }) };
  const watch = new JournalWatch(stub({ storage, settings, broadcaster: { participants: () => new Set() }, gateways: {} }));
  await storage.transact(ACME, await watch.read("acme", [stub({ type: "turn.completed", subject, data: JSON.stringify(ends.at(-1)) })]));
  const jobs = await storage.query<{ input: string }>(ACME, "SELECT input FROM jobs", []);
  expect(jobs.map(({ input }) => JSON.parse(input).userId)).toEqual(Array(count).fill("bob"));
});

test.each([
  ["bob", true],
  ["left", false],
  ["stranger", false],
])("%s is notified, gets a message that has waited, and can follow its link: %s", async (userId, isMember) => {
  const item = { userId, key: "q", entry: { ...itemOf(userId), sessionId: "s", closedAt: null, readAt: null } };
  const inbox = { find: async () => item };
  const sent: object[] = [];
  const channels = { email: { send: async (recipient: object) => sent.push(recipient) } };
  const delivery = new DeliveryService(
    stub({ inbox, channels, members: MEMBERS, settings: { read: async () => ({ settings: {} }) }, now: () => 1 }),
  );
  expect((await delivery.notify("acme", itemOf(userId))).length > 0).toBe(isMember);
  await delivery.jobs[1].run({ itemId: "i", channel: "email" }, stub({ tenantId: "acme" }));
  expect(sent).toEqual(isMember ? [{ tenantId: "acme", userId }] : []);

  const show = (tenantId: string) => {
    const options = {
      inbox,
      links: { read: async () => ({ tenantId, itemId: "i" }) },
      directory: { hasTenant: async (id: string) => id === "acme" },
      members: { ...MEMBERS, membership: async () => memberWithout() },
      sessions: { summary: pass },
    };
    return outcomeOf(() => new RequestAnswers(stub(options)).show("token"));
  };
  expect(await show("acme")).toMatch(isMember ? /^passed/ : /^NOT_FOUND/);
  expect(await show("deleted")).toMatch(/^NOT_FOUND/);
});

test.each([
  ["timed", []],
  ["held", ["The session is paused until you continue it."]],
])("a pause that is %s is not told as a failure", async (pause, texts) => {
  const { storage } = await openTestStorage();
  await registerSession(storage, "acme", "s");
  const [subject, data] = ["sessions/s", { turnId: "t", pause }];
  await storage.transact(ACME, [eventEntry({ ...BY_GATEWAY, actor: "user:bob" }, stub({ type: "turn.started", subject, data }))]);
  const settings = { read: async () => ({ settings: { channels: { turnEnded: ["inbox"] } } }) };
  const watch = new JournalWatch(stub({ storage, settings, broadcaster: { participants: () => new Set() }, gateways: {} }));
  await storage.transact(ACME, await watch.read("acme", [stub({ type: "turn.failed", subject, data: JSON.stringify(data) })]));
  const jobs = await storage.query<{ input: string }>(ACME, "SELECT input FROM jobs", []);
  expect(jobs.map(({ input }) => JSON.parse(input).text)).toEqual(texts);
});
