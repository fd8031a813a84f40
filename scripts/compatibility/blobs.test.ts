import { hash } from "node:crypto";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import { Layout } from "../../server/core/storage/data-folder/layout.ts";
import { VersionBlobs } from "../../server/files/workspace/versions/version-blobs.ts";
import { temporaryFolder } from "../../server/test/fixtures/temporary-folder.ts";
import { unpackFolder } from "./releases.ts";

test("versions in format 2 open as a file, as an object of the checkpoints, and as pieces", async () => {
  const folder = await temporaryFolder();
  unpackFolder("blobs-2", "folder", folder);
  const blobs = new VersionBlobs(new Layout(folder), "s", {
    async read(objects, use) {
      if (objects[0] === hash("sha1", "blob 8\0tracked\n")) await use(0, Readable.from([Buffer.from("tracked\n")]), 8);
    },
    lfsFile: () => "",
  });
  for (const content of ["whole\n", "tracked\n", `${"a".repeat(2 ** 20)}end\n`]) {
    const file = await blobs.open(hash("sha256", content));
    expect(file && (await text(file))).toBe(content);
  }
});
