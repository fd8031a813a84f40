import { randomBytes, randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { ObjectStore } from "../../../core/storage/file-store/object-store.ts";
import { locate } from "../../../core/util/byte-path.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { FolderScan, type Stamps } from "./folder-scan.ts";
import { MAX_SEGMENTS, Manifest } from "./manifest.ts";
import { packFolder } from "./pack-folder.ts";
import { DamagedFilesError, SegmentReader } from "./segment-reader.ts";
import { selectFiles } from "./selection.ts";
import { unpackFolder } from "./unpack-folder.ts";

async function createFolder() {
  const root = await temporaryFolder();
  const [layout, manifest, file] = [new Layout(root), new Manifest(), join(root, "segment")];
  const open: ObjectStore["open"] = async (_tenantId, hash, { range } = {}) =>
    fs.createReadStream(join(root, hash), { start: range?.first, end: range?.last });
  const reader = new SegmentReader({ open }, "acme");
  const at = (path: string) => locate(layout.session("s"), path);
  let known: Stamps = new Map();
  return {
    root,
    manifest,
    at,
    write(path: string, content: string | Buffer) {
      fs.mkdirSync(at(dirname(path)), { recursive: true });
      fs.writeFileSync(at(path), content);
    },
    /** Returns the size of the segment. */
    async pack(afterListing = () => {}) {
      const [scan, selection] = [(await FolderScan.of(layout, "s")) as FolderScan, await selectFiles(layout, "s", [])];
      const listing = await scan.list(known, selection.omits);
      afterListing();
      const { segment, stamps } = await packFolder({ scan, selection, checkpoints: "", manifest, listing, file });
      known = stamps;
      if (segment !== null) fs.renameSync(file, join(root, segment.hash));
      return segment?.bytes ?? 0;
    },
    async unpack() {
      const folder = join(root, randomUUID());
      await unpackFolder({ reader, manifest: await reader.manifest(manifest.segments), folder, mirror: null });
      return (path: string) => locate(folder, path);
    },
  };
}

test("modes, times, links, empty folders and odd names return, and an edit costs only its chunks", async () => {
  const { root, manifest, at, write, pack, unpack } = await createFolder();
  const [large, odd] = [randomBytes(1_500_000), "workspace/\xff\n\\ name"];
  for (const [path, content] of Object.entries({ "workspace/large": large, [odd]: "", "workspace/kind/file": "x" })) write(path, content);
  fs.mkdirSync(at("workspace/empty"), 0o500);
  fs.chmodSync(at(odd), 0o751);
  fs.utimesSync(at(odd), 1000, 1000.25);
  fs.symlinkSync(root, at("workspace/link"));
  await pack();
  expect(await pack()).toBe(0);
  const edited = Buffer.concat([large.subarray(0, 700_000), Buffer.from("new"), large.subarray(700_000)]);
  write("workspace/large", edited);
  fs.rmSync(at("workspace/kind"), { recursive: true });
  write("workspace/kind", "file");
  expect(await pack()).toBeLessThan(60_000);

  const copy = await unpack();
  expect(fs.readFileSync(copy("workspace/large")).equals(edited)).toBe(true);
  expect([fs.readFileSync(copy("workspace/kind"), "utf8"), fs.readlinkSync(copy("workspace/link"))]).toEqual(["file", root]);
  const { mode, mtimeMs } = fs.statSync(copy(odd));
  expect([mode, Math.floor(mtimeMs), fs.statSync(copy("workspace/empty")).mode]).toEqual([0o100751, 1_000_250, 0o40500]);
  fs.writeFileSync(join(root, manifest.segments[0]?.hash ?? ""), "damage", { flag: "r+" });
  await expect(unpack()).rejects.toThrow(DamagedFilesError);
});

test("a link that replaces a listed folder is not followed", async () => {
  const { root, manifest, at, write, pack } = await createFolder();
  write("workspace/folder/file", "own");
  fs.writeFileSync(join(root, "file"), "foreign");
  await pack(() => {
    fs.rmSync(at("workspace/folder"), { recursive: true });
    fs.symlinkSync(root, at("workspace/folder"));
  });
  expect([manifest.numbers.size, manifest.entries.get("workspace/folder")?.target]).toEqual([0, root]);
});

test("a glance finds changes of the home, and gives up at others", async () => {
  const { root, at, write } = await createFolder();
  for (const path of ["workspace/file", "home/old"]) write(path, "text");
  fs.mkdirSync(at("workspace/.git"));
  const scan = (await FolderScan.of(new Layout(root), "s")) as FolderScan;
  const { stamps } = await scan.list(new Map(), () => false);
  fs.renameSync(at("home/old"), at("home/new"));
  const glanced = await scan.glance(stamps, () => false);
  expect(["home/old", "home/new", "workspace/file"].map((path) => glanced?.stamps.has(path))).toEqual([false, true, true]);
  fs.rmdirSync(at("workspace/.git"));
  expect(await scan.glance(stamps, () => false)).toBeNull();
});

test("a scan names the files and folders that it cannot read, but not a missing workspace", async () => {
  const { root, at, write } = await createFolder();
  for (const path of ["home/kept", "home/lost-file", "home/lost-folder/file"]) write(path, "text");
  const scan = (await FolderScan.of(new Layout(root), "s")) as FolderScan;
  // Permissions do not stop root, so the entries are removed once they are listed.
  const { changed } = await scan.list(new Map(), (path) => {
    if (path.includes("lost")) fs.rmSync(at(path), { recursive: true });
    return false;
  });
  for (const found of changed) if (found.stats.isFile()) await scan.read(found, async () => true);
  expect([...scan.unreadable].sort()).toEqual(["home/lost-file", "home/lost-folder"]);
});

test("sign-ins, caches, locks and scratch files stay out", async () => {
  const { write, pack, unpack } = await createFolder();
  const omitted = ["home/.codex/auth.json", "home/.npm/_cacache/a", "home/copied", "workspace/.git/index.lock", "git-1/index"];
  const kept = ["home/.codex/sessions/a", "workspace/yarn.lock", "workspace/node_modules/a"];
  for (const path of [...omitted, ...kept]) write(path, "text");
  write("home.json", '{"settings":["copied"]}');
  write("home/.claude.json", '{"primaryApiKey":"made-up","theme":"dark"}');
  await pack();
  const copy = await unpack();
  expect([...omitted, ...kept].filter((path) => fs.existsSync(copy(path)))).toEqual(kept);
  expect(JSON.parse(fs.readFileSync(copy("home/.claude.json"), "utf8"))).toEqual({ theme: "dark" });
});

test("a long chain keeps its large segments, and one that is mostly unused keeps none", () => {
  const manifest = new Manifest();
  const add = (bytes: number) => manifest.segments.push({ hash: "", bytes, index: [] });
  for (const bytes of [10, 5000, ...Array<number>(MAX_SEGMENTS - 3).fill(10)]) add(bytes);
  expect(manifest.segmentsToKeep()).toBe(MAX_SEGMENTS - 1);
  add(10);
  expect(manifest.segmentsToKeep()).toBe(2);
  manifest.apply(["chunk", "unused", 20 * 1024 * 1024]);
  expect(manifest.segmentsToKeep()).toBe(0);
});
