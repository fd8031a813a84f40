/** Repetitions and limits of automations, in the registry of a tenant. */
export const UNATTENDED_WORK_TABLES = {
  database: "registry",
  version: 21,
  part: 1,
  sql: `
  -- Number of runs that have failed since the last success, or since the automation was resumed.
  ALTER TABLE automations ADD COLUMN failures INTEGER NOT NULL DEFAULT 0;

  -- The run that this one repeats. Not a reference, because old runs are removed.
  ALTER TABLE automation_runs ADD COLUMN retry_of TEXT;
  -- The run that repeats this one.
  ALTER TABLE automation_runs ADD COLUMN retried_by TEXT;
  -- Number of automatic repetitions that have led to this run.
  ALTER TABLE automation_runs ADD COLUMN retries INTEGER NOT NULL DEFAULT 0;
  -- Earliest start of a run that repeats another one after a delay.
  ALTER TABLE automation_runs ADD COLUMN not_before INTEGER;
  -- Why a queued run does not start: pause, dailyLimit, overload. With pause it has no job.
  ALTER TABLE automation_runs ADD COLUMN held_by TEXT;
  -- Whether somebody has asked for the run during the current pause of its automation.
  ALTER TABLE automation_runs ADD COLUMN ignores_pause INTEGER NOT NULL DEFAULT 0;
  -- Whether a run that has ended still has its input. Those that earlier versions have ended do not.
  ALTER TABLE automation_runs ADD COLUMN keeps_input INTEGER NOT NULL DEFAULT 0;
  -- IDs of the automations whose runs have led to this one, as JSON. The column depth is their number.
  ALTER TABLE automation_runs ADD COLUMN ancestors TEXT NOT NULL DEFAULT '[]';
  -- Part of the cost that was added to automation_days, in millionths of a credit.
  ALTER TABLE automation_runs ADD COLUMN counted_cost INTEGER NOT NULL DEFAULT 0;
  CREATE INDEX automation_steps_by_session ON automation_steps (session_id) WHERE session_id IS NOT NULL;

  -- What an automation has used on the last day on which it has worked.
  CREATE TABLE automation_days (
    automation_id TEXT PRIMARY KEY REFERENCES automations (id) ON DELETE CASCADE,
    -- Days since 1970-01-01, in UTC.
    day INTEGER NOT NULL,
    -- Number of runs that have started.
    runs INTEGER NOT NULL,
    -- Cost of the runs that have ended or wait for a decision, in millionths of a credit.
    cost INTEGER NOT NULL
  ) STRICT, WITHOUT ROWID;
`,
} as const;
