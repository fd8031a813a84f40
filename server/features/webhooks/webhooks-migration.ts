/** Tables of webhooks, in the registry of a tenant. */
export const WEBHOOK_TABLES = {
  database: "registry",
  version: 12,
  part: 3,
  sql: `
  -- Endpoints that receive entries of the journal.
  CREATE TABLE webhooks (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    url TEXT NOT NULL,
    -- Beginnings of the types of entries, as a JSON list.
    types TEXT NOT NULL,
    description TEXT,
    -- JSON list with the current and the previous secret, encrypted.
    secrets TEXT NOT NULL,
    previous_expires_at INTEGER,
    is_enabled INTEGER NOT NULL DEFAULT 1,
    -- gone or failing, if the gateway has disabled the webhook.
    disabled_reason TEXT,
    -- Only later entries are sent.
    after_sequence INTEGER NOT NULL,
    -- Number of failures since the last success, time of the first one, and time before which nothing is sent.
    failures INTEGER NOT NULL DEFAULT 0,
    failing_since INTEGER,
    rests_until INTEGER,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    version INTEGER NOT NULL DEFAULT 1
  ) STRICT;

  -- Entries that are sent, or were sent, to an endpoint.
  CREATE TABLE webhook_deliveries (
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    webhook_id TEXT NOT NULL REFERENCES webhooks (id) ON DELETE CASCADE,
    -- Of the entry in the journal.
    sequence INTEGER NOT NULL,
    entry_id TEXT NOT NULL,
    type TEXT NOT NULL,
    subject TEXT NOT NULL,
    -- pending, succeeded, failed, cancelled
    state TEXT NOT NULL,
    -- Number of failures that count towards the limit.
    failures INTEGER NOT NULL DEFAULT 0,
    -- The last attempts, as JSON.
    attempts TEXT NOT NULL DEFAULT '[]',
    next_attempt_at INTEGER,
    created_at INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX webhook_deliveries_by_webhook ON webhook_deliveries (webhook_id, number);
  CREATE INDEX webhook_deliveries_by_state ON webhook_deliveries (webhook_id, state, number) WHERE state <> 'succeeded';
  CREATE INDEX webhook_deliveries_by_age ON webhook_deliveries (created_at);
`,
} as const;
