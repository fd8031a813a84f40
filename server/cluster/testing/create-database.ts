import pg from "pg";
import { queryOnce } from "../../../scripts/cluster/postgres.ts";
import { Database } from "../database/database.ts";
import { migrate } from "../database/schema.ts";

/** The role of gateways: an ordinary one, to which row security applies. */
export const OWNER = "gateway";
/** The database with empty tables. The first test that needs it creates it. */
const TEMPLATE = "migrated";

const CREATE_OWNER = `DO $$ BEGIN CREATE ROLE ${OWNER} LOGIN; EXCEPTION WHEN duplicate_object OR unique_violation THEN NULL; END $$`;
/** Replaces the random IDs that a migration creates, so that each copy is another cluster. */
const RENEW_IDS = "UPDATE cluster SET id = DEFAULT; UPDATE config_state SET id = gen_random_uuid()";

/** Returns the URL at which `OWNER` connects to a database. */
export function ownerUrl(serverUrl: string, database: string): string {
  return Object.assign(new URL(database, serverUrl), { username: OWNER }).href;
}

/**
 * Creates a database of `OWNER`. Returns false if it exists.
 *
 * @param hasTables whether it is a copy of a migrated database, which takes a tenth of the time of a migration
 */
export async function createDatabase(serverUrl: string, name: string, hasTables = true): Promise<boolean> {
  const server = new pg.Client(serverUrl);
  await server.connect();
  try {
    const exists = async (database: string) =>
      (await server.query("SELECT FROM pg_database WHERE datname = $1", [database])).rowCount === 1;
    await server.query("SELECT pg_advisory_lock(hashtext($1))", [TEMPLATE]);
    if (await exists(name)) return false;
    await server.query(CREATE_OWNER);
    if (hasTables && !(await exists(TEMPLATE))) {
      await server.query(`CREATE DATABASE ${TEMPLATE} OWNER ${OWNER} STRATEGY FILE_COPY`);
      const database = new Database({ url: ownerUrl(serverUrl, TEMPLATE), name: TEMPLATE, connections: 1 });
      await migrate(database).finally(() => database.close());
    }
    await server.query(`CREATE DATABASE ${name} TEMPLATE ${hasTables ? TEMPLATE : "template1"} OWNER ${OWNER} STRATEGY FILE_COPY`);
    if (hasTables) await queryOnce(ownerUrl(serverUrl, name), RENEW_IDS);
    return true;
  } finally {
    await server.end();
  }
}
