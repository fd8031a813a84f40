import Database from "better-sqlite3";
import { onTestFinished } from "vitest";
import { addFunctions } from "../../server/core/storage/sqlite/database-files.ts";
import { MIGRATIONS } from "../../server/features/migrations.ts";

function open(path: string, migrations: readonly string[]): Database.Database {
  const database = new Database(path, { fileMustExist: path !== ":memory:" });
  addFunctions(database);
  for (const step of migrations) database.exec(step);
  return database;
}

/** Opens a database until the end of the test. */
export function openSchema(path: string, migrations: readonly string[] = []): Database.Database {
  const database = open(path, migrations);
  onTestFinished(() => void database.close());
  return database;
}

let registry: Database.Database | undefined;

/** Returns an empty registry, which all tests of the process share. */
export function registrySchema(): Database.Database {
  registry ??= open(":memory:", MIGRATIONS.registry);
  return registry;
}

/** Opens empty databases of the gateway, in the order in which a statement is likely to be meant for them. */
export function gatewaySchemas(): Database.Database[] {
  return (["registry", "session", "platform", "rooms"] as const).map((kind) => openSchema(":memory:", MIGRATIONS[kind]));
}
