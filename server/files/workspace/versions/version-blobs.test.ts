import { hash, randomBytes } from "node:crypto";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { expect, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { versionBlobs } from "../../../sessions/git/checkpoint-files.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { writeWorkspaceFile } from "../workspace.ts";
import { WHOLE_BYTES } from "./version-blobs.ts";

test("the versions of a large file share their pieces, also in a copy", async () => {
  const layout = new Layout(await temporaryFolder());
  const [blobs, copy] = [versionBlobs(layout, "one"), versionBlobs(layout, "copy")];
  const log = randomBytes(3 * WHOLE_BYTES + 3);
  const contents = [2, 1, 0].map((missing) => log.subarray(0, log.length - missing));
  const hashes = contents.map((content) => hash("sha256", content));
  for (const [index, content] of contents.entries()) {
    await writeWorkspaceFile(layout.workspace("one"), "log", content);
    const kept = await blobs.keepFile(layout.workspace("one"), "log", { last: hashes[index - 1], object: undefined });
    expect(kept).toEqual({ size: content.length, hash: hashes[index], mode: "file" });
  }
  await blobs.copyTo(copy, new Set(hashes), false);
  expect(await readdir(join(layout.session("copy"), "blobs", "pieces"))).toHaveLength(3 + 3);
  const read = await Promise.all(hashes.map((one) => copy.open(one).then(async (file) => file && hash("sha256", await buffer(file)))));
  expect(read).toEqual(hashes);
});
