import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Layout } from "../../core/storage/data-folder/layout.ts";
import { changeRows, readRows } from "../../test/fixtures/disk-state.ts";
import { TransferClient } from "../import-export/testing/transfer-client.ts";
import { runStep } from "./sqlite/run-step.ts";
import { indexBytes, PATIENT, startSearchedGateway } from "./testing/searched-gateway.ts";
import { startModel } from "./testing/test-model.ts";

const STEP = { tenantId: "acme", loaded: [], applied: [], unavailable: [], upTo: Number.MAX_SAFE_INTEGER, isAwaited: true };

test("an index that is lost, damaged, of another version or ahead of the journal is rebuilt while the gateway runs", async () => {
  const log: string[] = [];
  const { gateway, prompts, converse } = await startSearchedGateway({ logLevel: "warn", logTo: (line) => log.push(line) });
  const path = new Layout(gateway.dataDir).searchIndex(gateway.tenantId("acme"));
  await converse(["heron"]);
  const accidents: Record<string, () => unknown> = {
    lost: () => rmSync(path),
    emptied: () => writeFileSync(path, ""),
    replaced: () => writeFileSync(path, "no database ".repeat(1000)),
    overwritten: () => writeFileSync(path, readFileSync(path).fill(0x5a, 8192)),
    "without a table": () => changeRows(path, "DROP TABLE IF EXISTS names"),
    "another version": () => changeRows(path, "PRAGMA user_version = 7"),
    "ahead of the journal": async () => {
      changeRows(path, "UPDATE progress SET sequence = 1000; UPDATE stored_documents SET text = 'stale heron'");
      await converse([]);
    },
  };
  expect(await prompts("heron")).toEqual(["[heron]"]);
  for (const [name, accident] of Object.entries(accidents)) {
    await accident();
    expect(await prompts("heron"), name).toEqual(["[heron]"]);
  }
  expect(log.join()).toContain("rebuilding the search index");
});

test("sessions that the journal does not mention are indexed, and a damaged one does not hold up the others", async () => {
  const first = await startSearchedGateway({ isPrivate: true });
  const { dataDir } = first.gateway;
  const layout = new Layout(dataDir);
  const damaged = await first.converse(["heron damaged"]);
  await first.converse(["heron intact"]);
  await first.gateway.close();
  changeRows(layout.registry("acme"), "DELETE FROM journal; DELETE FROM journal_readers");
  writeFileSync(layout.sessionDatabase(damaged.sessionId), "no database ".repeat(1000));
  const second = await startSearchedGateway({ dataDir });
  expect(await second.prompts("heron")).toEqual(["[heron] intact"]);
});

test("a file whose content is lost is found by its name, and does not hold up the others", async () => {
  const { gateway, search } = await startSearchedGateway();
  const client = new TransferClient(gateway);
  await client.upload("heron lost", "first.txt");
  rmSync(new Layout(gateway.dataDir).objects(gateway.tenantId("acme")), { recursive: true });
  await client.upload("heron kept", "second.txt");
  expect([(await search("txt", { type: "file" })).total, (await search("heron")).total]).toEqual([2, 1]);
});

test("a deletion just before a shutdown leaves the index after the next start, without a search", async () => {
  const first = await startSearchedGateway({ isPrivate: true });
  const { dataDir } = first.gateway;
  const { sessionId } = await first.converse(["heron"]);
  await first.prompts("heron");
  await first.call("DELETE", `/sessions/${sessionId}`);
  await first.gateway.close();
  await startSearchedGateway({ dataDir });
  await expect.poll(() => indexBytes(first.gateway).includes("heron"), PATIENT).toBe(false);
});

test("a step adds no messages to a full disk, waits for a copy to end, and creates nothing for a removed tenant", async () => {
  const { gateway, converse } = await startSearchedGateway({ isPrivate: true });
  const layout = new Layout(gateway.dataDir);
  await converse(["heron"]);
  await gateway.close();
  const options = { layout, onFault: () => expect.unreachable(), durationMs: Number.POSITIVE_INFINITY, reservedBytes: 0 };
  const messages = () => readRows(layout.searchIndex("acme"), "SELECT 1 FROM documents WHERE type = 'message'").length;
  expect(await runStep(STEP, { ...options, reservedBytes: Number.POSITIVE_INFINITY })).toMatchObject({ hasMore: false, isBlocked: true });
  changeRows(layout.registry("acme"), "UPDATE sessions SET is_copying = 1");
  const lists = { ...STEP, loaded: ["skills", "settings"].map((source) => [source, []] as const) };
  expect(await runStep(lists, options)).toMatchObject({ hasMore: false, isBlocked: false, isSettled: false });
  expect(messages()).toBe(0);
  changeRows(layout.registry("acme"), "UPDATE sessions SET is_copying = 0");
  expect(await runStep(STEP, options)).toMatchObject({ isSettled: true });
  expect(messages()).toBe(2);
  rmSync(layout.tenant("acme"), { recursive: true });
  await runStep(STEP, options);
  expect(existsSync(layout.tenant("acme"))).toBe(false);
});

test("a session that changes after its events were applied stays pending until the new ones are applied too", async () => {
  const { gateway, converse } = await startSearchedGateway({ isPrivate: true });
  const layout = new Layout(gateway.dataDir);
  const { sessionId } = await converse(["heron"]);
  await gateway.close();
  const options = { layout, onFault: () => expect.unreachable(), durationMs: Number.POSITIVE_INFINITY, reservedBytes: 0 };
  // The registry knows of a turn whose events are still in the write-ahead log.
  changeRows(layout.registry("acme"), "UPDATE sessions SET last_seq = last_seq + 6");
  const applied = { ...STEP, applied: [sessionId] };
  expect(await runStep(applied, options)).toMatchObject({ behind: [sessionId] });
  // Events that are lost must not keep the index busy.
  expect(await runStep(applied, options)).toMatchObject({ behind: [] });
});

test("an index of an older format is rebuilt without embedding its texts again", async () => {
  const model = await startModel();
  const { gateway, prompts, converse } = await startSearchedGateway({
    config: { embedding: { url: model.url, model: "small", apiKey: "key" } },
  });
  const path = new Layout(gateway.dataDir).searchIndex(gateway.tenantId("acme"));
  await converse(["My car is broken"]);
  await expect.poll(() => prompts("automobile"), PATIENT).toEqual(["My car is broken"]);
  model.texts = [];
  changeRows(path, "DROP TABLE kept_vectors; PRAGMA user_version = 7");
  await converse(["The puppy barks"]);
  await expect.poll(() => prompts("dog"), PATIENT).toEqual(["The puppy barks"]);
  expect(await prompts("automobile")).toEqual(["My car is broken"]);
  expect(model.texts).not.toContain("My car is broken");
  expect(readRows(path, "SELECT * FROM kept_vectors")).toEqual([]);
});
