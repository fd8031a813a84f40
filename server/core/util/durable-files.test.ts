import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { createFileOnce } from "./durable-files.ts";

test("all who create a file at once get the same text, and leave nothing else", async () => {
  const folder = await temporaryFolder();
  const path = join(folder, "secret");
  const texts = await Promise.all(["a", "b", "c", "d"].map((text) => createFileOnce(path, text)));
  expect(new Set(texts).size).toBe(1);
  expect(await createFileOnce(path, "later")).toBe(texts[0]);
  expect(readdirSync(folder)).toEqual(["secret"]);
  expect(statSync(path).mode & 0o777).toBe(0o600);
});
