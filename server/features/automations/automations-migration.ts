/** Tables of automations, in the registry of a tenant. */
export const AUTOMATION_TABLES = {
  database: "registry",
  version: 12,
  part: 2,
  sql: `
  CREATE TABLE automations (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    name TEXT NOT NULL,
    -- What runs do, and their triggers and policies, as JSON.
    definition TEXT NOT NULL,
    -- active, paused
    state TEXT NOT NULL DEFAULT 'active',
    -- Why the gateway has paused it.
    problem TEXT,
    -- Time from which intervals count.
    anchor INTEGER NOT NULL,
    -- The planned time that a job waits for; null if there is none.
    next_at INTEGER,
    -- Whether entries of the journal can start runs.
    has_events INTEGER NOT NULL,
    -- Secrets of the webhook trigger: a JSON object, encrypted. Null without such a trigger.
    secrets TEXT,
    -- Session in which all runs work; null if each has its own, or before the first run.
    session_id TEXT REFERENCES sessions (id) ON DELETE SET NULL,
    created_by TEXT NOT NULL,
    created_at INTEGER NOT NULL,
    updated_at INTEGER NOT NULL,
    version INTEGER NOT NULL DEFAULT 1
  ) STRICT;
  CREATE INDEX automations_with_events ON automations (number) WHERE has_events = 1 AND state = 'active';
  CREATE INDEX automations_by_owner ON automations (created_by);
  CREATE INDEX automations_by_session ON automations (session_id) WHERE session_id IS NOT NULL;

  CREATE TABLE automation_runs (
    -- In the order of creation.
    number INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    automation_id TEXT NOT NULL REFERENCES automations (id) ON DELETE CASCADE,
    -- queued, running, waiting, succeeded, failed, cancelled, skipped, missed
    status TEXT NOT NULL,
    -- schedule, interval, event, webhook, user
    cause TEXT NOT NULL,
    planned_at INTEGER NOT NULL,
    -- The automation's definition when the run was added; after the end without prompts and questions.
    definition TEXT NOT NULL,
    -- Data for the prompt, as JSON.
    input TEXT NOT NULL,
    -- Hash that is equal for all requests of one delivery of a webhook; for events the ID of the entry.
    delivery TEXT,
    -- Number of runs in the chain of causes that has led to this one.
    depth INTEGER NOT NULL DEFAULT 0,
    -- Not a reference, because the session can be deleted.
    session_id TEXT,
    turn_id TEXT,
    started_at INTEGER,
    ended_at INTEGER,
    -- In credits; null if turns are not charged.
    cost TEXT,
    error_code TEXT,
    error_message TEXT,
    -- Beginning of what the agent has answered.
    answer TEXT,
    nothing_to_report INTEGER NOT NULL DEFAULT 0
  ) STRICT;
  CREATE INDEX automation_runs_by_automation ON automation_runs (automation_id, number);
  CREATE INDEX automation_runs_open ON automation_runs (automation_id) WHERE ended_at IS NULL;
  CREATE INDEX automation_runs_by_session ON automation_runs (session_id) WHERE session_id IS NOT NULL;
  -- Each planned time and each delivery starts one run.
  CREATE UNIQUE INDEX automation_runs_planned ON automation_runs (automation_id, planned_at) WHERE cause IN ('schedule', 'interval');
  CREATE UNIQUE INDEX automation_runs_delivered ON automation_runs (automation_id, delivery) WHERE delivery IS NOT NULL;

  -- Steps of runs of workflows.
  CREATE TABLE automation_steps (
    run_id TEXT NOT NULL REFERENCES automation_runs (id) ON DELETE CASCADE,
    -- Position in the workflow.
    place INTEGER NOT NULL,
    name TEXT NOT NULL,
    -- pending, running, waiting, succeeded, failed, rejected, skipped, cancelled
    status TEXT NOT NULL DEFAULT 'pending',
    -- Not a reference, because the session can be deleted.
    session_id TEXT,
    turn_id TEXT,
    -- What the agent has answered, until the run has ended.
    answer TEXT,
    -- Question to the person who decides.
    question TEXT,
    comment TEXT,
    decided_by TEXT,
    -- Null for the work of agents.
    decide_until INTEGER,
    started_at INTEGER,
    ended_at INTEGER,
    -- In credits; null if turns are not charged.
    cost TEXT,
    error_code TEXT,
    error_message TEXT,
    PRIMARY KEY (run_id, place)
  ) STRICT, WITHOUT ROWID;
`,
} as const;
