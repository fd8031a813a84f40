import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lockFolder } from "../../core/storage/data-folder/folder-lock.ts";
import { openForWriting } from "../../core/storage/sqlite/database-files.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { watchFiles } from "./replaced-files.ts";
import { beginTrial, undoTrial } from "./trial-data.ts";
import { readTrial } from "./trial-state.ts";

const OLD = ["CREATE TABLE notes (text); INSERT INTO notes VALUES ('kept')"];
const adding = (sql: string) => ({ platform: [], rooms: [], session: [], registry: [...OLD, sql] });

test("after a failed trial, the previous version finds its registries and its journal", async () => {
  const data = await temporaryFolder();
  const openOld = () => openForWriting(join(data, "tenants/acme/registry.db"), "registry", OLD);
  openOld().close();
  for (const folder of ["journal", "tenants/damaged"]) mkdirSync(join(data, folder));
  writeFileSync(join(data, "tenants/damaged/registry.db"), "not a database");
  writeFileSync(join(data, "journal/1.journal"), "accepted");

  await expect(beginTrial(data, "/bad", adding("DROP TABLE missing"))).rejects.toThrow("no such table");
  await undoTrial(data, "/bad");
  await beginTrial(data, "/new", adding("DELETE FROM notes"));
  expect(openOld).toThrow("schema version 2");
  rmSync(join(data, "journal/1.journal"));
  writeFileSync(join(data, "journal/2.journal"), "");
  const unlock = lockFolder(data);
  await expect(undoTrial(data, "/new")).rejects.toThrow("Another gateway");
  unlock();
  await undoTrial(data, "/new");

  const registry = openOld();
  expect(registry.statement("SELECT text FROM notes").all()).toEqual([{ text: "kept" }]);
  registry.close();
  expect(readdirSync(join(data, "journal")).map((name) => readFileSync(join(data, "journal", name), "utf8"))).toEqual(["accepted"]);
  expect([await readTrial(data, "/new"), await readTrial(data, "/bad")]).toEqual(["failed", null]);
  expect(existsSync(join(data, "before-upgrade"))).toBe(false);
});

test("a trial whose copy was deleted removes no data", async () => {
  const data = await temporaryFolder();
  const registry = join(data, "tenants/acme/registry.db");
  openForWriting(registry, "registry", OLD).close();
  await expect(undoTrial(data, "/new")).rejects.toThrow("is missing");
  expect(existsSync(registry)).toBe(true);
});

test("a removed or replaced file is a failed dependency", async () => {
  const file = join(await temporaryFolder(), "module.js");
  writeFileSync(file, "old");
  const failed = watchFiles([file]);
  expect(failed()).toEqual([]);
  rmSync(file);
  expect(failed()).toMatchObject([{ name: "installation", required: true }]);
  writeFileSync(file, "newer");
  await expect(failed()[0]?.check()).rejects.toThrow("were replaced");
});
