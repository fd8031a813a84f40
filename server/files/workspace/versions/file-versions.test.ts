import { hash, randomBytes } from "node:crypto";
import { unlink, writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { useGateway } from "../../../test/fixtures/shared-gateway.ts";
import { Work } from "../testing/work.ts";

test("every file version can be read back unchanged, also after a restart", async () => {
  let work = await Work.begin();
  const versions = [Buffer.from("first"), randomBytes(300_000), Buffer.alloc(0), Buffer.from("\ufefffourth\r\n"), Buffer.from("first")];
  for (const [index, bytes] of versions.entries()) {
    const changes = await work.turn(() => work.write("deep/er/file", bytes));
    const change = index === 0 ? "created" : "modified";
    expect(changes).toEqual([{ path: "deep/er/file", iteration: index + 1, size: bytes.length, hash: hash("sha256", bytes), change }]);
  }
  for (const again of [false, true]) {
    if (again) work = await work.restart();
    for (const [index, bytes] of versions.entries()) expect((await work.version("deep/er/file", index + 1)).equals(bytes)).toBe(true);
    expect(await work.iterations("deep/er/file")).toEqual([1, 2, 3, 4, 5]);
  }
});

test("a change of the same size immediately after a capture is detected", async () => {
  const work = await Work.begin(useGateway);
  const file = "file";
  await work.turn(async ({ output }) => {
    for (let count = 100; count < 130; count++) {
      await work.write(file, `version ${count}`);
      await output.wroteFile(file);
      // Written in place, so that the inode stays the same, and with the same timestamp.
      await writeFile(work.at(file), `Version ${count}`, { flag: "r+" });
      await output.wroteFile(file);
    }
    await writeFile(work.at(file), "the last", { flag: "r+" });
  });
  expect(await work.iterations(file)).toHaveLength(61);
  expect((await work.version(file, 61)).toString()).toContain("the last");
  expect((await work.version(file, 60)).toString()).toBe("Version 129");
});

test("the iterations of a deleted file continue when it is created again, also after a restart", async () => {
  let work = await Work.begin();
  await work.turn(() => work.write("file", "one"));
  expect(await work.turn(() => unlink(work.at("file")))).toEqual([
    { path: "file", iteration: 1, size: 0, hash: hash("sha256", "one"), change: "deleted" },
  ]);
  expect(await work.client.refusal({ type: "read_file", sessionId: work.sessionId, path: "file" })).toBe("FILE_NOT_FOUND");
  expect((await work.version("file", 1)).toString()).toBe("one");
  work = await work.restart();
  expect(await work.turn(async () => undefined)).toEqual([]);
  expect(await work.turn(() => work.write("file", "one"))).toMatchObject([{ iteration: 2, change: "created" }]);
  await work.turn(() => work.write("file", "three"));
  expect(await work.iterations("file")).toEqual([1, 2, 3]);
  expect((await work.version("file", 3)).toString()).toBe("three");
});
