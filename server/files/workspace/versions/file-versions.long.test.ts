import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, open, rename, rm, symlink, truncate, unlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import { useSample } from "../../../../scripts/test/sample.ts";
import { entriesBelow } from "../../../core/util/files.ts";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Work } from "../testing/work.ts";

const sample = useSample();

/** Returns a folder outside of the workspace, with the file `secret`. */
async function outsideFolder(): Promise<string> {
  const folder = await temporaryFolder();
  await writeFile(join(folder, "secret"), "secret");
  return folder;
}

const sha256 = (bytes: Buffer | string) => createHash("sha256").update(bytes).digest("hex");

test("a file with unchanged content has no new version, even if it was rewritten", async () => {
  const work = await Work.begin(useGateway);
  await work.turn(() => work.write("file", "same"));
  expect(await work.turn(async () => undefined)).toEqual([]);
  expect(await work.turn(() => work.write("file", "same"))).toEqual([]);
  expect(
    await work.turn(async () => {
      await work.write("other", "same");
      await rename(work.at("other"), work.at("file"));
    }),
  ).toEqual([]);
  expect(await work.iterations("file")).toEqual([1]);
});

test("only the content at the end of a turn is stored", async () => {
  const work = await Work.begin(useGateway);
  const changes = await work.turn(async () => {
    await work.write("file", "draft");
    await work.write("scratch", "x");
    await unlink(work.at("scratch"));
    await work.write("file", "final");
  });
  expect(changes).toMatchObject([{ path: "file", iteration: 1, hash: sha256("final") }]);
});

test("replacing a file by a folder, or a folder by a file, is reported as changes of files", async () => {
  const work = await Work.begin(useGateway);
  await work.turn(() => Promise.all([work.write("a", "file"), work.write("b/inner", "file")]));
  const changes = await work.turn(async () => {
    await unlink(work.at("a"));
    await work.write("a/inner", "new");
    await rm(work.at("b"), { recursive: true });
    await work.write("b", "new");
  });
  expect(changes.map(({ path, change }) => `${path} ${change}`).sort()).toEqual([
    "a deleted",
    "a/inner created",
    "b created",
    "b/inner deleted",
  ]);
});

test("folders of tools are ignored, even if the agent writes to them through the gateway", async () => {
  const work = await Work.begin(useGateway);
  const passedOver = ["node_modules/a/index.js", ".git/HEAD", "deep/node_modules/b", ".venv/x", "__pycache__/x", ".cache/x"];
  const changes = await work.turn(async ({ output }) => {
    for (const path of [...passedOver, "node_modules.txt", ".gitignore", "src/a.js"]) {
      await work.write(path, path);
      await output.wroteFile(path);
    }
  });
  expect(changes.map(({ path }) => path).sort()).toEqual([".gitignore", "node_modules.txt", "src/a.js"]);
  expect(await work.turn(async () => undefined)).toEqual([]);
});

test("folders excluded by .gitignore are ignored; excluded files and re-included folders are not", async () => {
  const work = await Work.begin(useGateway);
  await work.write(".gitignore", "/dist/\nbuild\n*.log\nvendor/*\n!vendor/own/\n");
  await work.write("packages/a/.gitignore", "!build\nout/\n");
  const passedOver = ["dist/x", "build/x", "deep/build/x", "packages/a/out/x", "vendor/other/x"];
  const kept = ["debug.log", "src/dist/x", "packages/a/build/x", "packages/b/out/x", "vendor/own/x"];
  const changes = await work.turn(async ({ output }) => {
    for (const path of [...passedOver, ...kept]) await work.write(path, path);
    for (const path of passedOver) await output.wroteFile(path);
  });
  expect(changes.map(({ path }) => path).sort()).toEqual(kept.sort());
});

test("a turn can store thousands of file versions", async () => {
  const work = await Work.begin(useGateway);
  const folders = Array.from({ length: sample.size(20, 30) }, (_, folder) =>
    Array.from({ length: 100 }, (_, file) => `many/${folder}/${file}.txt`),
  );
  const changes = await work.turn(async () => {
    for (const paths of folders) await Promise.all(paths.map((path) => work.write(path, path)));
  });
  expect(changes).toHaveLength(folders.flat().length);
  expect((await work.version("many/19/99.txt", 1)).toString()).toBe("many/19/99.txt");
});

test("of a clone with thousands of files, only those that a turn changes are reported", async () => {
  const work = await Work.begin(useGateway);
  for (let folder = 0; folder < sample.size(20, 50); folder++) {
    await Promise.all(Array.from({ length: 100 }, (_, file) => work.write(`f${folder}/${file}`, `${folder} ${file}`)));
  }
  expect(await work.turn(() => work.write("f1/1", "new"))).toMatchObject([{ path: "f1/1", iteration: 2, change: "modified" }]);
});

test("files that cannot be stored are reported, and the others are stored", async () => {
  const work = await Work.begin(useGateway);
  const blobs = join(work.gateway.dataDir, "sessions", work.sessionId, "blobs");
  const lost = sha256("lost");
  await work.turn(() => work.write("first", "first"));
  // A file in the place of the folder for the version.
  await writeFile(join(blobs, lost.slice(0, 2)), "");
  const changes = await work.turn(() => Promise.all([work.write("a", "a"), work.write("lost", "lost"), work.write("z", "z")]));
  expect(changes.map(({ path }) => path).sort()).toEqual(["a", "z"]);
  expect(await work.client.next("files_skipped")).toMatchObject({ count: 1, reason: "storage" });
  await rm(join(blobs, lost.slice(0, 2)));
  expect(await work.turn(async () => undefined)).toMatchObject([{ path: "lost", iteration: 1 }]);
});

test("a file written through a link is reported with the path of its target", async () => {
  const work = await Work.begin(useGateway);
  const changes = await work.turn(async ({ output }) => {
    await work.write("real/file", "x");
    await symlink("real", work.at("link"));
    await output.wroteFile("link/file");
    await output.wroteFile("./real//file");
  });
  expect(changes).toMatchObject([{ path: "real/file", iteration: 1, change: "created" }, { path: "link" }]);
  expect(await work.turn(async () => undefined)).toEqual([]);
});

test("links are stored, and not followed", async () => {
  const work = await Work.begin(useGateway);
  const outside = await outsideFolder();
  const changes = await work.turn(async () => {
    await mkdir(work.at(""), { recursive: true });
    await symlink(join(outside, "secret"), work.at("out"));
    await symlink(outside, work.at("folder"));
    await symlink("nothing", work.at("dangling"));
    await work.write("file", "x");
  });
  expect(changes.map(({ path }) => path).sort()).toEqual(["dangling", "file", "folder", "out"]);
  expect(String(await work.version("out", 1))).toBe(join(outside, "secret"));
});

test("if the agent replaces the workspace by a link, nothing is stored", async () => {
  const work = await Work.begin(useGateway);
  const changes = await work.turn(async () => {
    await rm(work.at(""), { recursive: true, force: true });
    await symlink(await outsideFolder(), work.at("").replace(/\/$/, ""));
  });
  expect(changes).toEqual([]);
  for (const message of [{ type: "list_files" }, { type: "read_file", path: "secret" }, { type: "file_history", path: "secret" }]) {
    expect(await work.client.refusal({ ...message, sessionId: work.sessionId })).toBe("PATH_OUTSIDE_WORKSPACE");
  }
});

test("equal content is stored once, and no temporary files remain", async () => {
  const work = await Work.begin(useGateway);
  await work.turn(() => Promise.all(Array.from({ length: 10 }, (_, index) => work.write(`file-${index}`, "the same"))));
  const blobs = join(work.gateway.dataDir, "sessions", work.sessionId, "blobs");
  const files = (await entriesBelow(blobs)).filter((entry) => entry.isFile());
  expect(files.map(({ name }) => name)).toEqual([sha256("the same")]);
});

test("a file of the maximum size is stored; of a larger one, only size and hash are recorded", async () => {
  const work = await Work.begin(useGateway);
  const sparse = async (path: string, bytes: number) => {
    await (await open(work.at(path), "w")).close();
    await truncate(work.at(path), bytes);
  };
  const changes = await work.turn(async () => {
    await sparse("kept", LIMITS.iterationBytes);
    await sparse("recorded", LIMITS.iterationBytes + 1);
  });
  const byPath = Object.fromEntries(changes.map((change) => [change.path, change]));
  const zeros = Buffer.alloc(LIMITS.iterationBytes + 1);
  const created = (size: number) => ({ size, hash: sha256(zeros.subarray(0, size)), change: "created" });
  expect(byPath["kept"]).toMatchObject(created(LIMITS.iterationBytes));
  expect(byPath["recorded"]).toMatchObject(created(LIMITS.iterationBytes + 1));
  const blob = (hash = "") => join(work.gateway.dataDir, "sessions", work.sessionId, "blobs", "lists", hash);
  expect(existsSync(blob(byPath["kept"]?.hash))).toBe(true);
  expect(existsSync(blob(byPath["recorded"]?.hash))).toBe(false);
  for (const path of ["kept", "recorded"]) {
    const { size = 0, hash = "" } = byPath[path] ?? {};
    const about = { sessionId: work.sessionId, path };
    expect(await work.client.request({ type: "file_history", ...about }, "file_history")).toMatchObject({
      iterations: [{ iteration: 1, size, hash }],
    });
    expect(await work.client.refusal({ type: "read_file", ...about })).toBe("FILE_TOO_LARGE");
    expect(await work.client.refusal({ type: "file_at_iteration", ...about, iteration: 1 })).toBe("FILE_TOO_LARGE");
  }
});

test.each([
  ["that is no text", Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0xff]), "base64"],
  ["of text", Buffer.from("grüße\n"), "utf8"],
])("a file %s is sent with the right encoding, in current and stored versions, over WebSocket and REST", async (_name, bytes, encoding) => {
  const work = await Work.begin(useGateway);
  await work.turn(() => work.write("folder/a file", bytes));
  const { sessionId, client, gateway } = work;
  const contents = { path: "folder/a file", content: bytes.toString(encoding as BufferEncoding), encoding, size: bytes.length };
  const about = { sessionId, path: "folder/a file" };
  const files = `/api/v1/sessions/${sessionId}/files`;
  const rest = async (path: string) => (await gateway.request("GET", `${files}/${path}path=folder/a%20file`)).json();
  expect(await client.request({ type: "read_file", ...about }, "file_content")).toMatchObject({ ...contents, hash: sha256(bytes) });
  expect(await rest("content?")).toMatchObject({ ...contents, hash: sha256(bytes) });
  await work.write("folder/a file", "changed");
  expect(await client.request({ type: "file_at_iteration", ...about, iteration: 1 }, "file_content")).toMatchObject(contents);
  expect(await rest("at/1?")).toMatchObject(contents);
});

test("listings have the latest iteration of each file", async () => {
  const work = await Work.begin(useGateway);
  await work.turn(() => Promise.all([work.write("a/file", "1"), work.write("ab/file", "1"), work.write("a%/file", "1")]));
  await work.turn(() => work.write("a/file", "2"));
  await work.write("a/unkept", "x");
  const list = async (path: string, depth: number) =>
    (await work.client.request({ type: "list_files", sessionId: work.sessionId, path, depth }, "file_list")).entries.map(
      ({ path, iteration }) => [path, iteration],
    );
  expect(await list("a", 1)).toEqual([
    ["a/file", 2],
    ["a/unkept", undefined],
  ]);
  expect(await list("", 2)).toEqual([
    ["a", undefined],
    ["a%", undefined],
    ["a%/file", 1],
    ["a/file", 2],
    ["a/unkept", undefined],
    ["ab", undefined],
    ["ab/file", 1],
  ]);
});
