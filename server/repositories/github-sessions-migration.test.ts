import Database from "better-sqlite3";
import { onTestFinished, test } from "vitest";
import { addFunctions } from "../core/storage/sqlite/database-files.ts";
import { MIGRATIONS } from "../features/migrations.ts";
import { GITHUB_SESSIONS } from "./github-sessions-migration.ts";
import { expectConverted, formerRows, SERVERS } from "./testing/github-sessions.ts";

test.each(SERVERS)("sessions and rules get registered repositories beyond the limit, with the integration at %j", async (url, server) => {
  const database = new Database(":memory:");
  onTestFinished(() => void database.close());
  addFunctions(database);
  const { registry } = MIGRATIONS;
  const last = GITHUB_SESSIONS.version - 1;
  database.exec([...registry.slice(0, last), formerRows(url), ...registry.slice(last)].join("\n"));
  await expectConverted(server, async (sql) => database.prepare<[], Record<string, unknown>>(sql).all());
});
