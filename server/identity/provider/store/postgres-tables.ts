import pg from "pg";
import { configuredSchema } from "../../../core/util/postgres/database-url.ts";
import type { AccountChange } from "../protocol.ts";

/** The table that is created first. It distinguishes the schema and tables of accounts from those of other programs. */
export const MARKER_TABLE = "sign_in_event";
export const MARKER_DEFINITION = `
  CREATE TABLE IF NOT EXISTS ${MARKER_TABLE} (
    position bigserial PRIMARY KEY, kind text NOT NULL, user_id text NOT NULL, session_id text, address text,
    second_factor integer NOT NULL, time bigint NOT NULL
  )`;
const LIBRARY_TABLES = ["user", "session", "account", "verification", "jwks", "passkey", "twoFactor", "deviceCode", "ssoProvider"];

const NOW = "floor(extract(epoch FROM clock_timestamp()) * 1000)";
const INSERT = "INSERT INTO sign_in_event (kind, user_id, session_id, address, second_factor, time)";
/** Triggers also run in the `psql` of an operator, who has another search path. */
const TRIGGER_FUNCTION = "RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT";
const TWO_FACTOR = 'UPDATE OF "twoFactorEnabled" ON "user"';

/** Returns a trigger that notes a change of an account. `user` is the column with the ID of the person. */
const changeTrigger = (kind: AccountChange, event: string, user: string, condition = "true") => `
  CREATE OR REPLACE FUNCTION ${kind}() ${TRIGGER_FUNCTION} AS $$
  BEGIN ${INSERT} VALUES ('${kind}', ${user}, NULL, NULL, 0, ${NOW}); RETURN NULL; END $$;
  CREATE OR REPLACE TRIGGER ${kind} AFTER ${event} FOR EACH ROW WHEN (${condition}) EXECUTE FUNCTION ${kind}();
`;

/** The other tables and the triggers of `sqlite-tables.ts`. `ended_session.is_announced` is true once all gateways have been notified. */
export const DEFINITIONS = `
  CREATE TABLE IF NOT EXISTS used_code (user_id text NOT NULL, code text NOT NULL, used_at bigint NOT NULL, PRIMARY KEY (user_id, code));
  CREATE TABLE IF NOT EXISTS failure (rowid bigserial PRIMARY KEY, email text NOT NULL, failed_at bigint NOT NULL);
  CREATE INDEX IF NOT EXISTS failure_by_email ON failure USING hash (email);
  CREATE TABLE IF NOT EXISTS ended_session (
    position bigserial PRIMARY KEY, id text NOT NULL, ended_at bigint NOT NULL, is_announced boolean NOT NULL DEFAULT false
  );
  CREATE INDEX IF NOT EXISTS ended_session_to_announce ON ended_session (position) WHERE NOT is_announced;
  CREATE TABLE IF NOT EXISTS refresh_token (
    hash text PRIMARY KEY, session_id text NOT NULL REFERENCES session (id) ON DELETE CASCADE, replaced_at bigint
  );
  CREATE INDEX IF NOT EXISTS refresh_token_by_session ON refresh_token (session_id);
  CREATE TABLE IF NOT EXISTS application (
    session_id text PRIMARY KEY REFERENCES session (id) ON DELETE CASCADE, tenant_id text NOT NULL, client_id text NOT NULL,
    name text NOT NULL, redirect_uri text NOT NULL, scope text NOT NULL, challenge text NOT NULL, code_hash text NOT NULL UNIQUE,
    is_redeemed integer NOT NULL
  );
  CREATE TABLE IF NOT EXISTS signed_in (session_id text PRIMARY KEY);
  CREATE TABLE IF NOT EXISTS company (provider text PRIMARY KEY, issuer text NOT NULL);
  CREATE TABLE IF NOT EXISTS device_provider (device_code text PRIMARY KEY, provider text);
  CREATE TABLE IF NOT EXISTS device_approver (device_code text PRIMARY KEY, session_id text NOT NULL);
  CREATE TABLE IF NOT EXISTS sign_in_method (session_id text PRIMARY KEY, method text, provider text);
  CREATE TABLE IF NOT EXISTS former_link (
    user_id text NOT NULL REFERENCES "user" (id) ON DELETE CASCADE, issuer text NOT NULL, sub text NOT NULL, tenant_id text NOT NULL,
    PRIMARY KEY (user_id, issuer, sub, tenant_id)
  );
  CREATE INDEX IF NOT EXISTS former_link_by_sub ON former_link (sub);
  CREATE TABLE IF NOT EXISTS unaccepted_address (user_id text PRIMARY KEY REFERENCES "user" (id) ON DELETE CASCADE);

  CREATE OR REPLACE FUNCTION session_ended() ${TRIGGER_FUNCTION} AS $$
  BEGIN
    INSERT INTO ended_session (id, ended_at) VALUES (old.id, ${NOW});
    DELETE FROM "deviceCode" WHERE "userId" = old."userId" AND status = 'approved';
    DELETE FROM signed_in WHERE session_id = old.id;
    IF FOUND THEN
      ${INSERT} VALUES (CASE WHEN old."expiresAt" < now() THEN 'expired' ELSE 'signed_out' END, old."userId", old.id, NULL, 0, ${NOW});
    END IF;
    RETURN NULL;
  END $$;
  CREATE OR REPLACE TRIGGER session_ended AFTER DELETE ON session FOR EACH ROW EXECUTE FUNCTION session_ended();
  CREATE OR REPLACE FUNCTION password_replaced() ${TRIGGER_FUNCTION} AS $$
  BEGIN DELETE FROM verification WHERE value = new."userId"; RETURN NULL; END $$;
  CREATE OR REPLACE TRIGGER password_replaced AFTER UPDATE OF password ON account FOR EACH ROW
    WHEN (new.password IS DISTINCT FROM old.password) EXECUTE FUNCTION password_replaced();
  ${changeTrigger("password_changed", "UPDATE OF password ON account", 'new."userId"', "new.password IS DISTINCT FROM old.password")}
  ${changeTrigger("passkey_added", "INSERT ON passkey", 'new."userId"')}
  ${changeTrigger("passkey_removed", "DELETE ON passkey", 'old."userId"')}
  ${changeTrigger("two_factor_enabled", TWO_FACTOR, "new.id", 'new."twoFactorEnabled" AND old."twoFactorEnabled" IS NOT TRUE')}
  ${changeTrigger("two_factor_disabled", TWO_FACTOR, "new.id", 'old."twoFactorEnabled" AND new."twoFactorEnabled" IS NOT TRUE')}
`;

/** All tables of accounts. Their schema may have others. */
export const ACCOUNT_TABLES: readonly string[] = [
  MARKER_TABLE,
  ...LIBRARY_TABLES,
  ...(DEFINITIONS.match(/(?<=TABLE IF NOT EXISTS )\w+/g) ?? []),
];

const hasTable = (schema: string, table: string) =>
  `EXISTS (SELECT FROM pg_tables WHERE schemaname = ${schema} AND tablename = '${table}')`;

/**
 * Returns an SQL expression for the schema of a cluster's accounts. That is `DATABASE_SCHEMA` unless it is `public` or unset. Otherwise,
 * accounts stay where they are, and new ones go into `identity` if the role may do that and it is not another cluster's.
 */
export function accountsSchemaSql(databaseUrl: string): string {
  const configured = configuredSchema(databaseUrl);
  const own = configured === null ? "current_schema()::text" : pg.escapeLiteral(configured);
  if (configured !== null && configured !== "public") return own;
  return `CASE
    WHEN ${hasTable(own, MARKER_TABLE)} THEN ${own}
    WHEN ${own} <> 'public' AND ${hasTable("'public'", "beats")} AND NOT ${hasTable("'public'", MARKER_TABLE)} THEN ${own}
    WHEN ${own} = 'public' AND ${hasTable("'identity'", MARKER_TABLE)} THEN 'identity'
    WHEN coalesce(has_schema_privilege(to_regnamespace('identity'), 'CREATE'), has_database_privilege(current_database(), 'CREATE'))
      THEN 'identity'
    ELSE ${own} END`;
}
