import { inByteOrder, scopedToTenant, TENANT } from "./scopes.ts";

/** The tables of version 23 of a registry, for all tenants. The migrations of SQLite describe their columns. */
export const REGISTRY_TABLES = inByteOrder(`
  CREATE TABLE registry_sessions (
    id text, name text NOT NULL, agent_type text NOT NULL, project_id text, metadata text NOT NULL, archived bigint NOT NULL DEFAULT 0,
    created_by text NOT NULL, created_at bigint NOT NULL, updated_at bigint NOT NULL, version bigint NOT NULL DEFAULT 1,
    epoch text NOT NULL, status text NOT NULL DEFAULT 'inactive', last_seq bigint NOT NULL DEFAULT 0,
    queued_turns bigint NOT NULL DEFAULT 0, input_tokens bigint NOT NULL DEFAULT 0, output_tokens bigint NOT NULL DEFAULT 0,
    cost_amount text, cost_currency text, cwd text, copied_seq bigint NOT NULL DEFAULT 0, is_copying bigint NOT NULL DEFAULT 0,
    repository text, turn_user text, credential_scope text NOT NULL DEFAULT 'shared', in_place_folder text, source text, changes text,
    pull_request text, instructions text, restrictions text, visibility text NOT NULL DEFAULT 'tenant',
    members text NOT NULL DEFAULT '[]', ${TENANT},
    PRIMARY KEY (tenant_id, id)
  );
  CREATE INDEX sessions_by_update ON registry_sessions (tenant_id, updated_at, id);
  CREATE INDEX sessions_to_recover ON registry_sessions (tenant_id, id) WHERE status NOT IN ('inactive', 'error') OR queued_turns > 0;
  -- A path can exceed the 2,700 bytes that fit into a B-tree.
  CREATE INDEX sessions_by_cwd ON registry_sessions USING spgist (cwd) WHERE cwd IS NOT NULL;
  CREATE INDEX sessions_copying ON registry_sessions (tenant_id, id) WHERE is_copying = 1;
  CREATE INDEX sessions_cloning ON registry_sessions (tenant_id) WHERE repository LIKE '%"cloning"%' OR source LIKE '%"cloning"%';
  CREATE INDEX sessions_unarchived ON registry_sessions (tenant_id, updated_at, id) WHERE archived = 0;
  CREATE INDEX sessions_by_project ON registry_sessions (tenant_id, project_id, updated_at, id) WHERE project_id IS NOT NULL;
  CREATE INDEX sessions_private ON registry_sessions (tenant_id, id) WHERE visibility = 'private';
  ${scopedToTenant("sessions")}

  CREATE TABLE registry_members (
    user_id text, email text, role text NOT NULL, created_at bigint NOT NULL, updated_at bigint NOT NULL,
    removed bigint NOT NULL DEFAULT 0, email_unverified bigint NOT NULL DEFAULT 0, ${TENANT},
    PRIMARY KEY (tenant_id, user_id)
  );
  ${scopedToTenant("members")}

  CREATE TABLE registry_credit_ledger (
    id bigint, kind text NOT NULL, amount bigint NOT NULL, session_id text, turn_id text, note text, created_at bigint NOT NULL,
    user_id text, turn_time bigint, ${TENANT},
    PRIMARY KEY (tenant_id, id)
  );
  CREATE INDEX credit_ledger_by_turn ON registry_credit_ledger (tenant_id, turn_id, id) WHERE turn_id IS NOT NULL;
  CREATE INDEX credit_ledger_by_session ON registry_credit_ledger (tenant_id, session_id, id);
  CREATE INDEX credit_ledger_by_user ON registry_credit_ledger (tenant_id, user_id, id);
  CREATE INDEX credit_ledger_grants ON registry_credit_ledger (tenant_id, id) WHERE kind = 'grant';
  ${scopedToTenant("credit_ledger", "id")}

  CREATE TABLE registry_idempotent_requests (
    user_id text, key text, fingerprint text NOT NULL, status bigint, headers text, body text, created_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, user_id, key)
  );
  CREATE INDEX idempotent_requests_by_age ON registry_idempotent_requests (tenant_id, created_at);
  ${scopedToTenant("idempotent_requests")}

  CREATE TABLE registry_objects (
    hash text, size bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, hash)
  );
  ${scopedToTenant("objects")}

  CREATE TABLE registry_files (
    number bigint, id text NOT NULL, name text NOT NULL, mime_type text NOT NULL, size bigint NOT NULL, hash text NOT NULL,
    created_by text NOT NULL, created_at bigint NOT NULL, deleted_at bigint, used_at bigint, expires_at bigint,
    is_private bigint NOT NULL DEFAULT 0, is_counted bigint NOT NULL DEFAULT 1, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id), FOREIGN KEY (tenant_id, hash) REFERENCES registry_objects (tenant_id, hash)
  );
  CREATE INDEX files_by_hash ON registry_files (tenant_id, hash, number);
  CREATE INDEX files_deleted ON registry_files (tenant_id, deleted_at, number) WHERE deleted_at IS NOT NULL;
  CREATE INDEX files_unused ON registry_files (tenant_id, created_at, number) WHERE used_at IS NULL AND deleted_at IS NULL;
  CREATE INDEX files_temporary ON registry_files (tenant_id, deleted_at, expires_at, size, number)
    WHERE is_counted = 1 AND coalesce(deleted_at, expires_at) IS NOT NULL;
  ${scopedToTenant("files", "number")}

  CREATE TABLE registry_journal (
    sequence bigint, id text NOT NULL, type text NOT NULL, subject text NOT NULL, time bigint NOT NULL, actor text NOT NULL,
    correlation_id text, address text, data text NOT NULL, change text, ${TENANT},
    PRIMARY KEY (tenant_id, sequence)
  );
  CREATE INDEX journal_by_subject ON registry_journal (tenant_id, subject, sequence);
  ${scopedToTenant("journal", "sequence")}

  CREATE TABLE registry_journal_sources (
    id text, position bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, id)
  );
  ${scopedToTenant("journal_sources")}

  CREATE TABLE registry_invitations (
    id text, token_hash text NOT NULL, email text, role text NOT NULL, created_by text, created_at bigint NOT NULL,
    expires_at bigint NOT NULL, accepted_by text, accepted_at bigint, ${TENANT},
    PRIMARY KEY (tenant_id, id), UNIQUE (tenant_id, token_hash)
  );
  ${scopedToTenant("invitations")}

  CREATE TABLE registry_api_keys (
    number bigint, id text NOT NULL, name text NOT NULL, permissions text NOT NULL, allowed_addresses text NOT NULL, hash text NOT NULL,
    previous_hash text, previous_expires_at bigint, expires_at bigint, last_used_at bigint, created_by text NOT NULL,
    created_at bigint NOT NULL, version bigint NOT NULL DEFAULT 1, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  CREATE INDEX api_keys_by_owner ON registry_api_keys (tenant_id, created_by, number);
  ${scopedToTenant("api_keys", "number")}

  CREATE TABLE registry_roles (
    name text, description text NOT NULL, permissions text NOT NULL, version bigint NOT NULL DEFAULT 1, ${TENANT},
    PRIMARY KEY (tenant_id, name)
  );
  ${scopedToTenant("roles")}

  CREATE TABLE registry_sign_in_providers (
    name text, company text NOT NULL, issuer text NOT NULL, client_id text NOT NULL, client_secret text NOT NULL, role text,
    endpoints text NOT NULL, version bigint NOT NULL DEFAULT 1, rules text NOT NULL DEFAULT '{}', scim_token_hash text, ${TENANT},
    PRIMARY KEY (tenant_id, name)
  );
  ${scopedToTenant("sign_in_providers")}

  CREATE TABLE registry_integrations (
    name text, settings text NOT NULL, secrets text NOT NULL, account text NOT NULL, connected_by text NOT NULL,
    connected_at bigint NOT NULL, failure text, failed_at bigint, version bigint NOT NULL DEFAULT 1, ${TENANT},
    PRIMARY KEY (tenant_id, name)
  );
  ${scopedToTenant("integrations")}

  CREATE TABLE registry_credit_sums (
    period text, user_id text, amount bigint NOT NULL, is_reported bigint NOT NULL DEFAULT 0, ${TENANT},
    PRIMARY KEY (tenant_id, period, user_id)
  );
  ${scopedToTenant("credit_sums")}

  CREATE TABLE registry_budget (
    document text NOT NULL, version bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id)
  );
  ${scopedToTenant("budget")}

  CREATE TABLE registry_usage (
    day text, session_id text, user_id text, project_id text, model text, agent_type text NOT NULL, turns bigint NOT NULL,
    model_turns bigint NOT NULL, input_tokens bigint NOT NULL, cached_tokens bigint NOT NULL, output_tokens bigint NOT NULL,
    credits bigint NOT NULL, uncharged_credits bigint NOT NULL DEFAULT 0, cache_write_tokens bigint NOT NULL DEFAULT 0, ${TENANT},
    PRIMARY KEY (tenant_id, day, session_id, user_id, project_id, model)
  );
  ${scopedToTenant("usage")}

  CREATE TABLE registry_conversations (
    integration text, thread text, session_id text NOT NULL, shown_seq bigint NOT NULL DEFAULT 0, is_direct bigint NOT NULL DEFAULT 0,
    ${TENANT},
    PRIMARY KEY (tenant_id, integration, thread), UNIQUE (tenant_id, session_id),
    FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE
  );
  ${scopedToTenant("conversations")}

  CREATE TABLE registry_conversation_posts (
    session_id text, key text, post_id text, ${TENANT},
    PRIMARY KEY (tenant_id, session_id, key),
    FOREIGN KEY (tenant_id, session_id) REFERENCES registry_conversations (tenant_id, session_id) ON DELETE CASCADE
  );
  ${scopedToTenant("conversation_posts")}

  CREATE TABLE registry_conversation_messages (
    integration text, id text, body text, received_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, integration, id)
  );
  CREATE INDEX conversation_messages_open ON registry_conversation_messages (tenant_id, integration, received_at) WHERE body IS NOT NULL;
  CREATE INDEX conversation_messages_handled ON registry_conversation_messages (tenant_id, received_at) WHERE body IS NULL;
  ${scopedToTenant("conversation_messages")}

  CREATE TABLE registry_conversation_sources (
    integration text, asked_until bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, integration)
  );
  ${scopedToTenant("conversation_sources")}

  CREATE TABLE registry_jobs (
    number bigint, id text NOT NULL, type text NOT NULL, state text NOT NULL DEFAULT 'queued', priority bigint NOT NULL,
    planned_at bigint NOT NULL, run_at bigint, lane text, dedupe_key text, input text NOT NULL, user_id text,
    attempt bigint NOT NULL DEFAULT 0, owner text, progress double precision NOT NULL DEFAULT 0, message text, error text,
    created_at bigint NOT NULL, started_at bigint, ended_at bigint, revivals bigint NOT NULL DEFAULT 0, revive_at bigint, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  CREATE INDEX jobs_due ON registry_jobs (tenant_id, priority, run_at, number) WHERE run_at IS NOT NULL;
  CREATE INDEX jobs_taken ON registry_jobs (tenant_id) WHERE owner IS NOT NULL;
  CREATE INDEX jobs_to_revive ON registry_jobs (tenant_id, revive_at, number) WHERE revive_at IS NOT NULL;
  CREATE UNIQUE INDEX jobs_once ON registry_jobs (tenant_id, type, dedupe_key) WHERE dedupe_key IS NOT NULL AND ended_at IS NULL;
  CREATE INDEX jobs_in_lane ON registry_jobs (tenant_id, lane, number) WHERE lane IS NOT NULL AND ended_at IS NULL;
  CREATE INDEX jobs_given_up ON registry_jobs (tenant_id, state, number) WHERE state IN ('dead', 'cancelled');
  CREATE INDEX jobs_ended ON registry_jobs (tenant_id, ended_at, number) WHERE ended_at IS NOT NULL;
  ${scopedToTenant("jobs", "number")}

  CREATE TABLE registry_journal_readers (
    name text, sequence bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, name)
  );
  ${scopedToTenant("journal_readers")}

  CREATE TABLE registry_automations (
    number bigint, id text NOT NULL, name text NOT NULL, definition text NOT NULL, state text NOT NULL DEFAULT 'active', problem text,
    anchor bigint NOT NULL, next_at bigint, has_events bigint NOT NULL, secrets text, session_id text, created_by text NOT NULL,
    created_at bigint NOT NULL, updated_at bigint NOT NULL, version bigint NOT NULL DEFAULT 1, failures bigint NOT NULL DEFAULT 0,
    ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id),
    FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE SET NULL (session_id)
  );
  CREATE INDEX automations_with_events ON registry_automations (tenant_id, number) WHERE has_events = 1 AND state = 'active';
  CREATE INDEX automations_by_owner ON registry_automations (tenant_id, created_by, number);
  CREATE INDEX automations_by_session ON registry_automations (tenant_id, session_id, number) WHERE session_id IS NOT NULL;
  ${scopedToTenant("automations", "number")}

  CREATE TABLE registry_automation_runs (
    number bigint, id text NOT NULL, automation_id text NOT NULL, status text NOT NULL, cause text NOT NULL, planned_at bigint NOT NULL,
    definition text NOT NULL, input text NOT NULL, delivery text, depth bigint NOT NULL DEFAULT 0, session_id text, turn_id text,
    started_at bigint, ended_at bigint, cost text, error_code text, error_message text, answer text,
    nothing_to_report bigint NOT NULL DEFAULT 0, retry_of text, retried_by text, retries bigint NOT NULL DEFAULT 0, not_before bigint,
    held_by text, ignores_pause bigint NOT NULL DEFAULT 0, keeps_input bigint NOT NULL DEFAULT 0, ancestors text NOT NULL DEFAULT '[]',
    counted_cost bigint NOT NULL DEFAULT 0, github text, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id),
    FOREIGN KEY (tenant_id, automation_id) REFERENCES registry_automations (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX automation_runs_by_automation ON registry_automation_runs (tenant_id, automation_id, number);
  CREATE INDEX automation_runs_open ON registry_automation_runs (tenant_id, automation_id, number) WHERE ended_at IS NULL;
  CREATE INDEX automation_runs_by_session ON registry_automation_runs (tenant_id, session_id, number) WHERE session_id IS NOT NULL;
  CREATE UNIQUE INDEX automation_runs_planned ON registry_automation_runs (tenant_id, automation_id, planned_at)
    WHERE cause IN ('schedule', 'interval');
  CREATE UNIQUE INDEX automation_runs_delivered ON registry_automation_runs (tenant_id, automation_id, delivery) WHERE delivery IS NOT NULL;
  CREATE INDEX automation_runs_by_turn ON registry_automation_runs (tenant_id, turn_id, number) WHERE turn_id IS NOT NULL;
  CREATE INDEX automation_runs_posted ON registry_automation_runs (tenant_id, ended_at, number) WHERE github IS NOT NULL;
  ${scopedToTenant("automation_runs", "number")}

  CREATE TABLE registry_automation_steps (
    run_id text, place bigint, name text NOT NULL, status text NOT NULL DEFAULT 'pending', session_id text, turn_id text, answer text,
    question text, comment text, decided_by text, decide_until bigint, started_at bigint, ended_at bigint, cost text, error_code text,
    error_message text, ${TENANT},
    PRIMARY KEY (tenant_id, run_id, place),
    FOREIGN KEY (tenant_id, run_id) REFERENCES registry_automation_runs (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX automation_steps_by_turn ON registry_automation_steps (tenant_id, turn_id) WHERE turn_id IS NOT NULL;
  CREATE INDEX automation_steps_by_session ON registry_automation_steps (tenant_id, session_id) WHERE session_id IS NOT NULL;
  ${scopedToTenant("automation_steps")}

  CREATE TABLE registry_webhooks (
    number bigint, id text NOT NULL, url text NOT NULL, types text NOT NULL, description text, secrets text NOT NULL,
    previous_expires_at bigint, is_enabled bigint NOT NULL DEFAULT 1, disabled_reason text, after_sequence bigint NOT NULL,
    failures bigint NOT NULL DEFAULT 0, failing_since bigint, rests_until bigint, created_by text NOT NULL, created_at bigint NOT NULL,
    version bigint NOT NULL DEFAULT 1, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  ${scopedToTenant("webhooks", "number")}

  CREATE TABLE registry_webhook_deliveries (
    number bigint, id text NOT NULL, webhook_id text NOT NULL, sequence bigint NOT NULL, entry_id text NOT NULL, type text NOT NULL,
    subject text NOT NULL, state text NOT NULL, failures bigint NOT NULL DEFAULT 0, attempts text NOT NULL DEFAULT '[]',
    next_attempt_at bigint, created_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id),
    FOREIGN KEY (tenant_id, webhook_id) REFERENCES registry_webhooks (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX webhook_deliveries_by_webhook ON registry_webhook_deliveries (tenant_id, webhook_id, number);
  CREATE INDEX webhook_deliveries_by_state ON registry_webhook_deliveries (tenant_id, webhook_id, state, number) WHERE state <> 'succeeded';
  CREATE INDEX webhook_deliveries_by_age ON registry_webhook_deliveries (tenant_id, created_at, number);
  ${scopedToTenant("webhook_deliveries", "number")}

  CREATE TABLE registry_inbox_items (
    number bigint, id text NOT NULL, user_id text NOT NULL, kind text NOT NULL, title text NOT NULL, text text NOT NULL,
    subject text NOT NULL, key text NOT NULL, session_id text, run_id text, is_listed bigint NOT NULL, created_at bigint NOT NULL,
    read_at bigint, archived_at bigint, closed_at bigint, pushed_at bigint, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id),
    FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE
  );
  CREATE UNIQUE INDEX inbox_items_by_key ON registry_inbox_items (tenant_id, subject, key, user_id);
  CREATE INDEX inbox_items_by_user ON registry_inbox_items (tenant_id, user_id, number) WHERE is_listed = 1;
  CREATE INDEX inbox_items_unread ON registry_inbox_items (tenant_id, user_id, number)
    WHERE is_listed = 1 AND read_at IS NULL AND closed_at IS NULL;
  CREATE INDEX inbox_items_by_session ON registry_inbox_items (tenant_id, session_id, number) WHERE session_id IS NOT NULL;
  CREATE INDEX inbox_items_by_age ON registry_inbox_items (tenant_id, created_at, number);
  ${scopedToTenant("inbox_items", "number")}

  CREATE TABLE registry_uploads (
    number bigint, id text NOT NULL, name text NOT NULL, mime_type text, size bigint NOT NULL, fingerprint text, metadata text NOT NULL,
    purpose text NOT NULL, created_by text NOT NULL, created_at bigint NOT NULL, expires_at bigint NOT NULL,
    is_finished bigint NOT NULL DEFAULT 0, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  ${scopedToTenant("uploads", "number")}

  CREATE TABLE registry_transfers (
    number bigint, id text NOT NULL, kind text NOT NULL, created_by text NOT NULL, result text, problems text NOT NULL DEFAULT '[]',
    ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id),
    FOREIGN KEY (tenant_id, id) REFERENCES registry_jobs (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX transfers_by_user ON registry_transfers (tenant_id, created_by, kind, number);
  ${scopedToTenant("transfers", "number")}

  CREATE TABLE registry_imported_items (
    import_id text, kind text, key text, ${TENANT},
    PRIMARY KEY (tenant_id, import_id, kind, key)
  );
  ${scopedToTenant("imported_items")}

  CREATE TABLE registry_room_agents (
    log_id text, agent_type text, epoch text NOT NULL, read_seq bigint NOT NULL, names text NOT NULL, backlog text NOT NULL,
    turn_at bigint NOT NULL DEFAULT 0, turn_job text, turn_events text, session_id text, "session_user" text, error text, ${TENANT},
    PRIMARY KEY (tenant_id, log_id, agent_type)
  );
  ${scopedToTenant("room_agents")}

  CREATE TABLE registry_uncharged_turns (
    session_id text, turn_id text, user_id text NOT NULL, turn_time bigint NOT NULL, amount bigint NOT NULL,
    is_open bigint NOT NULL DEFAULT 1, ${TENANT},
    PRIMARY KEY (tenant_id, session_id, turn_id)
  );
  CREATE INDEX uncharged_turns_open ON registry_uncharged_turns (tenant_id, session_id) WHERE is_open = 1;
  ${scopedToTenant("uncharged_turns")}

  CREATE TABLE registry_credit_holds (
    session_id text, turn_id text, user_id text, turn_time bigint, amount bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, session_id, turn_id)
  );
  ${scopedToTenant("credit_holds")}

  CREATE TABLE registry_file_totals (
    files bigint NOT NULL, bytes bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id)
  );
  ${scopedToTenant("file_totals")}

  CREATE TABLE registry_mcp_servers (
    id text, owner text NOT NULL, session_id text, name text NOT NULL, summary text NOT NULL, config text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, id), UNIQUE (tenant_id, owner, name),
    FOREIGN KEY (tenant_id, session_id) REFERENCES registry_sessions (tenant_id, id) ON DELETE CASCADE
  );
  CREATE INDEX mcp_servers_by_session ON registry_mcp_servers (tenant_id, session_id);
  ${scopedToTenant("mcp_servers")}

  CREATE TABLE registry_personal_credentials (
    id text, user_id text NOT NULL, name text NOT NULL, value text NOT NULL, updated_at bigint NOT NULL, last_used_at bigint, ${TENANT},
    PRIMARY KEY (tenant_id, id), UNIQUE (tenant_id, user_id, name)
  );
  ${scopedToTenant("personal_credentials")}

  CREATE TABLE registry_repositories (
    number bigint, id text NOT NULL, name text NOT NULL, kind text NOT NULL, location text NOT NULL, credential text, setup_command text,
    copy_files text, created_by text NOT NULL, created_at bigint NOT NULL, version bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, number), UNIQUE (tenant_id, id)
  );
  -- A location can be too long for a B-tree, too. The cast needs doubled backslashes.
  CREATE UNIQUE INDEX repositories_by_location ON registry_repositories
    (tenant_id, sha256(replace(location, chr(92), repeat(chr(92), 2))::bytea));
  ${scopedToTenant("repositories", "number")}

  CREATE TABLE registry_agents (
    agent_type text, definition text NOT NULL, revision text NOT NULL, updated_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, agent_type)
  );
  ${scopedToTenant("agents")}

  CREATE TABLE registry_automation_days (
    automation_id text, day bigint NOT NULL, runs bigint NOT NULL, cost bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, automation_id),
    FOREIGN KEY (tenant_id, automation_id) REFERENCES registry_automations (tenant_id, id) ON DELETE CASCADE
  );
  ${scopedToTenant("automation_days")}

  CREATE TABLE registry_session_pushes (
    commit_id text, ref text, session_id text NOT NULL, pushed_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, commit_id, ref)
  );
  CREATE INDEX session_pushes_by_time ON registry_session_pushes (tenant_id, pushed_at);
  ${scopedToTenant("session_pushes")}

  CREATE TABLE registry_deleted_private_sessions (
    id text, created_by text NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, id)
  );
  ${scopedToTenant("deleted_private_sessions")}

  CREATE TABLE registry_file_uses (
    file_id text, session_id text, ${TENANT},
    PRIMARY KEY (tenant_id, file_id, session_id)
  );
  CREATE INDEX file_uses_by_session ON registry_file_uses (tenant_id, session_id);
  ${scopedToTenant("file_uses")}

  CREATE TABLE registry_directory_users (
    id text, provider text NOT NULL, name text NOT NULL, external_id text, email text NOT NULL, user_id text NOT NULL,
    is_pending bigint NOT NULL, is_active bigint NOT NULL, attributes text NOT NULL, created_at bigint NOT NULL,
    updated_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, id)
  );
  CREATE INDEX directory_users_in_order ON registry_directory_users (tenant_id, provider, id);
  CREATE UNIQUE INDEX directory_users_by_name ON registry_directory_users (tenant_id, provider, name);
  CREATE INDEX directory_users_by_external_id ON registry_directory_users (tenant_id, provider, external_id);
  CREATE INDEX directory_users_by_email ON registry_directory_users (tenant_id, provider, email);
  CREATE INDEX directory_users_by_member ON registry_directory_users (tenant_id, provider, user_id);
  ${scopedToTenant("directory_users")}

  CREATE TABLE registry_directory_groups (
    id text, provider text NOT NULL, name text NOT NULL, external_id text, attributes text NOT NULL, created_at bigint NOT NULL,
    updated_at bigint NOT NULL, ${TENANT},
    PRIMARY KEY (tenant_id, id)
  );
  CREATE UNIQUE INDEX directory_groups_by_name ON registry_directory_groups (tenant_id, provider, name);
  ${scopedToTenant("directory_groups")}

  CREATE TABLE registry_directory_group_users (
    group_id text, directory_user_id text, ${TENANT},
    PRIMARY KEY (tenant_id, group_id, directory_user_id)
  );
  CREATE INDEX directory_group_users_by_user ON registry_directory_group_users (tenant_id, directory_user_id);
  ${scopedToTenant("directory_group_users")}

  CREATE TABLE registry_directory_people (
    provider text, user_id text, claimed_groups text NOT NULL DEFAULT '[]', has_group_role bigint NOT NULL DEFAULT 0, ${TENANT},
    PRIMARY KEY (tenant_id, provider, user_id)
  );
  ${scopedToTenant("directory_people")}
`);
