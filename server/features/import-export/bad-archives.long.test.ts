import { randomUUID } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { useGateway } from "../../test/fixtures/shared-gateway.ts";
import { startTestGateway } from "../../test/fixtures/test-gateway.ts";
import { zipOf, zipWithNamesIn } from "../skills/testing/skill-uploads.ts";
import { archiveOf, type Entries, lines, manifestOf, renamed, sessionOf, sha256 } from "./testing/archives.ts";
import { countsOf, TransferClient } from "./testing/transfer-client.ts";

const LINK = 0o120777;

test("a dry run names each bad entry, and the import adds the rest and writes nothing outside of its folders", async () => {
  const gateway = await startTestGateway({ withTokens: true });
  const ada = new TransferClient(gateway);
  const [good, gap, outside, forged, cut, deep, twice] = Array.from({ length: 7 }, (_, at) => `0000000${at}${randomUUID().slice(8)}`) as [
    ...[string, string, string, string],
    ...[string, string, string],
  ];
  const workspace = `sessions/${good}/workspace/`;
  const changed = { type: "file_changed", iteration: 1, size: 1, hash: sha256("x"), change: "created" };
  const call = { type: "tool_call", toolCallId: "1", toolName: "t", input: JSON.parse(`${'{"a":'.repeat(200)}1${"}".repeat(200)}`) };
  const withTwoKeys = sessionOf(twice, "twice");
  const events = `sessions/${twice}/events.jsonl`;
  withTwoKeys[events] = String(withTwoKeys[events]).replace("{", '{"type":"turn_error","text":7,');
  const entries: Entries = {
    ...sessionOf(good, "good"),
    [`${workspace}kept.txt`]: "kept",
    [`${workspace}UP/UP/UP/escaped`]: "x",
    [`${workspace}kept.txt/below`]: "x",
    [`${workspace}link`]: "/etc",
    [`${workspace}bomb`]: Buffer.alloc(2 * 1024 * 1024),
    [`${workspace}tampered`]: "before",
    [`${workspace}double-1`]: "x",
    [`${workspace}${"n".repeat(300)}`]: "x",
    [`sessions/${good}/versions/${sha256("a")}`]: "b",
    [`sessions/${good}/agent.json`]: "{}",
    ...sessionOf(gap, "gap", [{ type: "text_delta", text: "x", seq: 5 }]),
    ...sessionOf(outside, "outside", [{ ...changed, path: "../../escaped" }]),
    ...sessionOf(forged, "forged", [{ type: "welcome" }]),
    ...sessionOf(cut, "cut"),
    ...sessionOf(deep, "deep", [call]),
    ...withTwoKeys,
    "roles.jsonl": lines({ name: "one", permissions: [] }, "{broken", { name: "owner", permissions: [] }, { permissions: [] }),
    "files.jsonl": lines({ id: good, name: "a", mimeType: "", hash: sha256("a"), createdBy: "b", createdAt: new Date(0).toISOString() }),
    "unknown.txt": "x",
  };
  const { [`sessions/${cut}/events.jsonl`]: _missing, ...present } = entries;
  let archive: Buffer = await zipOf({
    ...present,
    "manifest.json": manifestOf(entries).replace("UP/UP/UP", "../../.."),
    [`${workspace}link`]: { content: "/etc", mode: LINK },
    [`${workspace}tampered`]: "after!",
    [`${workspace}double-2`]: "y",
    "Xtmp/escaped": "x",
    aXXXXescaped: "x",
    unlisted: "x",
    filler: { content: "f".repeat(20_000), mode: 0o100644 },
  });
  const names = { "UP/UP/UP": "../../..", "double-2": "double-1", "Xtmp/": "/tmp/", aXXXX: "a\\..\\" };
  for (const [from, to] of Object.entries(names)) archive = renamed(archive, from, to);

  const tried = await ada.import(archive, { dryRun: true });
  const leftOut = "The session is left out.";
  const badName = "The name is too long or not valid, or another entry has taken it.";
  expect(tried.problems.map((line) => line.replace("error ", "").replace(workspace, "~/"))).toEqual([
    "/tmp/escaped The path is absolute.",
    "a/../escaped The path leads out of its folder.",
    "unlisted The manifest does not list the entry.",
    "filler The manifest does not list the entry.",
    "~/../../../escaped The path leads out of its folder.",
    `~/kept.txt/below ${badName}`,
    "~/link The entry is a link or a device, and not a regular file.",
    "~/bomb The entry is compressed more than 200 times.",
    "~/tampered The content does not match its hash in the manifest.",
    "~/double-1 The archive has several entries with this name.",
    `~/${"n".repeat(300)} ${badName}`,
    `sessions/${good}/versions/${sha256("a")} The content does not match the hash in its name.`,
    `sessions/${good}/agent.json A session has no entry with this name.`,
    `sessions/${gap}/events.jsonl:2 The event has the number 5 instead of 2. ${leftOut}`,
    `sessions/${outside}/events.jsonl:2 The path of a file leads out of the workspace. ${leftOut}`,
    expect.stringMatching(`^sessions/${forged}/events.jsonl:2 .* ${leftOut}`),
    `sessions/${cut}/events.jsonl The entry is missing from the archive. ${leftOut}`,
    `sessions/${deep}/events.jsonl:2 The JSON is nested more than 128 levels deep. ${leftOut}`,
    `files.jsonl:1 files/${sha256("a")} cannot be used. The entry is missing from the archive.`,
    "roles.jsonl:2 The text is not valid JSON.",
    "roles.jsonl:4 The field /name is required.",
    'roles.jsonl:3 The role "owner" is predefined and cannot be changed.',
    "unknown.txt The entry belongs to no item that this gateway can import.",
  ]);
  expect(await ada.sessions()).toEqual([]);
  expect(await readdir(gateway.dataDir)).not.toContain("sessions");

  const imported = await ada.import(archive);
  expect(imported.problems).toEqual(tried.problems);
  expect(countsOf(imported)).toEqual({ sessions: "2 done, 5 failed", files: "1 failed", roles: "1 done, 3 failed" });
  expect(await readdir(join(gateway.dataDir, workspace))).toEqual(["kept.txt"]);
  expect((await readdir(join(gateway.dataDir, "sessions"))).sort()).toEqual([good, twice]);
  expect((await readdir(gateway.dataDir, { recursive: true })).filter((path) => /escaped|^incoming\/./.test(path))).toEqual([]);
  expect(await ada.conversation(twice)).toEqual(["user: twice", "agent: Hello"]);

  const path = `imports/${imported.id}/problems?limit=20`;
  const { nextCursor } = await ada.call<{ nextCursor: string }>("GET", path);
  expect(await ada.call("GET", `${path}&cursor=${nextCursor}`)).toMatchObject({ items: [{ position: 4 }, {}, {}], nextCursor: null });
});

test("a file that cannot be imported at all fails with its reason, and one that was packed again in a folder does not", async () => {
  const ada = new TransferClient(await useGateway({ withTokens: true }));
  const entries = sessionOf(randomUUID(), "one");
  const cases: [content: Buffer, error: RegExp][] = [
    [(await archiveOf(entries)).subarray(0, -30), /^The ZIP archive is incomplete or damaged/],
    [await zipOf(entries), /^The archive contains neither manifest.json nor conversations.json/],
    [await archiveOf(entries, { "manifest.json": manifestOf(entries).replace('"version":1', '"version":2') }), /has version 2/],
    [Buffer.from([0x89, 0x50, 0x4e, 0x47]), /^The file is not a Diminuendo archive.* not text in UTF-8/],
  ];
  for (const [content, error] of cases)
    expect(await ada.import(content)).toMatchObject({ state: "failed", error: expect.stringMatching(error) });
  expect(await ada.sessions()).toEqual([]);
  expect((await ada.items<{ type: string }>("journal")).filter(({ type }) => type === "import.failed")).toHaveLength(cases.length);

  const inFolder = Object.entries({ ...entries, "manifest.json": manifestOf(entries) }).map(([name, text]) => [`export/${name}`, text]);
  const repacked = await ada.import(await zipOf({ export: null, ...Object.fromEntries(inFolder), "__MACOSX/._export": "x" }));
  expect([countsOf(repacked), repacked.problems]).toEqual([{ sessions: "1 done" }, []]);

  const systems = { utf8: (name: string) => `./${name.normalize("NFD")}`, cp437: (name: string) => `Büro\\${name.replaceAll("/", "\\")}` };
  for (const [encoding, rename] of Object.entries(systems)) {
    const id = randomUUID();
    const own = { ...sessionOf(id, encoding), [`sessions/${id}/workspace/Größe.md`]: "x", [`sessions/${id}/workspace/.DS_Store`]: "x" };
    const packed = Object.entries({ ...own, "manifest.json": manifestOf(own), "._manifest.json": "x" });
    const result = await ada.import(await zipWithNamesIn(encoding, Object.fromEntries(packed.map(([name, text]) => [rename(name), text]))));
    expect([countsOf(result), result.problems], encoding).toEqual([{ sessions: "1 done" }, []]);
  }

  const id = randomUUID();
  const russian = { ...sessionOf(id, "cp866"), [`sessions/${id}/workspace/Отчёт.md`]: "x" };
  const misread = await ada.import(await zipWithNamesIn("cp866", { ...russian, "manifest.json": manifestOf(russian) }));
  expect(JSON.stringify(misread.problems)).toContain("was read as CP437");
});
