import Database from "better-sqlite3";
import { onTestFinished } from "vitest";
import { addFunctions, MIGRATIONS } from "../../server/core/storage/database-files.ts";

/** Opens a database until the end of the test. */
export function openSchema(path: string, migrations: readonly string[] = []): Database.Database {
  const database = new Database(path, { fileMustExist: path !== ":memory:" });
  onTestFinished(() => void database.close());
  addFunctions(database);
  for (const step of migrations) database.exec(step);
  return database;
}

/** Opens empty databases of the gateway, in the order in which a statement is likely to be meant for them. */
export function gatewaySchemas(): Database.Database[] {
  return (["registry", "session", "platform", "rooms"] as const).map((kind) => openSchema(":memory:", MIGRATIONS[kind]));
}
