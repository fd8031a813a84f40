import { expect, onTestFinished, test } from "vitest";
import { MIGRATIONS } from "../../../features/migrations.ts";
import { TENANT, WriterStage } from "../testing/writer-stage.ts";
import { openSharedRegistry } from "./shared-database.ts";

test("a command syncs each of its commits, and can run the triggers of a registry", async () => {
  const stage = await WriterStage.set();
  await stage.session();
  const registry = openSharedRegistry(stage.layout, TENANT, MIGRATIONS);
  onTestFinished(() => registry.close());
  expect(registry.statement("PRAGMA synchronous").pluck().get()).toBe(2);
  registry.execute("UPDATE sessions SET name = 'Notes'");
  expect(registry.statement("SELECT term FROM session_terms").pluck().all()).toEqual(["notes"]);
});
