import { expect, test } from "vitest";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { EARLY_HELPER_BYTES } from "./import-job.ts";
import { archiveOf, entriesOf, sessionOf } from "./testing/archives.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

test("with two threads each session and each problem is there once, and the archive has its sessions in order", async () => {
  const ada = new TransferClient(await useGateway({ withTokens: true }));
  const ids = Array.from({ length: 160 }, (_, index) => `${String(index).padStart(8, "0")}-0000-4000-8000-000000000000`);
  const [bad = "", ...good] = ids.toReversed();
  const entries = Object.assign({}, ...ids.map((id) => sessionOf(id, id)));
  const archiveWith = (bytes: number) =>
    archiveOf(entries, { unlisted: { content: "x".repeat(bytes), mode: 0o100644 }, [`sessions/${bad}/session.json`]: "{}" });
  const tried = await ada.import(await archiveWith(0), { dryRun: true });
  const imported = await ada.import(await archiveWith(EARLY_HELPER_BYTES));
  expect([countsOf(tried), tried.problems]).toEqual([countsOf(imported), imported.problems]);
  expect(countsOf(imported)).toEqual({ sessions: "159 done, 1 failed" });
  expect(imported.problems.map((line) => line.split(" ")[1])).toEqual(["unlisted", `sessions/${bad}/session.json`]);

  const exported = await entriesOf((await ada.export({ what: "sessions" })).archive);
  const names = good.reverse().flatMap((id) => [`sessions/${id}/events.jsonl`, `sessions/${id}/session.json`]);
  expect(Object.keys(exported)).toEqual([...names, "manifest.json"]);
  for (const id of good) expect(JSON.parse(String(exported[`sessions/${id}/session.json`]))).toMatchObject({ id, name: id });
});
