import { existsSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { StepRequest } from "../../features/search/index/calls.ts";
import { LARGE } from "../../features/search/index/indexes.ts";
import { fileOf } from "../../features/search/testing/indexed-texts.ts";
import { ask, bracketed, PATIENT, startSearchedGateway } from "../../features/search/testing/searched-gateway.ts";
import { startModel } from "../../features/search/testing/test-model.ts";
import { ADA, apiOf, formWith } from "../../features/tenants/testing/test-tenants.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { importFolder } from "../move/import-folder.ts";
import { startPooler } from "../testing/pooler.ts";
import { type ClusterGateway, startTestCluster } from "../testing/test-cluster.ts";
import { INDEX_LOCK, inTenant } from "./index-tables.ts";
import { runStep } from "./run-step.ts";
import { abandonedIndexes } from "./shared-indexes.ts";

test("each gateway finds what was written at another; a text is embedded once, and its vector is deleted with it", async () => {
  const [model, cluster, dataDir] = await Promise.all([startModel(), startTestCluster(), temporaryFolder()]);
  const options = { withTokens: true, config: { embedding: { url: model.url, model: "small", apiKey: "key" } } };
  const pooled = { DATABASE_URL: await startPooler(cluster.databaseUrl) };
  await mkdir(join(dataDir, "search"));
  const [a, b] = await Promise.all([cluster.start(options), cluster.start({ ...options, dataDir, env: pooled })]);
  expect(existsSync(join(dataDir, "search"))).toBe(false);
  const found = async ({ url }: { url: string }, q: string, meaning = "false") =>
    (await ask(url, "/search", { q, meaning })).items.flatMap(({ role, snippet }) => (role === "agent" ? [] : bracketed(snippet))).sort();
  const client = await a.connect(ADA);
  const sessionId = await client.createSession("echo", { name: "Talk" });
  await client.join(sessionId);
  await client.runTurn(sessionId, "My car is broken");
  const ada = apiOf(b.url, ADA);
  await ada("POST", "files", formWith("note.txt", "A broken window"));
  await Promise.all([a, b].map(async (each) => expect(await found(each, "broken")).toEqual(["A [broken] window", "My car is [broken]"])));
  const { turnId } = await client.runTurn(sessionId, "The puppy barks");
  await expect.poll(() => found(b, "dog", "true"), PATIENT).toEqual(["The puppy barks"]);
  await ada("POST", `sessions/${sessionId}/rewind`, { turnId });
  expect(await found(a, "puppy", "true")).toEqual([]);

  await a.close();
  await cluster.query("UPDATE search_progress SET format = 0");
  expect(await found(b, "automobile", "true")).toEqual(["My car is broken"]);
  expect((await ada("PATCH", `sessions/${sessionId}`, { visibility: "private" })).status).toBe(200);
  expect(await found(b, "automobile", "true")).toEqual(["My car is broken"]);
  await ada("DELETE", `sessions/${sessionId}`);
  expect(await found(b, "broken")).toEqual(["A [broken] window"]);
  expect(await cluster.query("SELECT FROM search_vectors")).toHaveLength(1);
  expect(model.texts.filter((text) => /broken|barks/.test(text)).sort()).toEqual([
    "My car is broken",
    "The puppy barks",
    "note.txt A broken window",
  ]);
});

test("after an import, each member gets the answers of the single gateway", async () => {
  const { gateway, converse, call } = await startSearchedGateway({ isPrivate: true });
  await gateway.connect("acme~ben");
  const { sessionId } = await converse(["A heron\0 flies", "全文搜索引擎"], { name: "Birds" });
  await call("POST", `/sessions/${sessionId}/fork`, { name: "Herons" });
  await converse(["The heron hides in heroic silence"], { name: "Mine", visibility: "private" });
  const queries = ["hero", '"heron flies"', "搜索", "ilenc", "birds"];
  const answers = (url: string, token: string) =>
    Promise.all(queries.flatMap((q) => ["/search", "/search/suggest"].map((path) => ask(url, path, { q }, token))));
  const expected = [await answers(gateway.url, ADA), await answers(gateway.url, "acme~ben")];
  expect(expected.map((pages) => JSON.stringify(pages).includes("heroic"))).toEqual([true, false]);
  await gateway.close();
  const cluster = await startTestCluster();
  await importFolder({ ...cluster, dataDir: gateway.dataDir, report: () => undefined });
  const { url } = await cluster.start({ withTokens: true });
  expect([await answers(url, ADA), await answers(url, "acme~ben")]).toEqual(expected);
});

test("one gateway writes an index at a time, and another continues when it is gone", async () => {
  const cluster = await startTestCluster();
  const [a, b] = await Promise.all([cluster.start({ withTokens: true }), cluster.start({ withTokens: true })]);
  const client = await a.connect(ADA);
  const sessionId = await client.createSession();
  await client.join(sessionId);
  await client.runTurn(sessionId, "Hello");
  await a.close();
  const { database, storage } = b.cluster;
  const c = await cluster.start({ withTokens: true });
  const step = ({ cluster: { id } }: ClusterGateway, input: Partial<StepRequest> = {}) =>
    runStep(
      { tenantId: "acme", loaded: [], applied: [], unavailable: [], upTo: LARGE.entries, isAwaited: false, ...input },
      { database, gateway: id, layout: storage.layout, onFault: (_, error) => expect.fail(error.message) },
    );
  const abandoned = (model: string | null = null) => abandonedIndexes(b.cluster, model, Date.now() + 3_600_000);
  expect(await abandoned()).toEqual([]);
  await cluster.query("UPDATE registry_journal SET sequence = $1 WHERE tenant_id = 'acme' AND type = 'turn.completed'", [LARGE.entries]);
  expect([await abandoned(), await abandonedIndexes(b.cluster, null, 0)]).toEqual([["acme"], []]);

  await inTenant(database, "acme", async (query) => {
    await query(`SELECT pg_advisory_xact_lock(${INDEX_LOCK})`);
    expect(await step(c)).toBeNull();
  });
  await b.cluster.claim({ key: `session/${sessionId}`, tenantId: "acme" });
  expect(await step(c)).toMatchObject({ behind: [], isBlocked: true, wanted: ["settings", "skills"] });
  expect(await step(c, { isAwaited: true })).toMatchObject({ behind: [sessionId] });
  expect(await step(b)).toBeNull();
  await c.close();
  expect(await abandoned()).toEqual(["acme"]);
  expect(await step(b, { loaded: [["skills", [fileOf("outdated")]]] })).toMatchObject({ wanted: ["settings", "skills"] });
  expect((await ask(b.url, "/search", { q: "hello", type: "message" })).total).toBe(2);
  expect([await abandoned(), await abandoned("new model")]).toEqual([[], ["acme"]]);
});
