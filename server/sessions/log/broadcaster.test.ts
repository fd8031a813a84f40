import { expect, test } from "vitest";
import { textFrame } from "../../../packages/event-log/text-frame.ts";
import { Member } from "../../core/request/membership.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";
import { type ActivityReader, type Audience, Broadcaster, type Subscriber } from "./broadcaster.ts";

const FRAME = textFrame("{}");

/** Two gateways of a cluster. The first has subscribers of two tenants and two sessions. */
function stage() {
  const listeners = new Map<string, (data: never, from: string) => void>();
  const here = new Broadcaster({ ...ALONE, isCluster: true, publish: async (topic, data) => listeners.get(topic)?.(data as never, "") });
  const subscribe: Gateways["subscribe"] = (topic, listener) => void listeners.set(topic, listener);
  const there = new Broadcaster({ ...ALONE, isCluster: true, subscribe });
  const calls: string[] = [];
  const add = (to: Broadcaster, name: string, tenantId: string | null, sessionIds: string[], fields: Partial<Subscriber> = {}) => {
    const buffered: string[] = [];
    const subscriber: ActivityReader = {
      ...fields,
      isBehind: false,
      drained: async () => undefined,
      deliverEvents: () => undefined,
      deliverMessage: () => void buffered.push(name),
      flush: () => void calls.push(...buffered.splice(0)),
      leave: (sessionId) => void calls.push(`${name} leaves ${sessionId}`),
    };
    if (tenantId !== null) to.joinTenant(tenantId, subscriber);
    for (const sessionId of sessionIds) to.joinLog(sessionId, subscriber);
    return subscriber;
  };
  const member = (userId: string, tenantId = "acme") => new Member(userId, tenantId, "", "member");
  const ada = add(here, "ada", "acme", ["one", "two"], { membership: member("ada"), clientId: "a" });
  const bob = add(here, "bob", "acme", [], { membership: member("bob"), clientId: "b" });
  add(here, "carol", null, ["one"], { userId: "carol" });
  add(here, "job", null, ["one"]);
  add(here, "eve", "globex", ["three"], { membership: member("eve", "globex") });
  return { here, there, add, ada, bob, heard: () => calls.splice(0).sort() };
}

test.each<[Omit<Audience, "tenantId">, string[]]>([
  [{}, ["ada", "bob"]],
  [{ exceptClients: ["b"] }, ["ada"]],
  [{ sessionId: "one" }, ["ada", "bob", "carol", "job"]],
  [{ sessionId: "one", exceptClients: ["b"] }, ["ada", "carol", "job"]],
  [{ sessionId: "one", only: ["bob", "carol", "eve"] }, ["bob", "carol"]],
  [{ sessionId: "one", without: ["ada"] }, ["bob", "carol"]],
  [{ only: ["ada", "bob"], without: ["bob"] }, ["ada"]],
])("a message to %j reaches %j", (audience, expected) => {
  const { here, heard } = stage();
  here.announce(FRAME, { tenantId: "acme", ...audience }, null);
  expect(heard()).toEqual(expected);
});

test("a message skips its sender, and reaches a subscriber of several sessions once", () => {
  const { here, ada, heard } = stage();
  here.announce(FRAME, { tenantId: "acme" }, ada);
  expect(heard()).toEqual(["bob"]);
  here.sendToSessions(["two", "one"], FRAME);
  expect(heard()).toEqual(["ada", "carol", "job"]);
  here.sendToSessions(["two", "one"], FRAME, ada);
  expect(heard()).toEqual(["carol", "job"]);
  here.announceToEach("acme", ({ userId }) => (userId === "ada" ? null : FRAME));
  expect(heard()).toEqual(["bob"]);
});

test("another gateway passes a message on to the clients that have not had it through a relay or as their reply", async () => {
  const { here, there, add, bob, heard } = stage();
  for (const clientId of ["a", "b", "c"]) add(there, `there ${clientId}`, "acme", [], { clientId });
  add(there, "there stream", "acme", []);
  await here.announceEverywhere(FRAME, { tenantId: "acme", sessionId: "two" }, bob);
  expect(heard()).toEqual(["ada", "there c", "there stream"]);
});

test("a restriction removes other people from that session alone, on all gateways", async () => {
  const { here, there, add, heard } = stage();
  add(there, "dan", null, ["one"], { userId: "dan" });
  const told: string[] = [];
  for (const broadcaster of [here, there]) broadcaster.onRestriction(({ sessionId }) => told.push(sessionId));
  await here.restrict({ tenantId: "acme", sessionId: "one", readers: ["carol"] });
  expect([heard(), told]).toEqual([
    ["ada leaves one", "dan leaves one"],
    ["one", "one"],
  ]);
  here.sendToSessions(["one"], FRAME);
  expect(heard()).toEqual(["carol", "job"]);
  expect(here.participants("two").size).toBe(1);
});

test("only members watch the activity of a tenant, until they stop or leave it", () => {
  const { here, ada, bob } = stage();
  expect([here.watchActivity("acme", ada), here.watchActivity("acme", bob), here.watchActivity("globex", ada)]).toEqual([
    true,
    true,
    false,
  ]);
  expect([here.watchers("acme").size, here.watchers("globex").size]).toEqual([2, 0]);
  here.unwatchActivity("acme", ada);
  here.leaveTenant("acme", bob);
  expect([here.watchers("acme").size, [...here.members("acme")]]).toEqual([0, [ada]]);
});
