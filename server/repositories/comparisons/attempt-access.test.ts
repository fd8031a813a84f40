import { expect, test } from "vitest";
import type { Comparison, SessionPage } from "../../../generated/gateway/types.ts";
import { changeRows, registryPath } from "../../test/fixtures/disk-state.ts";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { comparisonClient } from "./testing/test-comparisons.ts";

async function start() {
  const gateway = await useGateway({ withTokens: true });
  const [ada, ben] = [comparisonClient(gateway, "acme~ada"), comparisonClient(gateway, "acme~ben")];
  return { gateway, ada, ben, origin: (await ada.post("/sessions", { agentType: "echo" })).id };
}

type Client = ReturnType<typeof comparisonClient>;

/** Returns the sessions of the attempts of a new comparison, once they have ended. */
async function compare(client: Client, origin: string): Promise<string[]> {
  return (await client.until((await client.start(origin, "Hello", ["echo", "echo"])).id)).attempts.map(({ sessionId }) => sessionId);
}

/** Returns for each session whether a client can read it. The list, which reads rows instead of memory, has to agree. */
async function seen(client: Client, ids: readonly string[]): Promise<boolean[]> {
  const reads = await Promise.all(ids.map(async (id) => (await client.call("GET", `/sessions/${id}`)).code === undefined));
  const { items } = await client.call<SessionPage>("GET", "/sessions");
  expect(ids.map((id) => items.some((session) => session.id === id))).toEqual(reads);
  return reads;
}

const isWaiting = ({ attempts, needsPerson }: Comparison) => attempts[0]?.state === "waiting" && needsPerson === true;

test("attempts and their attempts follow their session, also for the member who has created them", async () => {
  const { gateway, ada, ben, origin } = await start();
  const [first = "", second = ""] = await compare(ben, origin);
  const ids = [first, second, ...(await compare(ben, first))];
  const connection = await gateway.connect("acme~ben");
  await connection.join(first);
  await ada.call("PATCH", `/sessions/${origin}`, { visibility: "private" });
  await connection.next("session_deleted", ({ sessionId }) => sessionId === first);
  const outsider = await gateway.connect("acme~eve");
  expect(await seen(ben, ids)).not.toContain(true);
  expect(await seen(ada, ids)).not.toContain(false);
  expect(await ada.call("GET", `/sessions/${first}`)).toMatchObject({ attemptOf: origin, excludesCreator: true, members: ["ada"] });
  expect(await ben.call("GET", "/search?q=Hello")).toMatchObject({ items: [] });
  expect(await ada.call("PATCH", `/sessions/${first}`, { visibility: "tenant" })).toMatchObject({ code: "INVALID_STATE" });
  expect(await ada.call("PUT", `/sessions/${first}/members/ben`)).toMatchObject({ code: "INVALID_STATE" });
  expect(await seen(ben, ids)).not.toContain(true);

  await ada.call("PUT", `/sessions/${origin}/members/ben`);
  await connection.next("session_created", ({ session }) => session.id === first);
  ids.push(...(await compare(ada, origin)));
  expect(await seen(ben, ids)).not.toContain(false);
  await ada.call("DELETE", `/sessions/${origin}/members/ben`);
  expect(await seen(ben, ids)).not.toContain(true);
  await ada.call("DELETE", `/sessions/${second}`);
  expect(JSON.stringify(await ben.call("GET", "/journal"))).not.toMatch(new RegExp(ids.join("|")));
  await outsider.request({ type: "ping" }, "pong");
  expect(JSON.stringify(outsider.heard)).not.toMatch(new RegExp(ids.join("|")));
  await ada.call("PATCH", `/sessions/${origin}`, { visibility: "tenant" });
  expect(await seen(ben, ids)).toEqual(ids.map((id) => id !== second));
});

test("an attempt that was restricted separately loses readers with its session, and gains none", async () => {
  const { ada, ben, origin } = await start();
  const ids = await compare(ada, origin);
  await ben.call("GET", "/me");
  await ada.call("PATCH", `/sessions/${ids[0]}`, { visibility: "private" });
  await ada.call("PUT", `/sessions/${ids[0]}/members/ben`);
  await ada.call("PATCH", `/sessions/${origin}`, { visibility: "private" });
  expect(await seen(ben, ids)).toEqual([false, false]);
  await ada.call("PATCH", `/sessions/${origin}`, { visibility: "tenant" });
  expect(await seen(ben, ids)).toEqual([false, true]);
});

test("losing a session stops one's turns in its attempts and hides deleted ones; opening an attempt opens the session", async () => {
  const { gateway, ada, ben } = await start();
  const journal = async () => JSON.stringify(await comparisonClient(gateway, "acme~eve").call("GET", "/journal"));
  const origin = (await ben.post("/sessions", { agentType: "echo" })).id;
  const { id, attempts } = await ada.until((await ada.start(origin, "Fix it", ["coding-agent", "echo"])).id, isWaiting);
  const [waiting = "", deleted = ""] = attempts.map(({ sessionId }) => sessionId);
  await ada.call("DELETE", `/sessions/${deleted}`);
  expect(await journal()).toContain(deleted);
  await ben.call("PATCH", `/sessions/${origin}`, { visibility: "private" });
  expect((await ben.until(id)).attempts).toMatchObject([{ state: "stopped" }]);
  expect(await journal()).not.toContain(deleted);
  await ada.post(`/private-sessions/${waiting}/open`);
  expect(await seen(ada, [origin, waiting])).toEqual([true, true]);
});

test("stored attempts of earlier versions get the access of their sessions, unless somebody has hidden them", async () => {
  const before = await startTestGateway({ withTokens: true });
  const ada = comparisonClient(before, "acme~ada");
  const create = async (visibility: string) => (await ada.post("/sessions", { agentType: "echo", visibility })).id;
  const remotes = [await create("tenant"), await create("private"), await create("private"), await create("tenant")];
  const [hidden = [], invited = [], shared = [], unchanged = []] = await Promise.all(remotes.map((id) => compare(ada, id)));
  await comparisonClient(before, "acme~ben").call("GET", "/me");
  const registry = registryPath(before.dataDir, "acme");
  changeRows(registry, "UPDATE sessions SET attempt_of = NULL");
  await ada.call("PATCH", `/sessions/${remotes[0]}`, { visibility: "private" });
  await ada.call("PUT", `/sessions/${remotes[1]}/members/ben`);
  await ada.call("PATCH", `/sessions/${remotes[2]}`, { visibility: "tenant" });
  await ada.call("PATCH", `/sessions/${unchanged[0]}`, { visibility: "private" });
  await before.close();
  changeRows(registry, "UPDATE sessions SET has_own_access = 0");
  const ben = comparisonClient(await startTestGateway({ withTokens: true, dataDir: before.dataDir }), "acme~ben");
  expect(await seen(ben, [...hidden, ...invited, ...shared, ...unchanged])).toEqual([false, false, true, true, true, true, false, true]);
});
