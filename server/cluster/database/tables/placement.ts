/** Roles and loads of gateways, and the workers of sessions. */
export const PLACEMENT_TABLES = `
  ALTER TABLE gateways
    ADD COLUMN role text NOT NULL DEFAULT 'all',
    ADD COLUMN labels text[] NOT NULL DEFAULT '{}',
    ADD COLUMN slots integer,
    -- The same for all gateways that have followed each other on one data folder.
    ADD COLUMN disk uuid NOT NULL DEFAULT gen_random_uuid();

  -- Null until the gateway serves.
  ALTER TABLE beats ADD COLUMN load jsonb;

  CREATE TABLE placements (
    tenant_id text COLLATE "C" NOT NULL,
    session_id text COLLATE "C" NOT NULL,
    -- That of its worker; null if it has none.
    disk uuid,
    -- Time at which it came to that disk, in Unix milliseconds.
    since bigint NOT NULL,
    -- Set while it is handed over, so that it is continued even if both gateways are lost.
    is_moving boolean NOT NULL,
    PRIMARY KEY (tenant_id, session_id),
    FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX placements_moving ON placements (since) WHERE is_moving;
`;
