import { COMPACT_EVENTS } from "./compact-events-migration.ts";
import { ROOMS_MIGRATIONS } from "./rooms-schema.ts";

export type DatabaseKind = "platform" | "registry" | "rooms" | "session";

/** The SQL of each version of each kind of database. `PRAGMA user_version` is the number applied to a database; opening it applies the rest. */
export type Migrations = Readonly<Record<DatabaseKind, readonly string[]>>;

/** A change of the schema that a feature declares. Never change a released one. */
export interface Migration {
  /** The tables of sessions and rooms belong to storage. */
  readonly database: "platform" | "registry";
  readonly version: number;
  /** Position among the migrations that share a version. Default: 1. */
  readonly part?: number;
  readonly sql: string;
}

/**
 * Puts the migrations of features in order, after those of storage.
 *
 * @throws Error if a version or a part is missing or declared twice
 */
export function orderMigrations(declared: readonly Migration[]): Migrations {
  const sorted = declared.toSorted((one, other) => one.version - other.version || (one.part ?? 1) - (other.part ?? 1));
  const after = (first: readonly string[], kind: DatabaseKind) => {
    const versions: string[][] = [];
    for (const { version, part = 1, sql } of sorted.filter(({ database }) => database === kind)) {
      if (part === 1) versions.push([]);
      const parts = versions.at(-1);
      if (version !== first.length + versions.length || parts?.length !== part - 1) {
        throw new Error(
          `Version ${version}, part ${part} of the ${kind} is declared twice or follows a gap. Number migrations consecutively.`,
        );
      }
      parts.push(sql);
    }
    return [...first, ...versions.map((parts) => parts.join("\n"))];
  };
  return {
    platform: after(FIRST_OF_PLATFORM, "platform"),
    registry: after(FIRST_OF_REGISTRY, "registry"),
    rooms: ROOMS_MIGRATIONS,
    session: SESSION_MIGRATIONS,
  };
}

/** Version 1 of `data/platform.db`. */
const FIRST_OF_PLATFORM: readonly string[] = [
  `
  -- People who run the gateway.
  CREATE TABLE operators (
    user_id TEXT PRIMARY KEY,
    email TEXT NOT NULL,
    created_at INTEGER NOT NULL
  ) STRICT;

  -- Links by which people become operators, and owners of a tenant.
  CREATE TABLE operator_invitations (
    id TEXT PRIMARY KEY,
    -- Of the token in the link.
    token_hash TEXT NOT NULL UNIQUE,
    tenant_id TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    accepted_by TEXT,
    -- Set until the registry of the tenant has the new owner, too.
    accepted_email TEXT
  ) STRICT;

  -- Tenants in which somebody may be a member. Only their registries decide.
  CREATE TABLE memberships (
    user_id TEXT NOT NULL,
    tenant_id TEXT NOT NULL,
    PRIMARY KEY (user_id, tenant_id)
  ) STRICT, WITHOUT ROWID;

  -- Domains of mail addresses that belong to the company of a tenant.
  CREATE TABLE mail_domains (
    tenant_id TEXT NOT NULL,
    domain TEXT NOT NULL,
    confirmed_at INTEGER NOT NULL,
    PRIMARY KEY (tenant_id, domain)
  ) STRICT, WITHOUT ROWID;

  -- Facts about the gateway itself, by name.
  CREATE TABLE facts (
    name TEXT PRIMARY KEY,
    value TEXT NOT NULL
  ) STRICT, WITHOUT ROWID;

  -- Changes by operators. The columns are those of a tenant's journal.
  CREATE TABLE journal (
    sequence INTEGER PRIMARY KEY,
    id TEXT NOT NULL,
    type TEXT NOT NULL,
    subject TEXT NOT NULL,
    time INTEGER NOT NULL,
    actor TEXT NOT NULL,
    correlation_id TEXT,
    address TEXT,
    data TEXT NOT NULL,
    change TEXT
  ) STRICT;
  `,
];

/** Versions 1 to 11 of `data/tenants/{tenantId}/registry.db`. */
const FIRST_OF_REGISTRY: readonly string[] = [
  `
  CREATE TABLE sessions (
    id TEXT PRIMARY KEY,
    name TEXT NOT NULL,
    agent_type TEXT NOT NULL,
    project_id TEXT,
    metadata TEXT NOT NULL,
    archived INTEGER NOT NULL DEFAULT 0,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL,
    -- Counts what people change; the ETag.
    version INTEGER NOT NULL DEFAULT 1,
    epoch TEXT NOT NULL,
    -- A reading of the session's log, carried over by the writer.
    status TEXT NOT NULL DEFAULT 'inactive',
    last_seq INTEGER NOT NULL DEFAULT 0,
    queued_turns INTEGER NOT NULL DEFAULT 0,
    input_tokens INTEGER NOT NULL DEFAULT 0,
    output_tokens INTEGER NOT NULL DEFAULT 0,
    cost_amount TEXT,
    cost_currency TEXT
  ) STRICT;
  CREATE INDEX sessions_by_update ON sessions (updated_at DESC, id);
  CREATE INDEX sessions_to_recover ON sessions (id) WHERE status NOT IN ('inactive', 'error') OR queued_turns > 0;

  CREATE TABLE members (
    user_id TEXT PRIMARY KEY,
    email TEXT,
    role TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL,
    -- A member who was removed stays out, although anyone else with a token may join.
    removed INTEGER NOT NULL DEFAULT 0
  ) STRICT;

  -- Append-only; the sum is the balance.
  CREATE TABLE credit_ledger (
    id INTEGER PRIMARY KEY,
    kind TEXT NOT NULL,
    -- In millionths of a credit.
    amount INTEGER NOT NULL,
    session_id TEXT,
    turn_id TEXT,
    note TEXT,
    created_at INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX credit_ledger_by_turn ON credit_ledger (turn_id) WHERE turn_id IS NOT NULL;

  CREATE TABLE idempotent_requests (
    user_id TEXT NOT NULL,
    key TEXT NOT NULL,
    fingerprint TEXT NOT NULL,
    -- Null while the first request is still being handled.
    status INTEGER,
    headers TEXT,
    body TEXT,
    created_at INTEGER NOT NULL,
    PRIMARY KEY (user_id, key)
  ) STRICT;
  CREATE INDEX idempotent_requests_by_age ON idempotent_requests (created_at);
  `,
  `
  -- What is set aside for turns; by far the most of it was given back.
  CREATE INDEX credit_ledger_held ON credit_ledger (session_id, turn_id, amount) WHERE kind IN ('reservation', 'release');
  `,
  `
  -- The folder on its client's machine that a session was opened for.
  ALTER TABLE sessions ADD COLUMN cwd TEXT;
  CREATE INDEX sessions_by_cwd ON sessions (cwd, updated_at DESC, id) WHERE cwd IS NOT NULL;
  `,
  `
  -- Content of uploaded files. Files with the same content share it.
  CREATE TABLE objects (
    hash TEXT PRIMARY KEY,
    size INTEGER NOT NULL
  ) STRICT;

  CREATE TABLE files (
    -- In the order of the uploads.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    mime_type TEXT NOT NULL,
    size INTEGER NOT NULL,
    hash TEXT NOT NULL REFERENCES objects (hash),
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    -- A deleted file is removed only after some days.
    deleted_at INTEGER
  ) STRICT;
  CREATE INDEX files_by_hash ON files (hash);
  CREATE INDEX files_deleted ON files (deleted_at) WHERE deleted_at IS NOT NULL;
  `,
  `
  -- Everything that happened in the tenant. Append-only; the newest entry is never removed, because numbers would start again from 1.
  CREATE TABLE journal (
    sequence INTEGER PRIMARY KEY,
    id TEXT NOT NULL,
    type TEXT NOT NULL,
    subject TEXT NOT NULL,
    time INTEGER NOT NULL,
    actor TEXT NOT NULL,
    correlation_id TEXT,
    address TEXT,
    data TEXT NOT NULL,
    -- State before and after a change, as JSON. Null if the entry is not part of the audit.
    change TEXT
  ) STRICT;
  CREATE INDEX journal_by_subject ON journal (subject);

  -- Stores outside of this database whose changes are recorded in the journal: the ID of each, and the last revision that was recorded.
  CREATE TABLE journal_sources (
    id TEXT PRIMARY KEY,
    position INTEGER NOT NULL
  ) STRICT;

  -- Number of events at the beginning of a fork's log that are copies. The journal has the originals.
  ALTER TABLE sessions ADD COLUMN copied_seq INTEGER NOT NULL DEFAULT 0;
  `,
  `
  CREATE TABLE invitations (
    id TEXT PRIMARY KEY,
    -- Of the secret part of the token.
    token_hash TEXT NOT NULL UNIQUE,
    -- Null if anybody who has the token may join.
    email TEXT,
    role TEXT NOT NULL,
    -- Null if the gateway invited.
    created_by TEXT,
    created_at INTEGER NOT NULL,
    expires_at INTEGER NOT NULL,
    accepted_by TEXT,
    accepted_at INTEGER
  ) STRICT;
  `,
  `
  CREATE TABLE api_keys (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    permissions TEXT NOT NULL,
    allowed_addresses TEXT NOT NULL,
    -- Keyed hash of the whole key.
    hash TEXT NOT NULL,
    previous_hash TEXT,
    previous_expires_at INTEGER,
    expires_at INTEGER,
    last_used_at INTEGER,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    version INTEGER NOT NULL DEFAULT 1
  ) STRICT;
  CREATE INDEX api_keys_by_owner ON api_keys (created_by);

  -- Roles of the tenant's own.
  CREATE TABLE roles (
    name TEXT PRIMARY KEY,
    description TEXT NOT NULL,
    permissions TEXT NOT NULL,
    version INTEGER NOT NULL DEFAULT 1
  ) STRICT, WITHOUT ROWID;
  `,
  `
  -- The first prompt that used an uploaded file. Of older files it is unknown, so they count as used.
  ALTER TABLE files ADD COLUMN used_at INTEGER;
  UPDATE files SET used_at = created_at;
  CREATE INDEX files_unused ON files (created_at) WHERE used_at IS NULL AND deleted_at IS NULL;
  `,
  `
  -- Whether the session is a fork whose log and files are being copied.
  ALTER TABLE sessions ADD COLUMN is_copying INTEGER NOT NULL DEFAULT 0;
  CREATE INDEX sessions_copying ON sessions (id) WHERE is_copying = 1;
  `,
  `
  -- OpenID Connect providers at which people of the tenant's company sign in.
  CREATE TABLE sign_in_providers (
    name TEXT PRIMARY KEY,
    company TEXT NOT NULL,
    issuer TEXT NOT NULL,
    client_id TEXT NOT NULL,
    -- Encrypted.
    client_secret TEXT NOT NULL,
    -- Role of people who sign in for the first time; null if they need an invitation.
    role TEXT,
    -- As JSON.
    endpoints TEXT NOT NULL,
    version INTEGER NOT NULL DEFAULT 1
  ) STRICT, WITHOUT ROWID;
  `,
  `
  -- Connections to other services.
  CREATE TABLE integrations (
    name TEXT PRIMARY KEY,
    -- As JSON.
    settings TEXT NOT NULL,
    -- JSON object, encrypted.
    secrets TEXT NOT NULL,
    -- Account of the gateway at the service.
    account TEXT NOT NULL,
    connected_by TEXT NOT NULL,
    connected_at INTEGER NOT NULL,
    -- The latest failure; null if the connection has worked since.
    failure TEXT,
    failed_at INTEGER,
    version INTEGER NOT NULL DEFAULT 1
  ) STRICT, WITHOUT ROWID;

  -- The repository in the workspace, as JSON.
  ALTER TABLE sessions ADD COLUMN repository TEXT;
  CREATE INDEX sessions_cloning ON sessions (id) WHERE repository ->> 'state' = 'cloning';

  -- User who ran the turn, or who granted the credits.
  ALTER TABLE credit_ledger ADD COLUMN user_id TEXT;
  -- Time of the first reservation of the turn, which decides in which day and month all its entries count.
  ALTER TABLE credit_ledger ADD COLUMN turn_time INTEGER;
  UPDATE credit_ledger SET turn_time = (SELECT min(first.created_at) FROM credit_ledger AS first WHERE first.turn_id = credit_ledger.turn_id)
  WHERE turn_id IS NOT NULL;

  CREATE TABLE credit_sums (
    -- Empty for the balance. Else a day or month in UTC, for what its turns have spent or reserved.
    period TEXT NOT NULL,
    -- Empty for the whole tenant.
    user_id TEXT NOT NULL,
    amount INTEGER NOT NULL,
    -- Whether the journal has an entry about the soft limit.
    is_reported INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (period, user_id)
  ) STRICT, WITHOUT ROWID;
  INSERT INTO credit_sums (period, user_id, amount) SELECT '', '', sum(amount) FROM credit_ledger HAVING count(*) > 0;
  INSERT INTO credit_sums (period, user_id, amount)
  SELECT strftime(pattern, turn_time / 1000, 'unixepoch') AS period, '', -sum(amount)
  FROM credit_ledger, (SELECT '%Y-%m-%d' AS pattern UNION ALL SELECT '%Y-%m') WHERE turn_id IS NOT NULL GROUP BY period;

  CREATE TRIGGER credit_ledger_sums AFTER INSERT ON credit_ledger BEGIN
    INSERT INTO credit_sums (period, user_id, amount) VALUES ('', '', new.amount)
    ON CONFLICT DO UPDATE SET amount = amount + excluded.amount;
    INSERT INTO credit_sums (period, user_id, amount)
    SELECT strftime(pattern, new.turn_time / 1000, 'unixepoch'), owner, -new.amount
    FROM (SELECT '%Y-%m-%d' AS pattern UNION ALL SELECT '%Y-%m'), (SELECT '' AS owner UNION SELECT new.user_id WHERE new.user_id IS NOT NULL)
    WHERE new.turn_time IS NOT NULL
    ON CONFLICT DO UPDATE SET amount = amount + excluded.amount;
  END;

  -- The budget as JSON, in one row.
  CREATE TABLE budget (
    document TEXT NOT NULL,
    version INTEGER NOT NULL
  ) STRICT;

  -- User who started the last turn of the session; null if the agent did.
  ALTER TABLE sessions ADD COLUMN turn_user TEXT;

  -- Turns that have ended. Texts are empty for what there is not.
  CREATE TABLE usage (
    -- In UTC.
    day TEXT NOT NULL,
    session_id TEXT NOT NULL,
    user_id TEXT NOT NULL,
    project_id TEXT NOT NULL,
    model TEXT NOT NULL,
    agent_type TEXT NOT NULL,
    -- Each turn counts for its first model.
    turns INTEGER NOT NULL,
    -- Turns that used the model.
    model_turns INTEGER NOT NULL,
    input_tokens INTEGER NOT NULL,
    cached_tokens INTEGER NOT NULL,
    output_tokens INTEGER NOT NULL,
    -- In millionths of a credit.
    credits INTEGER NOT NULL,
    PRIMARY KEY (day, session_id, user_id, project_id, model)
  ) STRICT, WITHOUT ROWID;

  -- Threads of other services whose messages are turns of a session.
  CREATE TABLE conversations (
    integration TEXT NOT NULL,
    thread TEXT NOT NULL,
    session_id TEXT NOT NULL UNIQUE REFERENCES sessions (id) ON DELETE CASCADE,
    -- The thread shows everything up to this event.
    shown_seq INTEGER NOT NULL DEFAULT 0,
    PRIMARY KEY (integration, thread)
  ) STRICT, WITHOUT ROWID;

  -- Posts about later events.
  CREATE TABLE conversation_posts (
    session_id TEXT NOT NULL REFERENCES conversations (session_id) ON DELETE CASCADE,
    key TEXT NOT NULL,
    -- ID at the service; null until it is known that the post was sent.
    post_id TEXT,
    PRIMARY KEY (session_id, key)
  ) STRICT, WITHOUT ROWID;

  -- Messages of other services. Kept for some time after they were handled, because services deliver them again.
  CREATE TABLE conversation_messages (
    integration TEXT NOT NULL,
    id TEXT NOT NULL,
    -- As JSON; null once the message is handled.
    body TEXT,
    received_at INTEGER NOT NULL,
    PRIMARY KEY (integration, id)
  ) STRICT, WITHOUT ROWID;
  CREATE INDEX conversation_messages_open ON conversation_messages (integration, received_at) WHERE body IS NOT NULL;
  CREATE INDEX conversation_messages_handled ON conversation_messages (received_at) WHERE body IS NULL;

  -- Services that are asked for changes, and until when they were, in Unix milliseconds.
  CREATE TABLE conversation_sources (
    integration TEXT PRIMARY KEY,
    asked_until INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
  `,
];

/** `data/sessions/{sessionId}/session.db` */
export const SESSION_MIGRATIONS: readonly string[] = [
  `
  -- One row: what the log adds up to.
  CREATE TABLE session (
    id TEXT PRIMARY KEY,
    tenant_id TEXT NOT NULL,
    epoch TEXT NOT NULL,
    -- Which file this is; a copy that was put in its place is another one.
    file_identity TEXT NOT NULL,
    status TEXT NOT NULL DEFAULT 'inactive',
    last_seq INTEGER NOT NULL DEFAULT 0,
    updated_at INTEGER NOT NULL DEFAULT 0,
    input_tokens INTEGER NOT NULL DEFAULT 0,
    output_tokens INTEGER NOT NULL DEFAULT 0,
    cost_amount TEXT,
    cost_currency TEXT
  ) STRICT;

  -- The log. The JSON is what clients get.
  CREATE TABLE events (
    seq INTEGER PRIMARY KEY,
    type TEXT NOT NULL,
    json TEXT NOT NULL
  ) STRICT;

  -- Which events the conversation is made of. A partial index would say the same, and halve the rate of inserts: SQLite
  -- asks its condition of every row.
  CREATE TABLE said (
    seq INTEGER PRIMARY KEY
  ) STRICT;

  CREATE TABLE turns (
    turn_id TEXT PRIMARY KEY,
    client_turn_id TEXT UNIQUE,
    -- queued, running, ended
    state TEXT NOT NULL,
    -- The accepted turn as JSON; empty once the turn has ended.
    body TEXT NOT NULL,
    position INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX turns_to_run ON turns (position) WHERE state <> 'ended';

  CREATE TABLE file_iterations (
    path TEXT NOT NULL,
    iteration INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    ts INTEGER NOT NULL,
    size INTEGER NOT NULL,
    hash TEXT NOT NULL,
    PRIMARY KEY (path, iteration)
  ) STRICT, WITHOUT ROWID;

  -- The newest version of each path, deletions included.
  CREATE TABLE files (
    path TEXT PRIMARY KEY,
    iteration INTEGER NOT NULL,
    size INTEGER NOT NULL,
    hash TEXT NOT NULL,
    deleted INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
  `,
  COMPACT_EVENTS,
];
