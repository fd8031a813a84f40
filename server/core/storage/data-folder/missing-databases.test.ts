import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { Layout } from "./layout.ts";
import { missingDatabases } from "./missing-databases.ts";

test("a database is missing only if other files show that it has existed", async () => {
  const layout = new Layout(await temporaryFolder());
  const missingAfter = async (...paths: string[]) => {
    for (const path of paths.map((each) => join(layout.root, each))) {
      await mkdir(dirname(path), { recursive: true });
      await writeFile(path, "");
    }
    return missingDatabases(layout);
  };
  expect([await missingAfter(), await missingAfter("tenants/notes.txt")]).toEqual([[], []]);
  const databases = ["identity/identity.db", "concordance", "tenants/acme/registry.db"];
  expect(await missingAfter("identity/secrets.json", "concordance-keys.json", "tenants/acme/search.db")).toEqual(databases);
  expect(await missingAfter(...databases)).toEqual([]);
});
