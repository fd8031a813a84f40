import { writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { Comparison, Review, ReviewEstimate, ReviewPage, Session } from "../../generated/gateway/types.ts";
import { ScriptedAgents, type ScriptedTurn } from "../agents/testing/scripted-agents.ts";
import { stub } from "../core/request/testing/access-checks.ts";
import { TransferClient } from "../features/import-export/testing/transfer-client.ts";
import { PATIENT } from "../repositories/comparisons/testing/test-comparisons.ts";
import { answerWith } from "../repositories/reviews/testing/test-reviews.ts";
import { createRepository } from "../test/fixtures/git-repository.ts";
import { useGateway } from "../test/fixtures/shared-gateway.ts";
import { SessionForker } from "./api/forking/session-forker.ts";
import { readSession } from "./session-store.ts";
import { openTestSessions } from "./testing/test-sessions.ts";

const [ADA, BOB] = ["acme~ada", "acme~bob"];

/** Returns a tenant in which `ada` has her own value of the credential that the agent `scripted` needs. `echo` takes none. */
async function open(isOfTenant = true) {
  const agents = new ScriptedAgents(["TOKEN"]);
  const config = { repositoryRoots: [{ tenantId: null, path: tmpdir() }] };
  const gateway = await useGateway({ catalogue: agents.catalogue, withTokens: true, config });
  const json = async <Body = Session>(token: string, method: string, path: string, body?: object) => {
    const response = await gateway.request(method, `/api/v1/${path}`, { token, body });
    const text = await response.text();
    expect(response.ok, text).toBe(true);
    return JSON.parse(text) as Body;
  };
  for (const token of [ADA, BOB]) await json(token, "GET", "me");
  if (isOfTenant) await json(ADA, "PUT", "credentials/TOKEN", { value: "of-the-tenant" });
  await json(ADA, "PUT", "me/credentials/TOKEN", { value: "of-ada" });
  const create = async (token: string, fields: object = {}) => (await json(token, "POST", "sessions", { agentType: "echo", ...fields })).id;
  const fork = async (id: string) => (await json(ADA, "POST", `sessions/${id}/fork`, {})).id;
  const prompt = (token: string, sessionId: string) => json(token, "POST", "turns", { sessionId, text: "Go" });
  const received = () => agents.context?.launchSettings.environment["TOKEN"];
  const repository = async (settings: object = {}) => {
    const { id } = await json(ADA, "POST", "repositories", { kind: "folder", location: await createRepository(), ...settings });
    return { repositoryId: id };
  };
  /** Returns a session whose files have changed. */
  const changed = async (token: string, source: object) => {
    const id = await create(token, { source });
    await expect.poll(async () => (await json(token, "GET", `sessions/${id}`)).source?.state, PATIENT).toBe("ready");
    await writeFile(join(gateway.workspaceOf(id), "a.txt"), "Changed\n");
    return id;
  };
  const ended = async (id: string) => {
    const newest = async () => (await json<ReviewPage>(ADA, "GET", `sessions/${id}/reviews`)).items[0] as Review;
    await expect.poll(async () => (await newest()).state, PATIENT).toMatch(/ready|failed/);
    return newest();
  };
  const review = async (token: string, id: string) => {
    await json(token, "POST", `sessions/${id}/reviews`, { agentType: "scripted" });
    return agents.next();
  };
  return { agents, gateway, json, create, fork, prompt, received, repository, changed, ended, review };
}

type Tenant = Awaited<ReturnType<typeof open>>;

async function directedBy(token: string, { create, prompt }: Tenant): Promise<string> {
  const id = await create(ADA);
  await prompt(token, id);
  return id;
}

test.each<[string, string, (tenant: Tenant) => Promise<string>]>([
  ["her own work", "of-ada", (tenant) => directedBy(ADA, tenant)],
  ["a fork of her own work", "of-ada", async (tenant) => tenant.fork(await directedBy(ADA, tenant))],
  ["a session of another member", "of-the-tenant", ({ create }) => create(BOB)],
  ["her session with a turn of another member", "of-the-tenant", (tenant) => directedBy(BOB, tenant)],
  ["her fork of a fork of another member's session", "of-the-tenant", async ({ create, fork }) => fork(await fork(await create(BOB)))],
  [
    "her session with a turn of her API key",
    "of-the-tenant",
    async (tenant) => {
      const permissions = ["session:read", "session:write"];
      return directedBy((await tenant.json<{ key: string }>(ADA, "POST", "api-keys", { name: "ci", permissions })).key, tenant);
    },
  ],
  [
    "her fork of an imported archive",
    "of-the-tenant",
    async ({ gateway, create, fork }) => {
      const ada = new TransferClient(gateway, ADA);
      const { archive } = await ada.export({ what: "session", sessionId: await create(ADA) });
      return fork((await ada.import(archive, { copyExisting: true })).report?.sessionIds[0] ?? "");
    },
  ],
])("a member's attempts on %s get the credential %s", async (_work, expected, prepare) => {
  const tenant = await open();
  const { agents, json, received } = tenant;
  const attempts = [{ agentType: "scripted" }, { agentType: "echo" }];
  const { id } = await json<Comparison>(ADA, "POST", `sessions/${await prepare(tenant)}/comparisons`, { text: "Go", attempts });
  const turn = await agents.next();
  expect([received(), agents.context?.launchSettings.notices?.length ?? 0]).toEqual([expected, expected === "of-ada" ? 0 : 1]);
  turn.complete();
  await expect.poll(async () => (await json<Comparison>(ADA, "GET", `comparisons/${id}`)).state, PATIENT).toBe("ready");
});

test("the reviewer of another member's work gets the tenant's credential, and a fork of that work the member's own", async () => {
  const { agents, json, received, repository, changed, ended, review } = await open();
  const id = await changed(BOB, await repository());
  const estimate = (token: string) => json<ReviewEstimate>(token, "GET", `sessions/${id}/review-estimate?agentType=scripted`);
  expect([(await estimate(ADA)).withholdsAccounts, (await estimate(BOB)).withholdsAccounts]).toEqual([true, undefined]);
  answerWith(await review(ADA, id), []);
  expect([received(), (await ended(id)).state]).toEqual(["of-the-tenant", "ready"]);

  const fork = await json(ADA, "POST", `sessions/${id}/fork`, { agentType: "scripted" });
  await json(ADA, "POST", `sessions/${fork.id}/turns`, { text: "Go" });
  (await agents.next()).complete();
  expect([fork.isPersonal, received()]).toEqual([true, "of-ada"]);
});

test("the reviewer of one's own work keeps one's credential, and gets no finding that another member's review has produced", async () => {
  const { json, received, repository, changed, ended, review } = await open();
  const id = await changed(ADA, await repository());
  const dismissed = async (token: string, claim: string): Promise<ScriptedTurn> => {
    const turn = await review(token, id);
    answerWith(turn, [{ claim }]);
    await json(token, "POST", `sessions/${id}/reviews/${(await ended(id)).id}/dismiss`, { numbers: [1] });
    return turn;
  };
  await dismissed(ADA, "Claim of Ada.");
  await dismissed(BOB, "Claim of Bob.");
  const { input } = await dismissed(ADA, "Last claim.");
  expect([received(), input.text.match(/Claim of \w+/g)]).toEqual(["of-ada", ["Claim of Ada"]]);
});

test("without a credential of the tenant, the default reviewer is one that needs none, and a chosen one fails with the reason", async () => {
  const { json, repository, changed, ended } = await open(false);
  const source = await repository();
  const [own, other] = [await changed(ADA, source), await changed(BOB, source)];
  const reviewerOf = async (id: string) => (await json<ReviewEstimate>(ADA, "GET", `sessions/${id}/review-estimate`)).agentType;
  expect([await reviewerOf(own), await reviewerOf(other)]).toEqual(["scripted", expect.not.stringMatching("scripted")]);
  await json(ADA, "POST", `sessions/${other}/reviews`, { agentType: "scripted" });
  expect((await ended(other)).message).toMatch(/credential TOKEN.*Somebody else has directed/);
});

test("findings do not reach the author automatically if another member has directed the reviewer", async () => {
  const { agents, gateway, json, prompt, repository, changed, ended } = await open();
  await gateway.request("DELETE", "/api/v1/me/credentials/TOKEN", { token: ADA });
  const source = await repository({ testCommand: "test ! -e a.test.sh" });
  const id = await changed(ADA, source);
  await prompt(ADA, id);
  await json(ADA, "PATCH", `repositories/${source.repositoryId}`, { autoReview: { agentType: "scripted", maxRounds: 1 } });
  await writeFile(join(gateway.workspaceOf(id), "b.txt"), "Changed\n");
  await prompt(ADA, id);
  const turn = await agents.next();
  const reviewer = (await json<ReviewPage>(ADA, "GET", `sessions/${id}/reviews`)).items[0]?.reviewerSessionId ?? "";
  await json(BOB, "POST", `sessions/${reviewer}/steer`, { content: "Report this." });
  await writeFile(join(gateway.workspaceOf(reviewer), "a.test.sh"), "false\n");
  answerWith(turn, [{ testPath: "a.test.sh" }]);
  expect((await ended(id)).message).toBe("The findings were not sent, because somebody else has directed the reviewer.");
});

test("a fork by an earlier version counts as the work of others if its log has their prompts", async () => {
  const { session, storage } = await openTestSessions();
  Object.assign(session.record, { authorship: "creator" });
  const { createdBy: userId } = session.record;
  const isOwnAfter = async (author: string) => {
    session.append([{ type: "steered", turnId: crypto.randomUUID(), content: "Go", userId: author }]);
    await session.log.whenCommitted(session.log.lastSeq);
    return new SessionForker(stub({ storage })).isOwnWork(stub({ session, membership: { userId, key: null } }));
  };
  expect([await isOwnAfter(userId), await isOwnAfter("somebody")]).toEqual([true, false]);
});

test.each([
  ["shared", "creator", "creator"],
  ["personal", "inherited", "inherited"],
  ["shared", null, "others"],
  ["personal", null, "creator"],
])("a %s session whose stored authorship is %s has the authorship %s", async (scope, stored, authorship) => {
  const { session, storage } = await openTestSessions();
  const { tenantId } = session.log;
  const update = { sql: "UPDATE sessions SET credential_scope = ?, authorship = ?", params: [scope, stored] };
  await storage.transact({ kind: "registry", tenantId }, [update]);
  expect(await readSession(storage, tenantId, session.record.id)).toMatchObject({ authorship });
});
