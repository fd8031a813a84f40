import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { ArchiveManifest } from "../../../../generated/gateway/archive-validators.js";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { hasMoreValues } from "../../../core/util/json.ts";
import { newRecord } from "../../../sessions/session-record.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Tally } from "../tally.ts";
import { archiveOf } from "../testing/archives.ts";
import { pathDefect } from "./archive-format.ts";
import { checkedJson } from "./checked-json.ts";
import { hasDiskSpace } from "./disk-space.ts";
import { ListedEntries } from "./listed-entries.ts";
import { buildLog } from "./session-builder.ts";
import { type ZipEntry, ZipReader } from "./zip-reader.ts";

/* Small inputs that would take much memory, time or disk space. */

test("JSON with too many values is not parsed, and what is in texts does not count", () => {
  const texts = ['[{}, "a,{\\",["]', "{}"];
  expect([hasMoreValues(texts, 3), hasMoreValues(texts, 4)]).toEqual([true, false]);
  const manifest = `{"entries":[${"{},".repeat(LIMITS.archiveJsonValues / 2)}{}]}`;
  expect(() => checkedJson(manifest, ArchiveManifest)).toThrow("more than 4000000 values");
});

test("paths have a limited depth, and the folders of an archive a limited number", async () => {
  expect([pathDefect(`${"a/".repeat(99)}a`), pathDefect(`${"a/".repeat(100)}a`)]).toEqual([null, "The path has more than 100 parts."]);
  const folder = await temporaryFolder();
  await writeFile(join(folder, "a.zip"), await archiveOf({}));
  const limits = { ...LIMITS, archiveEntries: 4 };
  const zip = await ZipReader.open(join(folder, "a.zip"), limits);
  onTestFinished(() => zip.close());
  const job = new AbortController();
  const context = { layout: new Layout(folder), limits, tally: new Tally(), checkAborted: () => job.signal.throwIfAborted() };
  const entries = await ListedEntries.open(zip, zip.entries[0] as ZipEntry, { ...context, usedIds: async () => [] });
  for (const path of ["a/b/c", "a/b", "a/b/d"]) entries.makeFolder(join(folder, path));
  expect(() => entries.makeFolder(join(folder, "e"))).toThrow("more than 4 folders");
  job.abort();
  expect(() => entries.makeFolder(join(folder, "e"))).toThrow("aborted");
  expect(hasDiskSpace(folder, Number.MAX_SAFE_INTEGER)).toBe(false);
});

test("a turn with endlessly many open tool calls costs its session", async () => {
  const session = { agentType: "echo", name: "a", projectId: null, metadata: {}, cwd: null, createdBy: "ada" };
  const draft = { staging: new Layout(await temporaryFolder()), tenantId: "acme", record: newRecord("s", session, 1), originalId: "s" };
  const building = buildLog(draft, (append) => {
    append({ type: "turn_started", turnId: "t", text: "", userId: "ada" }, 1);
    for (let count = 0; count <= 5000; count++) append({ type: "tool_call_start", turnId: "t", toolCallId: `${count}`, toolName: "t" }, 1);
  });
  await expect(building).rejects.toThrow("more than 5000 tool calls");
});
